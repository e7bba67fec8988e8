package io.ringkv.protocol.resp;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/** Commands about all keys: lists, their number, one of them, and deleting them. */
final class ScanCommands {
    /** COUNT is a hint. A smaller page would cost as much, and the client would need more of them. */
    private static final long COUNT_MIN = 100;

    private static final long COUNT_MAX = 10_000;

    /** Lists and deletes of all keys may take long; clients of Redis wait for them. */
    private static final String PATIENCE = "60s";

    private ScanCommands() {}

    static void scan(Call call) throws RespException {
        String cursor = call.text(1);
        if (!cursor.matches("[0-9]{1,20}") || new BigInteger(cursor).bitLength() > Long.SIZE) {
            throw new RespException("ERR invalid cursor");
        }
        long count = COUNT_MIN;
        boolean strings = true;
        byte[] pattern = null;
        for (int i = 2; i < call.count(); i += 2) {
            if (i + 1 == call.count()) {
                throw RespException.syntax();
            }
            switch (call.word(i)) {
                case "match" -> pattern = call.bytes(i + 1);
                case "count" -> {
                    count = call.number(i + 1);
                    if (count < 1) {
                        throw RespException.syntax();
                    }
                }
                case "type" -> strings = call.word(i + 1).equals("string");
                default -> throw RespException.syntax();
            }
        }
        if (!strings) {
            call.answer(to -> page("0", List.of(), to));
            return;
        }
        Request.Builder scan = listing(call, pattern)
                .option(Option.CURSOR, KeyText.NUMBER + cursor)
                .option(Option.LIMIT, Math.min(Math.max(count, COUNT_MIN), COUNT_MAX))
                .option(Option.TIMEOUT, "1s");
        call.ask(scan, Answers.one((reply, to) -> {
            String next = reply.field("cursor");
            page(next == null ? "0" : next.substring(1), keys(reply), to);
        }));
    }

    /** A client that knows all nodes of a cluster asks each for its own keys. */
    private static Request.Builder about(Verb verb, Call call) {
        Request.Builder request = Request.builder(verb);
        return call.ofClusterNode() ? request.option(Option.OWN) : request;
    }

    private static Request.Builder listing(Call call, byte @Nullable [] pattern) {
        Request.Builder scan = about(Verb.SCAN, call).option(Option.PACKED);
        return pattern == null ? scan : scan.option(Option.MATCH, KeyText.of(pattern));
    }

    private static List<ListedKey> keys(Reply reply) {
        byte[] block = reply.block();
        return block == null ? List.of() : ListedKeys.decode(block);
    }

    private static void page(String cursor, List<ListedKey> keys, RespWriter to) {
        to.array(2);
        to.bulk(cursor);
        list(keys, to);
    }

    private static void list(List<ListedKey> keys, RespWriter to) {
        to.array(keys.size());
        keys.forEach(one -> to.bulk(one.key()));
    }

    static void keys(Call call) throws RespException {
        Request.Builder all = listing(call, call.bytes(1))
                .option(Option.LIMIT, Integer.MAX_VALUE)
                .option(Option.TIMEOUT, PATIENCE);
        call.ask(all, Answers.one((reply, to) -> {
            if (reply.field("cursor") == null) {
                list(keys(reply), to);
            } else {
                to.error("ERR the keys are too many for one answer; use SCAN");
            }
        }));
    }

    static void dbsize(Call call) throws RespException {
        call.ask(about(Verb.COUNT, call), Answers.number("keys"));
    }

    static void randomkey(Call call) throws RespException {
        call.ask(about(Verb.COUNT, call).option(Option.SAMPLE), Answers.VALUE);
    }

    /** Deletes are versioned writes, so the answer comes once they are done, in both modes. */
    static void flush(Call call) throws RespException {
        if (call.count() > 2
                || call.count() == 2
                        && !call.word(1).equals("async")
                        && !call.word(1).equals("sync")) {
            throw RespException.syntax();
        }
        Request.Builder flush = about(Verb.DELETE_ALL, call).option(Option.TIMEOUT, PATIENCE);
        if (call.word(0).equals("flushdb") || call.ofClusterNode()) {
            call.ask(flush, Answers.OK);
            return;
        }
        List<Request> all = new ArrayList<>();
        for (int database = 0; database < Slots.DATABASES; database++) {
            all.add(flush.option(Option.DB, database).build());
        }
        call.ask(all, Answers.gathered(all, (replies, to) -> to.ok()));
    }

    /** {@code CLUSTER COUNTKEYSINSLOT}. */
    static void countInSlot(Call call) throws RespException {
        call.ask(
                Request.builder(Verb.COUNT).option(Option.SLOT, slot(call)),
                Answers.number("keys"));
    }

    /** {@code CLUSTER GETKEYSINSLOT}. */
    static void keysInSlot(Call call) throws RespException {
        long slot = slot(call);
        long count = call.number(3);
        if (count < 0) {
            throw new RespException("ERR Invalid number of keys");
        }
        if (count == 0) {
            call.answer(to -> to.array(0));
            return;
        }
        Request.Builder keys = Request.builder(Verb.SCAN)
                .option(Option.PACKED)
                .option(Option.SLOT, slot)
                .option(Option.LIMIT, Math.min(count, COUNT_MAX));
        call.ask(keys, Answers.one((reply, to) -> list(keys(reply), to)));
    }

    private static long slot(Call call) throws RespException {
        long slot = call.number(2);
        if (slot < 0 || slot >= Slots.COUNT) {
            throw new RespException("ERR Invalid slot");
        }
        return slot;
    }
}
