package io.ringkv.redis.command;

import io.ringkv.protocol.value.WholeNumber;

import java.util.List;

/**
 * Where the keys are among a command's arguments, and how it accesses them. The command's name is argument 0.
 *
 * @param last the index of the last key, {@link #TO_END}, or {@link #COUNTED}
 */
public record KeySpec(int first, int last, int step, Access access) {
    /** The keys extend to the last argument. */
    public static final int TO_END = -1;

    /** The argument before the first key is the number of keys. */
    public static final int COUNTED = -2;

    /** The permission that a user needs on a key. */
    public enum Access {
        /** The command reveals only whether the key exists, or its size. Any matching key pattern will do. */
        METADATA,
        READ,
        WRITE,
        READ_WRITE;

        public boolean reads() {
            return this == READ || this == READ_WRITE;
        }

        public boolean writes() {
            return this == WRITE || this == READ_WRITE;
        }
    }

    /** Adds the keys to a list. An invalid number of keys is left to the command to report. */
    void addKeys(List<byte[]> words, List<byte[]> keys) {
        long end = last == TO_END ? words.size() : last + 1L;
        if (last == COUNTED) {
            byte[] count = words.get(first - 1);
            end = first
                    + (WholeNumber.isNumber(count)
                            ? Math.min(WholeNumber.parse(count), words.size())
                            : 0);
        }
        for (int i = first; i < end && i < words.size(); i += step) {
            keys.add(words.get(i));
        }
    }
}
