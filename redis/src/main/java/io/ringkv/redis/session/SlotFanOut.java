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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Splits a command such as {@code MGET} or {@code DEL} into one command for each slot of its keys, and merges the replies. */
final class SlotFanOut {
    private final Declaration.Merge merge;
    private final Session session;
    private final List<Request> requests = new ArrayList<>();

    /** For each key, the index of the request that has it. */
    private final int[] requestOfKey;

    SlotFanOut(Args args, Declaration.Merge merge, Session session) throws RespException {
        this.merge = merge;
        this.session = session;
        this.requestOfKey = new int[args.keys().size()];
        int step = args.command().keySpecs().get(0).step();
        Map<Integer, Integer> partOfSlot = new LinkedHashMap<>();
        List<List<byte[]>> parts = new ArrayList<>();
        for (int key = 0; key < requestOfKey.length; key++) {
            int part =
                    partOfSlot.computeIfAbsent(Slots.of(args.keys().get(key)), any -> parts.size());
            if (part == parts.size()) {
                parts.add(new ArrayList<>(1 + step));
                parts.get(part).add(args.bytes(0));
            }
            for (int i = 1; i <= step; i++) {
                parts.get(part).add(args.bytes(key * step + i));
            }
            requestOfKey[key] = part;
        }
        for (List<byte[]> words : parts) {
            requests.add(DataCommands.request(new Args(args.command(), words), session));
        }
    }

    void send() throws RespException {
        session.send(
                requests, new GatheredReplies(session, requests, requests.size(), this::write));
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
            int from = cursor.position();
            cursor.read();
            out.raw(block, from, cursor.position());
        }
    }

    private static RespCursor cursor(Reply reply) {
        return new RespCursor(Objects.requireNonNull(reply.block()));
    }
}
