package io.ringkv.redis.json;

import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** The condition in {@code [?(...)]}. */
interface Filter {
    boolean accepts(JsonNode current, JsonPath.Context context) throws RespException;

    /** A literal or a path. */
    interface Operand {
        List<JsonNode> values(JsonNode current, JsonPath.Context context) throws RespException;

        /** Returns null unless there is exactly one value. */
        default @Nullable JsonNode single(JsonNode current, JsonPath.Context context)
                throws RespException {
            List<JsonNode> values = values(current, context);
            return values.size() == 1 ? values.get(0) : null;
        }
    }

    /** @param decisive true for {@code ||}, false for {@code &&} */
    record Junction(List<Filter> parts, boolean decisive) implements Filter {
        @Override
        public boolean accepts(JsonNode current, JsonPath.Context context) throws RespException {
            for (Filter part : parts) {
                context.cost().addSteps(1);
                if (part.accepts(current, context) == decisive) {
                    return decisive;
                }
            }
            return !decisive;
        }
    }

    /** @param operator one of {@code == != < <= > >=} */
    record Comparison(Operand left, String operator, Operand right) implements Filter {
        @Override
        public boolean accepts(JsonNode current, JsonPath.Context context) throws RespException {
            JsonNode a = left.single(current, context);
            JsonNode b = right.single(current, context);
            Integer order = a == null || b == null ? null : compare(a, b, context.cost());
            if (order == null) {
                return operator.equals("!=");
            }
            return switch (operator) {
                case "==" -> order == 0;
                case "!=" -> order != 0;
                case "<" -> order < 0;
                case "<=" -> order <= 0;
                case ">" -> order > 0;
                default -> order >= 0;
            };
        }

        /** Returns null for values that are neither equal nor ordered. */
        private static @Nullable Integer compare(JsonNode a, JsonNode b, Cost cost)
                throws RespException {
            if (a.isNumber() && b.isNumber()) {
                return a.number() instanceof Long x && b.number() instanceof Long y
                        ? Long.compare(x, y)
                        : (int) Math.signum(
                                a.number().doubleValue() - b.number().doubleValue());
            }
            if (a.kind() == JsonNode.Kind.STRING && b.kind() == JsonNode.Kind.STRING) {
                cost.addVisit(a.string().length());
                return a.string().compareTo(b.string());
            }
            return a.isSameAs(b, cost) ? 0 : null;
        }
    }
}
