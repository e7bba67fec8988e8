package io.ringkv.node.core.service.scan;

import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Proves that the rounds of a scan or count have seen one moment. That holds for a single reply. It also holds for two or
 * more rounds during which no primary has added or removed a key, because all replies were true between the first two.
 */
public final class KeySetCheck {
    /** Two results with the same value in this field have seen the same keys. */
    public static final String STAMP_FIELD = "key-set";

    /** The field in which a primary counts these changes. */
    static final String FIELD = "key-changes";

    enum Outcome {
        HOLDS,
        /** The round only serves as the first of two, and must be repeated. */
        REPEAT,
        FAILED
    }

    private long epoch = -1;
    private long changes;

    @Nullable
    Reply stamped(@Nullable Reply result) {
        return result == null ? null : result.with(STAMP_FIELD, epoch + "." + changes);
    }

    Outcome afterRound(long roundEpoch, List<Reply> parts) {
        // Within an epoch the primaries stay the same, and their counts only grow.
        long sum = parts.stream().mapToLong(part -> part.longField(FIELD, 0)).sum();
        if (epoch >= 0) {
            return roundEpoch == epoch && sum == changes ? Outcome.HOLDS : Outcome.FAILED;
        }
        epoch = roundEpoch;
        changes = sum;
        return parts.size() == 1 ? Outcome.HOLDS : Outcome.REPEAT;
    }
}
