package io.ringkv.redis.call;

import io.ringkv.protocol.value.WholeNumber;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Where keys are among a command's arguments. The command's name is argument 0.
 *
 * @param last the index of the last key, {@link #TO_END}, {@link #BEFORE_LAST}, {@link #COUNTED} or {@link #FIRST_HALF}
 * @param keyword in lower case, if the keys follow one; it is searched from {@code first} on
 */
public record KeyPositions(
        int first, int last, int step, @Nullable String keyword) {
    /** The keys are the first half of the arguments after the keyword. */
    public static final int FIRST_HALF = -3;

    /** The keys extend to the last argument. */
    public static final int TO_END = -1;

    /** The argument before the first key is the number of keys. */
    public static final int COUNTED = -4;

    /** The keys end before the last argument. */
    public static final int BEFORE_LAST = -2;

    /** Whether the positions of the keys depend on the arguments. */
    public boolean isMovable() {
        return last == COUNTED || keyword != null;
    }

    /** Adds the keys to a list. An invalid number of keys is left to the command to report. */
    public void addKeys(List<byte[]> words, List<byte[]> keys) {
        if (keyword != null) {
            addKeysAfter(keyword, words, keys);
            return;
        }
        long end = last == TO_END || last == BEFORE_LAST ? words.size() + last + 1L : last + 1L;
        if (last == COUNTED) {
            byte[] count = words.get(first - 1);
            boolean isValid = WholeNumber.isNumber(count)
                    && WholeNumber.parse(count) <= (words.size() - first) / step;
            end = isValid ? first + step * WholeNumber.parse(count) : first;
        }
        for (int i = first; i < end && i < words.size(); i += step) {
            keys.add(words.get(i));
        }
    }

    /** An option may be repeated, and each of its keys needs permission. */
    private void addKeysAfter(String option, List<byte[]> words, List<byte[]> keys) {
        for (int i = first; i < words.size() - 1; i++) {
            byte[] word = words.get(i);
            if (word.length == option.length()
                    && option.equalsIgnoreCase(new String(word, StandardCharsets.US_ASCII))) {
                if (last == FIRST_HALF) {
                    keys.addAll(words.subList(i + 1, i + 1 + (words.size() - i - 1) / 2));
                    return;
                }
                keys.add(words.get(i + 1));
            }
        }
    }
}
