package io.ringkv.node.core.service.transaction.wire;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;

/** The messages of the verb {@code TRANSACTION}. Each names its batch, so that a late one does no harm (rule X6). */
public enum Step {
    /** Locks slots and reads rows, until they exceed {@code --count} bytes; see {@link LockRequest} and {@link LockResult}. */
    LOCK,
    /** Appends the new pages of a large transaction, which come in the form of an intent. It replies like {@link #PREPARE}. */
    STAGE,
    /** Appends intents. The reply, once they are on disk, lists the slots that have refused. */
    PREPARE,
    /** Takes the place of {@link #PREPARE} for a batch that writes nothing (rule X10). */
    VALIDATE,
    /** Asks some slots for the number of their last intent of a commit group. The reply waits until that is on disk. */
    SYNC,
    /**
     * Replaces the intents by their rows, those of a group up to number {@code --count}, and releases the locks. It lists the
     * busy slots for which transactions wait.
     */
    COMMIT,
    /** Like {@link #COMMIT}, but deletes the intents. */
    ABORT,
    /** Queries the manager about some slots. Once the batch is over, the reply lists those in which it has committed. */
    OUTCOME;

    /** The mode of a {@link #PREPARE} whose reply also waits until the slots' earlier messages are delivered (rule X13). */
    public static final String PUBLISHES = "publishes";

    public Request.Builder request(Version batch, byte[] block) {
        return Request.builder(Verb.TRANSACTION)
                .option(Option.VERSION, batch.toString())
                .argument(name())
                .value(block);
    }

    /** Throws IllegalArgumentException for an unknown step. */
    public static Step of(Request request) {
        return valueOf(request.argument(0));
    }

    public static Version batchOf(Request request) {
        Version batch = Version.parse(String.valueOf(request.option(Option.VERSION)));
        if (batch == null) {
            throw new IllegalArgumentException("a step of a transaction must name its batch");
        }
        return batch;
    }
}
