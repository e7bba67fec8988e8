package io.ringkv.runtime.stats;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;

import java.nio.ByteBuffer;
import java.util.ArrayList;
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
        List<ByteBuffer> counted = new ArrayList<>(2);
        for (int i = 0; i < Math.min(KEYS_MAX, keys.size()); i++) {
            ByteBuffer prefix = ByteBuffer.wrap(keys.get(i), 0, prefixLength(keys.get(i)));
            if (!counted.contains(prefix)) {
                counted.add(prefix);
                prefixes.count(now, database, Arrays.copyOf(keys.get(i), prefix.remaining()));
            }
        }
    }

    /** A prefix ends after the first colon, or before a digit, which probably begins an id. */
    private static int prefixLength(byte[] key) {
        int limit = Math.min(key.length, PREFIX_BYTES_MAX);
        int length = Math.min(1, limit);
        while (length < limit
                && key[length - 1] != ':'
                && (key[length] < '0' || key[length] > '9')) {
            length++;
        }
        return length;
    }

    public Reply reply(long now) {
        return prefixes.reply(now);
    }
}
