package io.ringkv.protocol;

/** Tells requests that change something from those that do not. For some verbs, that depends on the request. */
final class RequestEffects {
    private RequestEffects() {}

    /** Whether the request writes a key or changes the cluster. */
    static boolean changes(Request request) {
        Verb verb = request.verb();
        return switch (verb) {
            case BATCH -> request.parts().stream().anyMatch(Request::changes);
            case EVAL -> !request.has(Option.READ_ONLY);
            default -> request.writes() || verb.changesCluster() && !isPlanOrStatus(request);
        };
    }

    /** Whether this is an administrative request that changes nothing, and only shows a plan or a status. */
    private static boolean isPlanOrStatus(Request request) {
        return switch (request.verb()) {
            case DRAIN, REMOVE_NODE, SET_REPLICAS -> request.has(Option.PLAN);
            case LIBRARIES -> request.argument(0).equalsIgnoreCase("DUMP");
            case REBALANCE, REPAIR ->
                request.argument(0).equalsIgnoreCase("PLAN")
                        || request.argument(0).equalsIgnoreCase("STATUS");
            default -> false;
        };
    }
}
