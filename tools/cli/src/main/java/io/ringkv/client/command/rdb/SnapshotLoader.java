package io.ringkv.client.command.rdb;

import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.command.content.KeyCalls;
import io.ringkv.client.command.content.PartRequests;
import io.ringkv.client.command.content.RequestPipeline;
import io.ringkv.client.command.invocation.FailureMessage;
import io.ringkv.hashing.Slots;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Row;
import io.ringkv.redis.call.ClientCall;
import io.ringkv.redis.rdb.RdbException;
import io.ringkv.redis.rdb.RdbReader;
import io.ringkv.redis.rdb.ValueSink;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;

/** Writes the content of an RDB snapshot to the cluster, each key into its own database. */
public final class SnapshotLoader implements RdbReader.Handler, RequestPipeline.ReplyHandler {
    /** The reply to an XCLAIM whose entry does not exist. */
    private static final byte[] NOTHING_CLAIMED = "*0\r\n".getBytes(StandardCharsets.US_ASCII);

    private static final int SIGNATURE_BYTES = 10;

    private record Key(long database, byte[] bytes, long expiryMs) {
        @Override
        public String toString() {
            return LeftOut.name(database, bytes);
        }
    }

    /** Null if the snapshot is only checked. */
    private final @Nullable RingKvClient client;

    private final Limits limits;
    private final LeftOut leftOut;
    private final LongConsumer progress;
    private final RequestPipeline inFlight;

    /** What each request in flight writes, for messages. */
    private final Deque<Object> subjects = new ArrayDeque<>();

    private Key key = new Key(0, new byte[0], Row.NEVER);
    private @Nullable PartsOfValue value;
    private long keys;
    private long expired;
    private long streamDatabase;
    private LongUnaryOperator deadlines = LongUnaryOperator.identity();

    /** @param progress is told the number of keys so far */
    public SnapshotLoader(
            @Nullable RingKvClient client,
            Duration timeout,
            Limits limits,
            LeftOut leftOut,
            LongConsumer progress) {
        this.client = client;
        this.limits = limits;
        this.leftOut = leftOut;
        this.progress = progress;
        inFlight = new RequestPipeline(timeout, this);
    }

    /** Whether a file is, or starts with, an RDB snapshot. The stream must support marks. */
    public static boolean startsWithSnapshot(InputStream in) throws IOException {
        in.mark(SIGNATURE_BYTES);
        String start = new String(in.readNBytes(SIGNATURE_BYTES), StandardCharsets.ISO_8859_1);
        in.reset();
        return RdbReader.isRdb(start);
    }

    /** Makes each key that expires do so at the result of this function instead. */
    public void changeDeadlines(LongUnaryOperator change) {
        deadlines = change;
    }

    /** Reads the snapshot to its end and no further, and waits until all of it is written. */
    public void load(InputStream in) throws IOException {
        RdbReader reader = new RdbReader(in, limits, this);
        try {
            reader.read();
        } catch (RdbException e) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    "byte " + reader.position()
                            + (key.bytes.length == 0 ? "" : ", in or after the key " + key) + ": "
                            + e.getMessage());
        }
        inFlight.finish();
        streamDatabase = reader.streamDatabase();
    }

    /** Returns the database in which a replication stream continues after the snapshot. */
    public long streamDatabase() {
        return streamDatabase;
    }

    public long keys() {
        return keys;
    }

    public long expired() {
        return expired;
    }

    @Override
    public ValueSink beginKey(long database, byte[] bytes, long storedExpiryMs) {
        long expiryMs =
                storedExpiryMs == Row.NEVER ? Row.NEVER : deadlines.applyAsLong(storedExpiryMs);
        key = new Key(database, bytes, expiryMs);
        value = null;
        String problem = database < Slots.DATABASES
                ? PartRequests.keyProblem(bytes)
                : "RingKV has the databases 0 to " + (Slots.DATABASES - 1);
        if (expiryMs != Row.NEVER && expiryMs <= System.currentTimeMillis()) {
            expired++;
        } else if (!problem.isEmpty()) {
            leftOut.addKey(key.toString(), problem);
        } else {
            value = new PartsOfValue(bytes, expiryMs, part -> {
                if (client != null) {
                    send(key.database, key, PartRequests.write(part));
                }
            });
            return value;
        }
        return ValueSink.NONE;
    }

    @Override
    public void endKey(String unsupported) {
        PartsOfValue ended = value;
        if (ended == null) {
            return;
        }
        if (!unsupported.isEmpty()) {
            if (ended.hasPassedParts()) {
                send(key.database, key, Request.of(Verb.DELETE, key.bytes, null));
                inFlight.finish();
            }
            leftOut.addKey(key.toString(), unsupported);
            return;
        }
        byte[] string = ended.finish();
        if (string != null) {
            Request.Builder put = Request.builder(Verb.PUT).argument(key.bytes).value(string);
            send(
                    key.database,
                    key,
                    (key.expiryMs == Row.NEVER ? put : put.option(Option.UNTIL, key.expiryMs))
                            .build());
        }
        ended.omitted().forEach(detail -> warn(key + " is loaded without " + detail));
        progress.accept(++keys);
    }

    @Override
    public void library(byte[] source) {
        send(
                0,
                "a function library",
                ClientCall.request(KeyCalls.words("FUNCTION", "LOAD", "REPLACE", source)));
    }

    @Override
    public void omitted(String what) {
        warn(what + " is not loaded");
    }

    private void warn(String message) {
        if (client != null) {
            leftOut.warn(message);
        }
    }

    private void send(long database, Object subject, Request request) {
        if (client != null) {
            subjects.add(subject);
            inFlight.send(client.database((int) database), request);
        }
    }

    @Override
    public void onReply(Reply reply) {
        Object subject = subjects.remove();
        String error = reply.isError() ? reply.text() : RespValue.errorIn(reply.block());
        if (error != null) {
            int exitCode = reply.isError() ? ExitCode.of(reply) : ExitCode.REJECTED;
            if (subject instanceof Key || exitCode != ExitCode.REJECTED) {
                throw new CommandException(exitCode, subject + ": " + error);
            }
            leftOut.add(subject.toString(), error);
        }
        long unclaimed = reply.items().stream()
                .filter(item -> Arrays.equals(item.block(), NOTHING_CLAIMED))
                .count();
        if (unclaimed > 0) {
            warn(subject + " is loaded without " + unclaimed
                    + " pending id(s) whose entries are deleted");
        }
    }

    @Override
    public void onFailure(KvException why) {
        throw new CommandException(
                ExitCode.of(why), subjects.remove() + ": " + FailureMessage.text(why));
    }
}
