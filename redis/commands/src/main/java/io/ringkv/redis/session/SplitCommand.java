package io.ringkv.redis.session;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Declaration;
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

    private final Declaration.Merge merge;
    private final List<Args> parts = new ArrayList<>();
    private final int[] partOfKey;
    private final int[] destinationOfPart;

    /** @param destinationOfKey any numbers that are not negative; keys with the same one form a part */
    public SplitCommand(Args args, int[] destinationOfKey) {
        this.merge = Objects.requireNonNull(args.command().merge());
        this.partOfKey = new int[destinationOfKey.length];
        this.destinationOfPart = new int[partOfKey.length];
        int[] nextInPart = link(destinationOfKey);
        Arrays.fill(partOfKey, NONE);
        int step = args.command().keySpecs().get(0).positions().step();
        for (int first = 0; first < partOfKey.length; first++) {
            if (partOfKey[first] != NONE) {
                continue;
            }
            List<byte[]> words = new ArrayList<>(1 + step);
            words.add(args.bytes(0));
            for (int key = first; key != NONE; key = nextInPart[key]) {
                partOfKey[key] = parts.size();
                for (int i = 1; i <= step; i++) {
                    words.add(args.bytes(key * step + i));
                }
            }
            destinationOfPart[parts.size()] = destinationOfKey[first];
            parts.add(new Args(args.command(), words));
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

    /** Returns, for each key, the index of the next key with the same destination. */
    private static int[] link(int[] destinations) {
        long[] sorted = new long[destinations.length];
        for (int key = 0; key < sorted.length; key++) {
            sorted[key] = (long) destinations[key] << Integer.SIZE | key;
        }
        Arrays.sort(sorted);
        int[] next = new int[sorted.length];
        for (int i = 0; i < sorted.length; i++) {
            boolean continues =
                    i + 1 < sorted.length && (sorted[i] ^ sorted[i + 1]) >>> Integer.SIZE == 0;
            next[(int) sorted[i]] = continues ? (int) sorted[i + 1] : NONE;
        }
        return next;
    }

    public List<Args> parts() {
        return parts;
    }

    public int destinationOf(int part) {
        return destinationOfPart[part];
    }

    public int partOf(int key) {
        return partOfKey[key];
    }

    /** Returns the request for a part that is in one slot. */
    public Request requestOf(int part, boolean resp3) {
        return DataCommands.request(parts.get(part), resp3);
    }

    /** @param replies a success for each part, in order */
    public void merge(List<Reply> replies, RespWriter out) {
        switch (merge) {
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
