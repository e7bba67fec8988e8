package io.ringkv.redis.json;

import io.ringkv.redis.wire.RespException;

import java.util.List;

/** Selects children of a node. */
interface Selector {
    Selector ALL = (parent, context, selected) -> selected.addAll(parent.children());

    void select(JsonNode parent, JsonPath.Context context, List<JsonNode> selected)
            throws RespException;

    record Name(String name) implements Selector {
        @Override
        public void select(JsonNode parent, JsonPath.Context context, List<JsonNode> selected) {
            JsonNode member =
                    parent.kind() == JsonNode.Kind.OBJECT ? parent.members().get(name) : null;
            if (member != null) {
                selected.add(member);
            }
        }
    }

    /** @param index counts from the end if it is negative; as in Redis, one before the start selects the first element */
    record Index(long index) implements Selector {
        @Override
        public void select(JsonNode parent, JsonPath.Context context, List<JsonNode> selected) {
            int size = parent.kind() == JsonNode.Kind.ARRAY ? parent.elements().size() : 0;
            int position = Slice.clamp(index, size);
            if (position < size) {
                selected.add(parent.elements().get(position));
            }
        }
    }

    /** @param step at least 1 */
    record Slice(long start, long end, long step) implements Selector {
        @Override
        public void select(JsonNode parent, JsonPath.Context context, List<JsonNode> selected) {
            int size = parent.kind() == JsonNode.Kind.ARRAY ? parent.elements().size() : 0;
            for (long i = clamp(start, size); i < clamp(end, size); i += Math.min(step, size)) {
                selected.add(parent.elements().get((int) i));
            }
        }

        /** Returns the position between 0 and the size that is nearest to an index, which may count from the end. */
        static int clamp(long index, int size) {
            return (int) Math.max(0, Math.min(size, index < 0 ? index + size : index));
        }
    }

    record Matching(Filter filter) implements Selector {
        @Override
        public void select(JsonNode parent, JsonPath.Context context, List<JsonNode> selected)
                throws RespException {
            for (JsonNode child : parent.children()) {
                context.cost().addSteps(1);
                if (filter.accepts(child, context)) {
                    selected.add(child);
                }
            }
        }
    }
}
