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
    }

    /** A condition on two operands. Each may have several values, and one pair that meets it is enough. */
    interface OnPairs extends Filter {
        Operand left();

        Operand right();

        boolean holds(JsonNode left, JsonNode right, Cost cost) throws RespException;

        @Override
        default boolean accepts(JsonNode current, JsonPath.Context context) throws RespException {
            List<JsonNode> lefts = left().values(current, context);
            for (JsonNode right : right().values(current, context)) {
                for (JsonNode left : lefts) {
                    context.cost().addSteps(1);
                    if (holds(left, right, context.cost())) {
                        return true;
                    }
                }
            }
            return false;
        }
    }

    default Filter negated() {
        return (current, context) -> !accepts(current, context);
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

    /** @param operator one of {@code == < <= > >=} */
    record Comparison(Operand left, String operator, Operand right) implements OnPairs {
        @Override
        public boolean holds(JsonNode a, JsonNode b, Cost cost) throws RespException {
            Integer order = compare(a, b, cost);
            if (order == null) {
                return operator.equals("==") && a.isSameAs(b, cost);
            }
            return switch (operator) {
                case "==" -> order == 0;
                case "<" -> order < 0;
                case "<=" -> order <= 0;
                case ">" -> order > 0;
                default -> order >= 0;
            };
        }

        /** Returns null for values without an order: arrays, objects, and those of different kinds. */
        private static @Nullable Integer compare(JsonNode a, JsonNode b, Cost cost)
                throws RespException {
            if (a.isNumber() && b.isNumber()) {
                return a.number() instanceof Long x && b.number() instanceof Long y
                        ? Long.compare(x, y)
                        : (int) Math.signum(
                                a.number().doubleValue() - b.number().doubleValue());
            }
            if (a.kind() != b.kind()) {
                return null;
            }
            return switch (a.kind()) {
                case NULL -> 0;
                case BOOLEAN -> Boolean.compare(a.bool(), b.bool());
                case STRING -> {
                    cost.addVisit(a.string().length());
                    yield JsonNode.compare(a.string(), b.string());
                }
                default -> null;
            };
        }
    }
}
