package io.ringkv.simulation.check;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Status;

import java.util.HashMap;
import java.util.Map;

/**
 * A request id is applied once, however often and wherever it is retried. Every reply reports the first result (I3).
 */
final class OneResultPerRequestId extends Invariant {
    private final Map<String, String> results = new HashMap<>();

    @Override
    void replied(CompletedRequest completed) {
        String id = completed.request().option(Option.REQUEST_ID);
        Status status = completed.reply().status();
        if (id == null || status != Status.OK && status != Status.CONFLICT) {
            return;
        }
        String result = status + " " + completed.reply().field("v");
        String before = results.putIfAbsent(id + " " + completed.key(), result);
        if (before != null && !before.equals(result)) {
            throw broken("request " + id + " on " + completed.key() + " was answered " + before
                    + ", and by " + completed.node() + " " + result);
        }
    }
}
