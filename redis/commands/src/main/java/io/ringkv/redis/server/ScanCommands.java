package io.ringkv.redis.server;

import static io.ringkv.redis.command.Flag.DANGEROUS;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.Flag.READONLY;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.access.Databases;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.command.KeyScan;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** The commands on all keys of a database. The node that receives one queries every primary. */
public final class ScanCommands {
    public static final List<Command> ALL = CommandGroup.GENERIC.of(
            session("SCAN cursor [MATCH pattern] [COUNT count] [TYPE type]", -2, ScanCommands::scan)
                    .flags(READONLY)
                    .summary("Iterates over the keys."),
            session("KEYS pattern", 2, ScanCommands::keys)
                    .flags(READONLY, DANGEROUS)
                    .summary("Returns all keys that match a pattern."),
            session("DBSIZE", 1, ScanCommands::dbsize)
                    .flags(READONLY, FAST)
                    .summary("Returns the number of keys."),
            session("RANDOMKEY", 1, ScanCommands::randomkey)
                    .flags(READONLY)
                    .summary("Returns a random key."),
            session("FLUSHDB [ASYNC|SYNC]", -1, call -> flush(call, false))
                    .flags(Flag.WRITE, DANGEROUS)
                    .summary("Deletes all keys of the database."),
            session("FLUSHALL [ASYNC|SYNC]", -1, call -> flush(call, true))
                    .otherDatabases(args -> Databases.ALL)
                    .flags(Flag.WRITE, DANGEROUS)
                    .summary("Deletes all keys of all databases."));

    /** COUNT is a hint. A smaller page would cost as much, and the client would need more of them. */
    private static final long COUNT_MIN = 100;

    private static final long COUNT_MAX = 10_000;
    private static final long BULK_HEADER_BYTES = 10;

    /** Listing or deleting all keys may take long, and Redis clients expect to wait. */
    private static final String LONG_TIMEOUT = "60s";

    private ScanCommands() {}

    private static void scan(Call call) throws RespException {
        KeyScan options = KeyScan.parse(call.args());
        String type = options.type();
        if (type != null && ValueType.named(type) == null) {
            call.reply(out -> writePage("0", List.of(), out));
            return;
        }
        Request.Builder scan = scanRequest(call, options.pattern())
                .option(Option.CURSOR, KeyText.NUMERIC_CURSOR_PREFIX + options.cursor())
                .option(Option.LIMIT, Math.min(Math.max(options.count(), COUNT_MIN), COUNT_MAX));
        if (type != null) {
            scan.option(Option.TYPE, type);
        }
        call.send(scan, ReplyHandlers.single((reply, out) -> {
            String next = reply.field("cursor");
            writePage(next == null ? "0" : next.substring(1), keys(reply), out);
        }));
    }

    /** A client in cluster mode sends the command to every node, so each covers only the keys that it is the primary of. */
    private static Request.Builder request(Verb verb, Call call) {
        Request.Builder request = Request.builder(verb);
        return call.client().clusterMode() ? request.option(Option.OWN) : request;
    }

    private static Request.Builder scanRequest(Call call, byte @Nullable [] pattern) {
        Request.Builder scan = request(Verb.SCAN, call).option(Option.PACKED);
        return pattern == null ? scan : scan.option(Option.MATCH, KeyText.of(pattern));
    }

    private static List<ListedKey> keys(Reply reply) {
        byte[] block = reply.block();
        return block == null ? List.of() : ListedKeys.decode(block);
    }

    private static void writePage(String cursor, List<ListedKey> keys, RespWriter out) {
        out.array(2);
        out.bulk(cursor);
        writeKeys(keys, out);
    }

    private static void writeKeys(List<ListedKey> keys, RespWriter out) {
        out.reserve(keys.stream()
                .mapToLong(listed -> BULK_HEADER_BYTES + listed.key().length)
                .sum());
        out.array(keys.size());
        keys.forEach(listed -> out.bulk(listed.key()));
    }

    private static void keys(Call call) throws RespException {
        Request.Builder all = scanRequest(call, call.bytes(1))
                .option(Option.LIMIT, Integer.MAX_VALUE)
                .option(Option.TIMEOUT, LONG_TIMEOUT);
        call.send(all, ReplyHandlers.single((reply, out) -> {
            if (reply.field("cursor") == null) {
                writeKeys(keys(reply), out);
            } else {
                out.error("ERR too many keys for one reply; use SCAN");
            }
        }));
    }

    private static void dbsize(Call call) throws RespException {
        call.send(request(Verb.COUNT, call), ReplyHandlers.integer("keys"));
    }

    private static void randomkey(Call call) throws RespException {
        call.send(request(Verb.COUNT, call).option(Option.SAMPLE), ReplyHandlers.VALUE);
    }

    /** With ASYNC and with SYNC, the keys are gone at the reply, and their space is freed later. */
    private static void flush(Call call, boolean allDatabases) throws RespException {
        if (call.count() > 2
                || call.count() == 2
                        && !call.option(1).equals("async")
                        && !call.option(1).equals("sync")) {
            throw RespException.syntax();
        }
        Request.Builder flush = request(Verb.DELETE_ALL, call).option(Option.TIMEOUT, LONG_TIMEOUT);
        if (!allDatabases || call.client().clusterMode()) {
            call.send(flush, ReplyHandlers.OK);
            return;
        }
        if (call.client().isInServer()) {
            call.send(flush.option(Option.ALL_DATABASES), ReplyHandlers.OK);
            return;
        }
        // The server of a client's own session may be too old for that option.
        List<Request> all = new ArrayList<>();
        for (int database = 0; database < Slots.DATABASES; database++) {
            all.add(flush.option(Option.DB, database).build());
        }
        call.send(all, call.gather(all, (replies, out) -> out.ok()));
    }

    /** {@code CLUSTER COUNTKEYSINSLOT}. */
    static void countInSlot(Call call) throws RespException {
        call.send(
                Request.builder(Verb.COUNT).option(Option.SLOT, slot(call)),
                ReplyHandlers.integer("keys"));
    }

    /** {@code CLUSTER GETKEYSINSLOT}. */
    static void keysInSlot(Call call) throws RespException {
        long slot = slot(call);
        long count = call.integer(3);
        if (count < 0) {
            throw new RespException("ERR Invalid number of keys");
        }
        if (count == 0) {
            call.reply(out -> out.array(0));
            return;
        }
        Request.Builder keys = Request.builder(Verb.SCAN)
                .option(Option.PACKED)
                .option(Option.SLOT, slot)
                .option(Option.LIMIT, Math.min(count, COUNT_MAX));
        call.send(keys, ReplyHandlers.single((reply, out) -> writeKeys(keys(reply), out)));
    }

    private static long slot(Call call) throws RespException {
        long slot = call.integer(2);
        if (slot < 0 || slot >= Slots.COUNT) {
            throw new RespException("ERR Invalid slot");
        }
        return slot;
    }
}
