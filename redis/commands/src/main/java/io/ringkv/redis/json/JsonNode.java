package io.ringkv.redis.json;

import io.ringkv.redis.collection.Iterables;
import io.ringkv.redis.collection.JsonText;
import io.ringkv.redis.wire.RespException;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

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

    record Element(int position, JsonNode value) {}

    private Kind kind;

    /** What the accessor for this kind returns, or {@link Stored}. One field keeps a node small. */
    private Object content;

    /** A value that has not been decoded. */
    private record Stored(byte[] bytes, int from, int to, StoredNodes source) {
        JsonText text() {
            return new JsonText(bytes, from, to);
        }
    }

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

    static JsonNode stored(Kind kind, JsonText text, StoredNodes source) {
        return new JsonNode(kind, new Stored(text.bytes(), text.from(), text.to(), source));
    }

    private Object content() {
        if (content instanceof Stored stored) {
            content = stored.source.decode(kind, stored.text()).content;
        }
        return content;
    }

    /** See {@link StoredNodes#tryAppend}. Also returns false if the value has been decoded, and so may have changed. */
    boolean tryAppendText(int levelsMax, JsonBuffer out) {
        return content instanceof Stored stored
                && stored.source.tryAppend(stored.text(), levelsMax, out);
    }

    /** Writes the changes of a value in pages. Returns false if the caller must store the value's whole text instead. */
    boolean trySaveInPlace(int depth) throws RespException {
        if (content instanceof Elements elements
                && elements.list instanceof PagedArray array
                && !array.isEmpty()) {
            array.save(depth + 1);
            return true;
        }
        if (content instanceof Members members
                && members.map instanceof PagedObject object
                && !object.isEmpty()) {
            object.save(depth + 1);
            return true;
        }
        return content instanceof Stored stored && stored.source.isOfDocument();
    }

    Kind kind() {
        return kind;
    }

    boolean isNumber() {
        return kind == Kind.INTEGER || kind == Kind.NUMBER;
    }

    boolean bool() {
        return (Boolean) content();
    }

    Number number() {
        return (Number) content();
    }

    String string() {
        return (String) content();
    }

    List<JsonNode> elements() {
        return ((Elements) content()).list;
    }

    Map<String, JsonNode> members() {
        return ((Members) content()).map;
    }

    /** Returns the elements of an array, or the values of an object; otherwise nothing. */
    Collection<JsonNode> children() {
        return kind == Kind.ARRAY
                ? elements()
                : kind == Kind.OBJECT ? members().values() : List.of();
    }

    /** Returns the elements that have been read. No path can have selected any other. */
    Iterable<Element> loadedElements() {
        if (!(content instanceof Elements elements)) {
            return List.of();
        }
        return elements.list instanceof PagedArray array
                ? array.loaded()
                : () -> IntStream.range(0, elements.list.size())
                        .mapToObj(i -> new Element(i, elements.list.get(i)))
                        .iterator();
    }

    /** Like {@link #loadedElements}, for an object. */
    Map<String, JsonNode> loadedMembers() {
        if (!(content instanceof Members members)) {
            return Collections.emptyMap();
        }
        return members.map instanceof PagedObject object ? object.loaded() : members.map;
    }

    /** Gives the node children of its own, in case {@link #become} has shared them. Those in pages are never shared. */
    void unshare(Cost cost) throws RespException {
        if (content instanceof Elements elements && !(elements.list instanceof PagedArray)) {
            cost.addBytes((long) JsonReader.NODE_BYTES * elements.list.size());
            content = new Elements(new ArrayList<>(elements.list));
            elements().replaceAll(JsonNode::shallowCopy);
        } else if (content instanceof Members members && !(members.map instanceof PagedObject)) {
            cost.addBytes((long) JsonReader.MEMBER_BYTES * members.map.size());
            content = new Members(new LinkedHashMap<>(members.map));
            members().replaceAll((name, member) -> member.shallowCopy());
        }
    }

    private JsonNode shallowCopy() {
        return new JsonNode(kind, content);
    }

    /** Takes the other node's value. Its children are then shared. */
    void become(JsonNode other) {
        kind = other.kind;
        content = other.content;
    }

    /** Deletes these descendants, and returns their number without those inside them. */
    long delete(Set<JsonNode> targets, Cost cost) throws RespException {
        if (content instanceof Stored) {
            return 0;
        }
        long count = children().size();
        if (kind == Kind.ARRAY) {
            elements().removeIf(targets::contains);
        } else if (kind == Kind.OBJECT) {
            List<String> names = loadedMembers().entrySet().stream()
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
        for (JsonNode child : kind == Kind.ARRAY
                ? Iterables.map(loadedElements(), Element::value)
                : loadedMembers().values()) {
            count += targets.contains(child) ? 0 : child.delete(targets, cost);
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
        return kind == Kind.ARRAY || kind == Kind.OBJECT || content().equals(other.content());
    }
}
