package io.ringkv.redis.request;

import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Verb;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Verbs, commands and scripts that are executed atomically. At least one of them has a key. */
public record BatchAction(List<Action> parts, Mode mode) implements Action {
    public enum Mode {
        /** A part that fails aborts the batch. */
        ALL_OR_NOTHING,
        /** Each part has its own result, as in {@code EXEC}. */
        EACH,
        /** Like {@link #EACH}, for commands that can be sent one by one if their replies are too long to be stored together. */
        PIPELINE,
        /** Deletes all keys of the database. The only part names the slot that stores the request id. */
        FLUSH_DATABASE,
        /** The same for all databases. */
        FLUSH_ALL
    }

    public boolean isFlush() {
        return mode == Mode.FLUSH_DATABASE || mode == Mode.FLUSH_ALL;
    }

    public BatchAction with(List<Action> otherParts) {
        return new BatchAction(otherParts, mode);
    }

    @Override
    public Verb verb() {
        return Verb.BATCH;
    }

    @Override
    public byte[] key() {
        int first = 0;
        while (parts.get(first).keyCount() == 0) {
            first++;
        }
        return parts.get(first).key();
    }

    @Override
    public List<byte[]> keys() {
        return parts.stream().flatMap(part -> part.keys().stream()).toList();
    }

    @Override
    public int keyCount() {
        return (int) sum(Action::keyCount);
    }

    @Override
    public long wordCount() {
        return sum(Action::wordCount);
    }

    @Override
    public long bytes() {
        return sum(Action::bytesAsPart);
    }

    @Override
    public boolean writes() {
        return true;
    }

    @Override
    public boolean changes() {
        return isFlush() || anyPart(Action::changes);
    }

    @Override
    public boolean isLarge() {
        return parts.size() > Limits.OPERATION_KEYS_MAX
                || keyCount() > 2 * Limits.OPERATION_KEYS_MAX;
    }

    @Override
    public boolean copiesValues() {
        return anyPart(Action::copiesValues);
    }

    @Override
    public boolean hasScript() {
        return anyPart(Action::hasScript);
    }

    @Override
    public boolean isIn(int slot) {
        return !anyPart(part -> !part.isIn(slot));
    }

    public boolean anyPart(Predicate<Action> condition) {
        for (int i = 0; i < parts.size(); i++) {
            if (condition.test(parts.get(i))) {
                return true;
            }
        }
        return false;
    }

    private long sum(ToLongFunction<Action> measure) {
        long sum = 0;
        for (int i = 0; i < parts.size(); i++) {
            sum += measure.applyAsLong(parts.get(i));
        }
        return sum;
    }
}
