package io.ringkv.node.core.request.pending;

import io.ringkv.node.port.Journal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;

/**
 * Logs the path of requests that carry a trace id. A search for {@code trace=ID} in the logs of all processes shows the
 * whole path. Other requests are ignored, and no decision depends on this class.
 */
public final class Traces {
    private final Journal journal;

    public Traces(Journal journal) {
        this.journal = journal;
    }

    void received(Operation operation) {
        log(operation, operation.isForwarded() ? "received, forwarded" : "received", "");
    }

    public void forwarded(Operation operation, String node) {
        log(operation, "forwarded to ", node);
    }

    public void assigned(Operation operation, Version version) {
        log(operation, "is version ", version);
    }

    /** @param holders the voters that had the write when the reply was sent */
    public void acknowledged(Operation operation, Iterable<String> holders) {
        log(operation, "acknowledged by ", String.join(", ", holders));
    }

    void replied(Operation operation, Reply reply) {
        if (isTraced(operation)) {
            String code = reply.errorCode();
            log(operation, "answered " + reply.status(), code == null ? "" : " " + code);
        }
    }

    public static boolean isTraced(Operation operation) {
        return operation.request().origin().trace() != null;
    }

    /** Logs an event without the key, which may be confidential. The slot suffices to follow the path. */
    private void log(Operation operation, String event, Object detail) {
        String trace = operation.request().origin().trace();
        if (trace != null) {
            journal.event("trace=" + trace + " " + operation.verb() + " slot=" + operation.slot()
                    + " " + event + detail);
        }
    }
}
