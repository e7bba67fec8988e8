package io.ringkv.client.core;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.RequestId;

/**
 * One request of the application, with its destination and its timeout.
 *
 * @param request a request without a tag
 * @param timeoutNanos the maximum time from submission to the callback
 * @param autoRequestId whether a write without a request id gets one from this client's session, so that it can be retried
 *     until its outcome is known
 */
public record ClientRequest(
        Request request, Route route, long timeoutNanos, boolean autoRequestId) {
    public ClientRequest {
        String id = request.option(Option.REQUEST_ID);
        if (id != null && RequestId.parse(id) == null) {
            throw new IllegalArgumentException(
                    "not a request id: '" + id + "'; it is <milliseconds>-<hex>-<number>");
        }
        if (timeoutNanos <= 0) {
            throw new IllegalArgumentException(
                    "the timeout of a request must be positive: " + timeoutNanos);
        }
        if (route.kind() == Route.Kind.PRIMARY && !request.hasKey()) {
            throw new IllegalArgumentException(
                    request.verb() + " has no key, so no primary can be found for it");
        }
    }

    /** Returns the same request for the keys of a database; see {@link Request#in}. */
    public ClientRequest in(int database) {
        return database == 0
                ? this
                : new ClientRequest(request.in(database), route, timeoutNanos, autoRequestId);
    }

    public static ClientRequest of(Request request, Route route, long timeoutNanos) {
        return new ClientRequest(request, route, timeoutNanos, false);
    }
}
