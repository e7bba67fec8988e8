package io.ringkv.redis.session;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespCursor;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Splits a command such as {@code MGET} or {@code DEL} into one part for each slot or primary, and merges the replies. */
public final class SplitCommand {
    private static final int NONE = -1;

    private final Args whole;
    private final int[] destinationOfKey;
    private final int[] partOfKey;

    // The keys of each part are a linked list.
    private final int[] firstKeyOfPart;
    private final int[] nextKey;

    private int size;

    /** @param destinationOfKey slots, or other numbers in their range; keys with the same one form a part */
    public SplitCommand(Args whole, int[] destinationOfKey) {
        this.whole = whole;
        this.destinationOfKey = destinationOfKey;
        this.partOfKey = new int[destinationOfKey.length];
        this.firstKeyOfPart = new int[partOfKey.length];
        this.nextKey = new int[partOfKey.length];
        linkKeys();
    }

    /** Numbers the parts in the order of their first keys. A hash table has the last key of each destination. */
    private void linkKeys() {
        int[] lastKeys = new int[4 * Integer.highestOneBit(Math.min(nextKey.length, Slots.ALL))];
        Arrays.fill(lastKeys, NONE);
        for (int key = 0; key < nextKey.length; key++) {
            int bucket = destinationOfKey[key] & lastKeys.length - 1;
            while (lastKeys[bucket] != NONE
                    && destinationOfKey[lastKeys[bucket]] != destinationOfKey[key]) {
                bucket = bucket + 1 & lastKeys.length - 1;
            }
            int previous = lastKeys[bucket];
            if (previous == NONE) {
                firstKeyOfPart[size] = key;
                partOfKey[key] = size++;
            } else {
                nextKey[previous] = key;
                partOfKey[key] = partOfKey[previous];
            }
            nextKey[key] = NONE;
            lastKeys[bucket] = key;
        }
    }

    /** Returns the slot of each key. */
    public static int[] slotsOf(int database, Args args) {
        List<byte[]> keys = args.keys();
        int[] slots = new int[keys.size()];
        for (int key = 0; key < slots.length; key++) {
            slots[key] = Slots.of(database, keys.get(key));
        }
        return slots;
    }

    /** Returns the number of parts. */
    public int size() {
        return size;
    }

    /** Returns one command for the keys of these parts, in their order. */
    public Args commandOf(int... parts) {
        int step = whole.command().keySpecs().get(0).positions().step();
        int keys = 0;
        for (int part : parts) {
            keys += keyCountOf(part);
        }
        List<byte[]> words = new ArrayList<>(1 + keys * step);
        words.add(whole.bytes(0));
        for (int part : parts) {
            for (int key = firstKeyOfPart[part]; key != NONE; key = nextKey[key]) {
                for (int i = 1; i <= step; i++) {
                    words.add(whole.bytes(key * step + i));
                }
            }
        }
        return new Args(whole.command(), words);
    }

    public int keyCountOf(int part) {
        int count = 0;
        for (int key = firstKeyOfPart[part]; key != NONE; key = nextKey[key]) {
            count++;
        }
        return count;
    }

    public byte[] firstKeyOf(int part) {
        return whole.keys().get(firstKeyOfPart[part]);
    }

    public int destinationOf(int part) {
        return destinationOfKey[firstKeyOfPart[part]];
    }

    public int partOf(int key) {
        return partOfKey[key];
    }

    /** Returns the request for a part that is in one slot. */
    public Request requestOf(int part, boolean resp3) {
        return DataCommands.request(commandOf(part), resp3);
    }

    /** @param replies a success for each part, in order */
    public void merge(List<Reply> replies, RespWriter out) {
        switch (Objects.requireNonNull(whole.command().merge())) {
            case ALL_OK -> out.ok();
            case SUM -> out.integer(sum(replies));
            case ARRAY -> writeInKeyOrder(replies, out);
        }
    }

    private static long sum(List<Reply> replies) {
        long sum = 0;
        for (Reply reply : replies) {
            sum += WholeNumber.parse(
                    new RespCursor(Objects.requireNonNull(reply.block())).read().bytes());
        }
        return sum;
    }

    private void writeInKeyOrder(List<Reply> replies, RespWriter out) {
        @Nullable RespCursor[] cursors = new RespCursor[replies.size()];
        out.array(partOfKey.length);
        for (int part : partOfKey) {
            RespCursor cursor = cursors[part];
            if (cursor == null) {
                byte[] block = replies.get(part).block();
                if (block == null || replies.get(part).status() == Status.VALUE) {
                    out.bulkOrNil(block);
                    continue;
                }
                cursor = new RespCursor(block);
                cursor.enterArray();
                cursors[part] = cursor;
            }
            cursor.copyStringTo(out);
        }
    }
}
