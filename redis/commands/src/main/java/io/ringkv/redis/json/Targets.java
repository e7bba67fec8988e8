package io.ringkv.redis.json;

import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The places in a document at which a command sets a value.
 *
 * @param nodes the values to replace, or the parents of a new member
 * @param newName the name of that member; null if values are replaced
 */
record Targets(List<JsonNode> nodes, @Nullable String newName) {
    /** Returns the values that a path selects. If there are none, its last name is to be added to its parents. */
    static Targets of(Document document, JsonPath path) throws RespException {
        if (!document.exists()) {
            throw new RespException("ERR new objects must be created at the root");
        }
        List<JsonNode> values = document.select(path);
        if (!values.isEmpty()) {
            return new Targets(values, null);
        }
        Selector last = path.lastSelector();
        if (!(last instanceof Selector.Name member)) {
            throw new RespException(
                    last instanceof Selector.Index
                            ? "ERR array index out of range"
                            : "ERR wrong static path");
        }
        JsonReader.refuseHalfSurrogates(
                JsonWriter.text(JsonNode.of(member.name()), document.cost()));
        return new Targets(path.selectParents(document.root(), document.cost()), member.name());
    }

    boolean adds() {
        return newName != null;
    }

    /** Returns the same places in a changed copy of the document, as far as they still exist. */
    Targets inCopy(JsonNode root, JsonNode copy, Cost cost) throws RespException {
        cost.addBytes((long) JsonReader.MEMBER_BYTES * nodes.size());
        List<JsonNode> found = new ArrayList<>();
        findInCopy(new LinkedHashSet<>(nodes), root, copy, found, cost);
        return new Targets(found, newName);
    }

    private static void findInCopy(
            Set<JsonNode> wanted, JsonNode node, JsonNode copy, List<JsonNode> found, Cost cost)
            throws RespException {
        Iterable<JsonNode.Element> elements = node.loadedElements();
        Map<String, JsonNode> members = node.loadedMembers();
        if (wanted.contains(node)) {
            found.add(copy);
        } else if (!elements.iterator().hasNext() && members.isEmpty()) {
            return;
        }
        copy.unshare(cost);
        if (node.kind() != copy.kind()) {
            return;
        }
        for (JsonNode.Element element : elements) {
            if (element.position() < copy.elements().size()) {
                findInCopy(
                        wanted,
                        element.value(),
                        copy.elements().get(element.position()),
                        found,
                        cost);
            }
        }
        for (Map.Entry<String, JsonNode> member : members.entrySet()) {
            JsonNode counterpart = copy.members().get(member.getKey());
            if (counterpart != null) {
                findInCopy(wanted, member.getValue(), counterpart, found, cost);
            }
        }
    }

    /** Returns whether anything was set. */
    boolean set(JsonNode value, Cost cost) throws RespException {
        boolean isSet = false;
        for (JsonNode node : nodes) {
            if (newName == null) {
                node.become(value);
                isSet = true;
            } else if (node.kind() == JsonNode.Kind.OBJECT) {
                cost.addBytes(JsonReader.MEMBER_BYTES);
                isSet |= node.members().putIfAbsent(newName, value) == null;
            }
        }
        return isSet;
    }
}
