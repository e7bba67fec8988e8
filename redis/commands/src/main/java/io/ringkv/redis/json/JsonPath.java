package io.ringkv.redis.json;

import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * A path into a document.
 *
 * @param isLegacy whether it was written without {@code $}. Commands then reply with one result, and not with an array.
 */
record JsonPath(String text, List<Segment> segments, boolean isLegacy) {
    static final JsonPath LEGACY_ROOT = new JsonPath(".", List.of(), true);

    /** @param isRecursive whether the selectors also apply to all descendants */
    record Segment(List<Selector> selectors, boolean isRecursive) {}

    /** The document and the cost of one selection. */
    record Context(JsonNode root, Cost cost) {}

    /** The memory of a selected node in a list that grows. */
    private static final int REFERENCE_BYTES = 12;

    boolean isRoot() {
        return segments.isEmpty();
    }

    List<JsonNode> select(JsonNode root, Cost cost) throws RespException {
        return select(segments, root, new Context(root, cost));
    }

    /** Returns what the path without its last segment selects. */
    List<JsonNode> selectParents(JsonNode root, Cost cost) throws RespException {
        return select(segments.subList(0, segments.size() - 1), root, new Context(root, cost));
    }

    /** Returns the selector of the last segment, if it is the only one and not recursive. */
    @Nullable
    Selector lastSelector() {
        Segment last = segments.get(segments.size() - 1);
        return last.isRecursive || last.selectors.size() > 1 ? null : last.selectors.get(0);
    }

    static List<JsonNode> select(List<Segment> segments, JsonNode start, Context context)
            throws RespException {
        List<JsonNode> nodes = List.of(start);
        for (int i = 0; i < segments.size() && !nodes.isEmpty(); i++) {
            List<JsonNode> next = new ArrayList<>();
            for (JsonNode node : nodes) {
                select(segments.get(i), node, context, next);
            }
            nodes = next;
        }
        return nodes;
    }

    private static void select(
            Segment segment, JsonNode node, Context context, List<JsonNode> selected)
            throws RespException {
        for (Selector selector : segment.selectors) {
            int before = selected.size();
            selector.select(node, context, selected);
            // A filter selects a single value for each element, and drops it at once.
            context.cost.addBytes(
                    selected.size() == 1 ? 0 : (long) REFERENCE_BYTES * (selected.size() - before));
        }
        for (JsonNode child : segment.isRecursive ? node.children() : List.<JsonNode>of()) {
            select(segment, child, context, selected);
        }
    }
}
