package io.ringkv.redis.server;

import static io.ringkv.redis.command.Flag.DANGEROUS;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.Flag.READONLY;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.hashing.Slots;
import io.ringkv.model.access.Databases;
import io.ringkv.model.request.ScanRequest;
import io.ringkv.model.request.ScanRequest.Filter;
import io.ringkv.model.request.ScanRequest.Output;
import io.ringkv.model.request.ScanRequest.Scope;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.command.KeyScan;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.ReplyHandler;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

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
    private static final long LONG_TIMEOUT_NANOS = 60_000_000_000L;

    private ScanCommands() {}

    private static void scan(Call call) throws RespException {
        KeyScan options = KeyScan.parse(call.args());
        String type = options.type();
        if (type != null && ValueType.named(type) == null) {
            call.reply(out -> writePage("0", List.of(), out));
            return;
        }
        ScanRequest scan = request(Verb.SCAN, Output.PACKED, call)
                .with(Filter.of(options.pattern(), type))
                .withCursor(KeyText.NUMERIC_CURSOR_PREFIX + Long.toUnsignedString(options.cursor()))
                .withLimit(Math.min(Math.max(options.count(), COUNT_MIN), COUNT_MAX));
        call.send(scan.toBuilder(), ReplyHandlers.single((reply, out) -> {
            String next = reply.field("cursor");
            writePage(next == null ? "0" : next.substring(1), keys(reply), out);
        }));
    }

    /** A client in cluster mode sends the command to every node, so each covers only the keys that it is the primary of. */
    private static ScanRequest request(Verb verb, Output output, Call call) {
        ScanRequest request = ScanRequest.of(verb, output);
        return call.client().clusterMode() ? request.with(Scope.THIS_NODE) : request;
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
        ScanRequest all = request(Verb.SCAN, Output.PACKED, call)
                .with(Filter.of(call.bytes(1), null))
                .withLimit(Integer.MAX_VALUE)
                .withTimeout(LONG_TIMEOUT_NANOS);
        sendForOneMoment(call, all, ReplyHandlers.single((reply, out) -> {
            if (reply.field("cursor") == null) {
                writeKeys(keys(reply), out);
            } else {
                out.error("ERR too many keys for one reply; use SCAN");
            }
        }));
    }

    private static void dbsize(Call call) throws RespException {
        sendForOneMoment(
                call, request(Verb.COUNT, Output.PLAIN, call), ReplyHandlers.integer("keys"));
    }

    /** With strict, the command is repeated as a transaction if keys were added or removed while it ran without locks. */
    private static void sendForOneMoment(Call call, ScanRequest request, ReplyHandler handler)
            throws RespException {
        ClientState client = call.client();
        if (!client.isInServer()
                || !client.isStrict()
                || client.clusterMode()
                || client.server().format() < Formats.SAFE_DEFAULTS) {
            call.send(request.toBuilder(), handler);
            return;
        }
        Request atomic = request.with(ScanRequest.Mode.ATOMIC).toBuilder().build();
        boolean[] isRepeated = {false};
        call.sendAndPause(List.of(atomic), (reply, out) -> {
            if (!isRepeated[0] && reply.status() == Status.CONFLICT) {
                isRepeated[0] = true;
                call.sendNext(call.asTransaction());
                return false;
            }
            return isRepeated[0] && reply.isOk()
                    ? ReplyHandlers.RAW.accept(
                            new Reply(null, List.of(), reply.items().get(1).line()), out)
                    : handler.accept(reply, out);
        });
    }

    private static void randomkey(Call call) throws RespException {
        call.send(request(Verb.COUNT, Output.RANDOM_KEY, call).toBuilder(), ReplyHandlers.VALUE);
    }

    /** With ASYNC and with SYNC, the keys are gone at the reply, and their space is freed later. */
    private static void flush(Call call, boolean allDatabases) throws RespException {
        if (call.count() > 2
                || call.count() == 2
                        && !call.option(1).equals("async")
                        && !call.option(1).equals("sync")) {
            throw RespException.syntax();
        }
        ScanRequest flush =
                request(Verb.DELETE_ALL, Output.PLAIN, call).withTimeout(LONG_TIMEOUT_NANOS);
        boolean isOneDatabase = !allDatabases || call.client().clusterMode();
        if (isOneDatabase || call.client().isInServer()) {
            Request delete = (isOneDatabase ? flush : flush.with(Scope.ALL_DATABASES))
                    .toBuilder().build();
            if (call.login().catalog().indexes().isEmpty()
                    || !allDatabases && call.client().database() != 0) {
                call.send(delete.toBuilder(), ReplyHandlers.OK);
                return;
            }
            // As in Redis, the indexes go with their keys. The node drops them for the command
            // itself.
            List<Request> both = List.of(delete, call.toNode());
            call.sendAndPause(both, call.gather(both, (replies, out) -> out.ok()));
            return;
        }
        // The server of a client's own session may be too old for that option.
        List<Request> all = new ArrayList<>();
        for (int database = 0; database < Slots.DATABASES; database++) {
            // Database 0 must be named too, or the selected one would take its place.
            all.add(flush.toBuilder().option(Option.DB, database).build());
        }
        call.send(all, call.gather(all, (replies, out) -> out.ok()));
    }

    /** {@code CLUSTER COUNTKEYSINSLOT}. */
    static void countInSlot(Call call) throws RespException {
        call.send(
                ScanRequest.of(Verb.COUNT, Output.PLAIN).with(Scope.ofSlot(slot(call))).toBuilder(),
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
        ScanRequest keys = ScanRequest.of(Verb.SCAN, Output.PACKED)
                .with(Scope.ofSlot(slot))
                .withLimit(Math.min(count, COUNT_MAX));
        call.send(
                keys.toBuilder(),
                ReplyHandlers.single((reply, out) -> writeKeys(keys(reply), out)));
    }

    private static long slot(Call call) throws RespException {
        long slot = call.integer(2);
        if (slot < 0 || slot >= Slots.COUNT) {
            throw new RespException("ERR Invalid slot");
        }
        return slot;
    }
}
