package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.request.model.CommandAction;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.storage.rows.Key;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * Remembers the last write with many arguments that exceeded its time slice. A bulk load sends many more of that size to the same
 * key, and each would use up a slice before it starts again in the background.
 */
final class BulkWrites {
    /** What a command with fewer arguments costs depends on its data rather than on their number. */
    private static final int WORDS_MIN = 128;

    /** Later writes may be cheaper, and should not lock their slot for ever. */
    private static final long REMEMBERED_NANOS = 500_000_000L;

    private long exceededAt;
    private @Nullable Key key;
    private String command = "";
    private int words = Integer.MAX_VALUE;

    void wasTooLong(long now, Operation operation) {

        if (operation.action() instanceof CommandAction call
                && call.writes()
                && call.args().count() >= WORDS_MIN) {
            exceededAt = now;
            key = operation.key();
            command = call.args().name();
            words = call.args().count();
        }
    }

    boolean isTooLong(long now, Operation operation) {

        return operation.action() instanceof CommandAction call
                && call.args().count() >= words
                && now - exceededAt < REMEMBERED_NANOS
                && call.args().name().equals(command)
                && Objects.equals(key, operation.key());
    }
}
