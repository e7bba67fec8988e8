package io.ringkv.node.port;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Chooses a random key of a list that can only seek, by halving its range until one key is left. A single seek would almost
 * always end at the first key of a prefix.
 */
public final class KeyBisection {
    /** Opens cursors like {@link KeyValueStore#scanKeyList}. */
    @FunctionalInterface
    public interface KeyList {
        KeyCursor open(byte @Nullable [] from, boolean backwards);
    }

    private static final int HALVINGS_MAX = 64;

    /** The halves of a range are weighted by their keys, up to this many. */
    private static final int WEIGHT_MAX = 32;

    private static final int WEIGHT_BYTES_MAX = 4 << 10;

    private KeyBisection() {}

    /** Returns null if the list is empty. */
    public static byte @Nullable [] randomKey(KeyList list, RandomGenerator random) {
        byte[] low = boundaryKey(list, false);
        byte[] high = boundaryKey(list, true);
        if (low == null || high == null) {
            return null;
        }
        for (int i = 0; i < HALVINGS_MAX && !Arrays.equals(low, high); i++) {
            int at = Arrays.mismatch(low, high);
            int lowByte = at < low.length ? low[at] & 0xff : -1;
            byte[] middle = Arrays.copyOf(high, at + 1);
            middle[at] = (byte) ((lowByte + (high[at] & 0xff) + 1) / 2);
            List<byte[]> below = keysUpTo(list, middle, low, true);
            List<byte[]> above = keysUpTo(list, middle, high, false);
            if (random.nextInt(below.size() + above.size()) < below.size()) {
                high = below.get(0);
            } else {
                low = above.get(0);
            }
        }
        return low;
    }

    private static byte @Nullable [] boundaryKey(KeyList list, boolean last) {
        try (KeyCursor keys = list.open(null, last)) {
            return keys.next() ? keys.key() : null;
        }
    }

    private static List<byte[]> keysUpTo(
            KeyList list, byte[] from, byte[] last, boolean backwards) {
        List<byte[]> found = new ArrayList<>();
        try (KeyCursor keys = list.open(from, backwards)) {
            boolean hasEnded = false;
            int bytes = 0;
            while (!hasEnded && keys.next()) {
                byte[] key = keys.key();
                found.add(key);
                bytes += key.length;
                hasEnded = found.size() == WEIGHT_MAX
                        || bytes >= WEIGHT_BYTES_MAX
                        || Arrays.equals(key, last);
            }
        }
        return found;
    }
}
