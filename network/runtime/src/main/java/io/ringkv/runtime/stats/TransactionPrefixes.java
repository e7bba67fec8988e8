package io.ringkv.runtime.stats;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** The key prefixes that this process's clients name most often in cross-slot transactions. Thread-safe. */
public final class TransactionPrefixes {
    private static final int SAMPLE_ONE_IN = 8;
    private static final int KEYS_MAX = 16;
    private static final int PREFIX_BYTES_MAX = 32;

    private final HotKeys prefixes;

    TransactionPrefixes(long now) {
        prefixes = new HotKeys(now, SAMPLE_ONE_IN);
    }

    /** The commands of a run go by their keys. For any other request, such as a script, the reply tells whether it has left its slot. */
    void sample(long now, DataRequest request, Reply reply) {
        int database = request.database();
        for (int i = ThreadLocalRandom.current().nextInt(SAMPLE_ONE_IN);
                i < request.commandCount();
                i += SAMPLE_ONE_IN) {
            Action action = request.isRun() ? request.action().parts().get(i) : request.action();
            if (request.isOrdered() && action instanceof CommandAction command) {
                if (!command.args().isInOneSlot(database)) {
                    count(now, database, command.keys());
                }
            } else if (reply.field(Option.CROSS_SLOT.wireName()) != null) {
                count(now, database, request.action().keys());
            }
        }
    }

    private void count(long now, int database, List<byte[]> keys) {
        keys.stream()
                .limit(KEYS_MAX)
                .map(key -> new String(prefixOf(key), StandardCharsets.ISO_8859_1))
                .distinct()
                .forEach(prefix -> prefixes.count(
                        now, database, prefix.getBytes(StandardCharsets.ISO_8859_1)));
    }

    /** A prefix ends after the first colon, or before a digit, which probably begins an id. */
    private static byte[] prefixOf(byte[] key) {
        int limit = Math.min(key.length, PREFIX_BYTES_MAX);
        int length = Math.min(1, limit);
        while (length < limit
                && key[length - 1] != ':'
                && (key[length] < '0' || key[length] > '9')) {
            length++;
        }
        return Arrays.copyOf(key, length);
    }

    public Reply reply(long now) {
        return prefixes.reply(now);
    }
}
