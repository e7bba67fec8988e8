package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.CommandAction;

import org.jspecify.annotations.Nullable;

/**
 * Remembers the last command or transaction with many arguments that exceeded its time slice. A bulk load sends many more of that size to the same
 * key, and each would use up a slice before it starts again in the background.
 */
final class BulkRequests {
    /** What a command with fewer arguments costs depends on its data rather than on their number. */
    private static final int WORDS_MIN = 128;

    /** Later requests may be cheaper, and should not lock their slot for ever. */
    private static final long REMEMBERED_NANOS = 500_000_000L;

    private long exceededAt;
    private @Nullable Key key;
    private String command = "";
    private long words;

    void wasTooLong(long now, Operation operation) {
        Action action = operation.action();
        if (!action.hasScript() && action.wordCount() >= WORDS_MIN) {
            exceededAt = now;
            key = operation.key();
            command = nameOf(action);
            words = action.wordCount();
        }
    }

    boolean isTooLong(long now, Operation operation) {
        return now - exceededAt < REMEMBERED_NANOS
                && operation.key().equals(key)
                && nameOf(operation.action()).equals(command)
                && operation.action().wordCount() >= words;
    }

    private static String nameOf(Action action) {
        return action instanceof CommandAction call
                ? call.args().name()
                : action.verb().name();
    }
}
