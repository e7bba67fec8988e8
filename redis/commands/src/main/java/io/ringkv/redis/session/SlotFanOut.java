package io.ringkv.redis.session;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.wire.RespCursor;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Splits a command such as {@code MGET} or {@code DEL} into one command for each slot of its keys, and merges the replies. */
final class SlotFanOut {
    private static final int NONE = -1;

    /** The memory of a written key, besides its bytes. */
    private static final int KEY_BYTES = 400;

    private final Declaration.Merge merge;
    private final Session session;
    private final List<Request> requests = new ArrayList<>();

    /** For each key, the index of the request that has it. */
    private final int[] requestOfKey;

    /** For each request, its slot. Hashing its key again would miss the CPU cache. */
    private final int[] slotOfRequest;

    SlotFanOut(Args args, Declaration.Merge merge, Session session, boolean resp3) {
        this.merge = merge;
        this.session = session;
        this.requestOfKey = new int[args.keys().size()];
        this.slotOfRequest = new int[requestOfKey.length];
        int[] slotOfKey = new int[requestOfKey.length];
        List<byte[]> keys = args.keys();
        Arrays.setAll(slotOfKey, key -> Slots.of(keys.get(key)));
        int[] nextInSlot = linkBySlot(slotOfKey);
        Arrays.fill(requestOfKey, NONE);
        int step = args.command().keySpecs().get(0).positions().step();
        for (int first = 0; first < requestOfKey.length; first++) {
            if (requestOfKey[first] != NONE) {
                continue;
            }
            List<byte[]> words = new ArrayList<>(1 + step);
            words.add(args.bytes(0));
            for (int key = first; key != NONE; key = nextInSlot[key]) {
                requestOfKey[key] = requests.size();
                for (int i = 1; i <= step; i++) {
                    words.add(args.bytes(key * step + i));
                }
            }
            slotOfRequest[requests.size()] = slotOfKey[first];
            requests.add(DataCommands.request(args.command(), words, resp3));
        }
    }

    /** Returns, for each key, the index of the next key in the same slot. */
    private static int[] linkBySlot(int[] slots) {
        long[] sorted = new long[slots.length];
        for (int key = 0; key < sorted.length; key++) {
            sorted[key] = (long) slots[key] << Integer.SIZE | key;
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

    void requireWithinOperationLimits() throws RespException {
        for (Request part : requests) {
            if (part.invocation() instanceof Args args) {
                args.requireWithinOperationLimits(session.limits());
            }
        }
    }

    List<Request> requests() {
        return requests;
    }

    int slotOf(int request) {
        return slotOfRequest[request];
    }

    /** Whether the rows of some slot may need more than this much memory. */
    boolean hasPartAbove(long bytes) {
        for (int i = 0; i < requests.size(); i++) {
            Request part = requests.get(i);
            if (part.valueBytes() + (long) KEY_BYTES * part.keyCount() > bytes) {
                return true;
            }
        }
        return false;
    }

    ReplyHandler newMerger() {
        return new GatheredReplies(session, requests, requests.size(), this::write);
    }

    private void write(List<Reply> replies, RespWriter out) {
        switch (merge) {
            case ALL_OK -> out.ok();
            case SUM ->
                out.integer(replies.stream()
                        .mapToLong(
                                reply -> WholeNumber.parse(cursor(reply).read().bytes()))
                        .sum());
            case ARRAY -> writeInKeyOrder(replies, out);
        }
    }

    private void writeInKeyOrder(List<Reply> replies, RespWriter out) {
        @Nullable RespCursor[] cursors = new RespCursor[replies.size()];
        out.array(requestOfKey.length);
        for (int part : requestOfKey) {
            byte[] block = replies.get(part).block();
            if (block == null || requests.get(part).verb() == Verb.GET) {
                out.bulkOrNil(block);
                continue;
            }
            RespCursor cursor = cursors[part];
            if (cursor == null) {
                cursor = new RespCursor(block);
                cursor.enterArray();
                cursors[part] = cursor;
            }
            cursor.copyStringTo(out);
        }
    }

    private static RespCursor cursor(Reply reply) {
        return new RespCursor(Objects.requireNonNull(reply.block()));
    }
}
