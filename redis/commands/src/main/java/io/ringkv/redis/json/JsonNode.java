package io.ringkv.redis.json;

import io.ringkv.redis.wire.RespException;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** A JSON value. Commands change the nodes that a path has selected in place, so a node need not know its parent. */
final class JsonNode {
    /** The names are those that {@code JSON.TYPE} reports. */
    enum Kind {
        NULL,
        BOOLEAN,
        INTEGER,
        NUMBER,
        STRING,
        ARRAY,
        OBJECT;

        String typeName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private Kind kind;

    /** What the accessor for this kind returns. One field keeps a node small. */
    private Object content;

    private record Elements(List<JsonNode> list) {}

    private record Members(Map<String, JsonNode> map) {}

    private JsonNode(Kind kind, Object content) {
        this.kind = kind;
        this.content = content;
    }

    static JsonNode ofNull() {
        return new JsonNode(Kind.NULL, Kind.NULL);
    }

    static JsonNode of(boolean value) {
        return new JsonNode(Kind.BOOLEAN, value);
    }

    /** @param value a Long, a finite Double, or a BigInteger that fits 64 bits without a sign */
    static JsonNode of(Number value) {
        return new JsonNode(value instanceof Double ? Kind.NUMBER : Kind.INTEGER, value);
    }

    static JsonNode of(String value) {
        return new JsonNode(Kind.STRING, value);
    }

    static JsonNode of(List<JsonNode> elements) {
        return new JsonNode(Kind.ARRAY, new Elements(elements));
    }

    static JsonNode of(Map<String, JsonNode> members) {
        return new JsonNode(Kind.OBJECT, new Members(members));
    }

    Kind kind() {
        return kind;
    }

    boolean isNumber() {
        return kind == Kind.INTEGER || kind == Kind.NUMBER;
    }

    boolean bool() {
        return (Boolean) content;
    }

    Number number() {
        return (Number) content;
    }

    String string() {
        return (String) content;
    }

    List<JsonNode> elements() {
        return ((Elements) content).list;
    }

    Map<String, JsonNode> members() {
        return ((Members) content).map;
    }

    /** Returns the elements of an array, or the values of an object; otherwise nothing. */
    Collection<JsonNode> children() {
        return kind == Kind.ARRAY
                ? elements()
                : kind == Kind.OBJECT ? members().values() : List.of();
    }

    /** Takes the other node's value. Its children are then shared. */
    void become(JsonNode other) {
        kind = other.kind;
        content = other.content;
    }

    /** Deletes these descendants, and returns their number without those inside them. */
    long delete(Set<JsonNode> targets, Cost cost) throws RespException {
        long count = children().size();
        if (kind == Kind.ARRAY) {
            elements().removeIf(targets::contains);
        } else if (kind == Kind.OBJECT) {
            List<String> names = members().entrySet().stream()
                    .filter(member -> targets.contains(member.getValue()))
                    .map(Map.Entry::getKey)
                    .sorted(MemberOrder.OF_DELETION)
                    .toList();
            MemberOrder order = new MemberOrder(members(), cost);
            for (String name : names) {
                order.remove(name);
            }
            order.finish();
        }
        count -= children().size();
        for (JsonNode child : children()) {
            count += child.delete(targets, cost);
        }
        return count;
    }

    /** Applies a merge patch of RFC 7396. */
    void merge(JsonNode patch, Cost cost) throws RespException {
        if (patch.kind != Kind.OBJECT) {
            become(patch);
            return;
        }
        if (kind != Kind.OBJECT) {
            become(of(new LinkedHashMap<>()));
        }
        MemberOrder order = new MemberOrder(members(), cost);
        for (Map.Entry<String, JsonNode> member : patch.members().entrySet()) {
            cost.addBytes(JsonReader.MEMBER_BYTES);
            if (member.getValue().kind == Kind.NULL) {
                order.remove(member.getKey());
            } else {
                order.getOrAdd(member.getKey()).merge(member.getValue(), cost);
            }
        }
        order.finish();
    }

    /** Orders strings by their code points, as Redis does by comparing UTF-8. */
    static int compare(String a, String b) {
        for (int i = 0; i < Math.min(a.length(), b.length()); i++) {
            if (a.charAt(i) != b.charAt(i)) {
                return Integer.compare(a.codePointAt(i), b.codePointAt(i));
            }
        }
        return Integer.compare(a.length(), b.length());
    }

    /** Whether the values are equal. Unlike in a filter, 3 is not 3.0. */
    boolean isSameAs(JsonNode other, Cost cost) throws RespException {
        cost.addVisit(kind == Kind.STRING ? string().length() : 0);
        if (kind != other.kind || children().size() != other.children().size()) {
            return false;
        }
        if (kind == Kind.ARRAY) {
            for (int i = 0; i < elements().size(); i++) {
                if (!elements().get(i).isSameAs(other.elements().get(i), cost)) {
                    return false;
                }
            }
        } else if (kind == Kind.OBJECT) {
            for (Map.Entry<String, JsonNode> member : members().entrySet()) {
                JsonNode counterpart = other.members().get(member.getKey());
                if (counterpart == null || !member.getValue().isSameAs(counterpart, cost)) {
                    return false;
                }
            }
        }
        return kind == Kind.ARRAY || kind == Kind.OBJECT || content.equals(other.content);
    }
}
