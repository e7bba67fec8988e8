package io.ringkv.node.core.execution.serving;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.hashing.Slots;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.session.PerPrimaryRequests;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespCursor;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Splits a command such as {@code MGET} or {@code DEL} into parts that consist of whole slots, and merges the replies. */
final class SplitCommand {
    private static final int NONE = -1;
    private static final int HEADER_BYTES = 32;

    private final Args whole;
    private final int[] destinationOfKey;
    private final int[] partOfKey;

    // The keys of each part are a linked list.
    private final int[] firstKeyOfPart;
    private final int[] nextKey;

    private int size;

    /** @param destinationOfKey slots, or other numbers in their range; keys with the same one form a part */
    SplitCommand(Args whole, int[] destinationOfKey) {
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
    static int[] slotsOf(int database, Args args) {
        List<byte[]> keys = args.keys();
        int[] slots = new int[keys.size()];
        for (int key = 0; key < slots.length; key++) {
            slots[key] = Slots.of(database, keys.get(key));
        }
        return slots;
    }

    /** Returns the number of parts. */
    int size() {
        return size;
    }

    /** Returns one command for the keys of these parts, in their order. */
    Args commandOf(int... parts) {
        if (size == 1) {
            return whole;
        }
        int step = step();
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

    int keyCountOf(int part) {
        int count = 0;
        for (int key = firstKeyOfPart[part]; key != NONE; key = nextKey[key]) {
            count++;
        }
        return count;
    }

    /** Returns the index of a part's first key. */
    int firstIndexOf(int part) {
        return firstKeyOfPart[part];
    }

    byte[] firstKeyOf(int part) {
        return whole.keys().get(firstKeyOfPart[part]);
    }

    int destinationOf(int part) {
        return destinationOfKey[firstKeyOfPart[part]];
    }

    int partOf(int key) {
        return partOfKey[key];
    }

    /** Returns the size of the keys and values of a part. */
    long bytesOf(int part) {
        long bytes = 0;
        for (int key = firstKeyOfPart[part]; key != NONE; key = nextKey[key]) {
            for (int i = 1; i <= step(); i++) {
                bytes += whole.bytes(key * step() + i).length;
            }
        }
        return bytes;
    }

    private int step() {
        return whole.command().keySpecs().get(0).positions().step();
    }

    /** Combines these parts, which are slots, into as few as a primary takes at once. A slot that is too large for that stays alone. */
    SplitCommand inBatches() {
        int[] batchOfPart = new int[size];
        int batch = 0;
        int keys = 0;
        long bytes = whole.bytes(0).length;
        for (int part = 0; part < size; part++) {
            int moreKeys = keyCountOf(part);
            long moreBytes = bytesOf(part);
            if (keys + moreKeys > PerPrimaryRequests.KEYS_MAX
                    || bytes + moreBytes > PerPrimaryRequests.BYTES_MAX) {
                batch++;
                keys = 0;
                bytes = whole.bytes(0).length;
            }
            batchOfPart[part] = batch;
            keys += moreKeys;
            bytes += moreBytes;
        }
        return new SplitCommand(
                whole, Arrays.stream(partOfKey).map(part -> batchOfPart[part]).toArray());
    }

    /** Returns the reply to the whole command. An ordinary error promises that nothing was applied. */
    Reply merge(List<Reply> parts) {
        Reply error = null;
        String fewestAcks = null;
        boolean isAnyApplied = false;
        for (Reply part : parts) {
            Reply reply = failureIn(part);
            String acks = part.field("acks");
            isAnyApplied |= reply == null && whole.writes();
            if (reply != null && (error == null || reply.errorClass() == ErrorClass.UNKNOWN)) {
                error = reply;
            } else if (acks != null && (fewestAcks == null || acks.compareTo(fewestAcks) < 0)) {
                fewestAcks = acks;
            }
        }
        if (error == null) {
            // WAIT reports the fewest acknowledgements of any part.
            Reply merged = Reply.ok().withBlock(outputOf(parts));
            return fewestAcks == null ? merged : merged.with("acks", fewestAcks);
        }
        return !isAnyApplied || error.errorClass() == ErrorClass.UNKNOWN
                ? error
                : Reply.error(
                        ErrorCode.TIMEOUT, ReplyHandlers.partlyApplied(ReplyHandlers.error(error)));
    }

    /** Returns null if the part has succeeded. */
    static @Nullable Reply failureIn(Reply part) {
        String failure = part.isOk() ? RespValue.errorIn(part.block()) : null;
        return failure != null
                ? Reply.error(ErrorCode.COMMAND_FAILED, failure)
                : part.isOk() ? null : part;
    }

    private byte[] outputOf(List<Reply> parts) {
        long bytes = HEADER_BYTES;
        for (Reply part : parts) {
            bytes += part.blockBytes();
        }
        ByteBuf output = Unpooled.buffer(Math.toIntExact(bytes));
        RespWriter out = new RespWriter().to(output, false);
        switch (Objects.requireNonNull(whole.command().merge())) {
            case ALL_OK -> out.ok();
            case SUM -> out.integer(sum(parts));
            case ARRAY -> writeInKeyOrder(parts, out);
        }
        return ByteBufUtil.getBytes(output);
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
                cursor = new RespCursor(Objects.requireNonNull(replies.get(part).block()));
                cursor.enterArray();
                cursors[part] = cursor;
            }
            cursor.copyStringTo(out);
        }
    }
}
