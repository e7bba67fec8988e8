package io.ringkv.cli.command.transfer.rdb;

import io.ringkv.cli.command.transfer.content.Definitions;
import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.cli.command.transfer.content.PartRequests;
import io.ringkv.cli.command.transfer.content.RefusedKeys;
import io.ringkv.cli.command.transfer.content.RequestPipeline;
import io.ringkv.client.RingKvClient;
import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.call.ClientCall;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/** Sends the writes of a snapshot, small keys in batches, and checks their replies. */
final class SnapshotWriter implements RequestPipeline.ReplyHandler {
    /** The reply to an XCLAIM whose entry does not exist. */
    private static final byte[] NOTHING_CLAIMED = "*0\r\n".getBytes(StandardCharsets.US_ASCII);

    private final RingKvClient client;
    private final Duration timeout;
    private final LeftOut leftOut;
    private final RequestPipeline inFlight;
    private final SlotBatches batches;
    private final Runnable onKeySent;

    /** @param stream the part, if it is one of a stream */
    private record Sent(RefusedKeys.Write write, @Nullable CollectionPart stream) {}

    /** The claims of a stream's pending ids whose entries are deleted. */
    private record Claims(RefusedKeys.Name stream, Request batch) {}

    private final RefusedKeys refusedKeys = new RefusedKeys();
    private final Deque<Claims> unclaimed = new ArrayDeque<>();

    /** What each request in flight writes: a {@link Sent}, a {@link SlotBatch}, {@link Claims}, or a description. */
    private final Deque<Object> subjects = new ArrayDeque<>();

    /** The values of refused batches. Sent one by one, they show which key is the cause, and need no permission for MSET. */
    private final Deque<SlotBatch.Value> refused = new ArrayDeque<>();

    SnapshotWriter(
            RingKvClient client,
            Duration timeout,
            long bufferBytes,
            LeftOut leftOut,
            Runnable onKeySent) {
        this.client = client;
        this.timeout = timeout;
        this.leftOut = leftOut;
        this.onKeySent = onKeySent;
        inFlight = new RequestPipeline(timeout, this);
        batches = new SlotBatches(bufferBytes, this::sendBatch);
    }

    void writeString(SnapshotKey key, byte[] string) {
        write(new SlotBatch.Value(key, string, null));
    }

    /** A stream is sent alone, because its reply tells which of its pending ids lack an entry. */
    void writePart(SnapshotKey key, CollectionPart part) {
        if (part.isFirst() && !part.more() && part.type() != ValueType.STREAM) {
            write(new SlotBatch.Value(key, null, part));
            return;
        }
        RefusedKeys.Write write = RefusedKeys.Write.of((int) key.database(), part);
        if (refusedKeys.skips(write, inFlight)) {
            return;
        }
        send(
                key.database(),
                new Sent(write, part.type() == ValueType.STREAM ? part : null),
                PartRequests.write(part));
        resendRefused();
        if (!part.more()) {
            onKeySent.run();
        }
    }

    private void write(SlotBatch.Value value) {
        if (SlotBatch.accepts(value)) {
            batches.add(value);
        } else {
            sendAlone(value);
            onKeySent.run();
        }
    }

    /** Deletes a key of which only some parts could be written, and waits for that. */
    void delete(SnapshotKey key) {
        send(key, Request.of(Verb.DELETE, key.bytes(), null));
        inFlight.finish();
    }

    void writeLibrary(byte[] source) {
        send(
                0,
                "a function library",
                ClientCall.request(KeyCalls.words("FUNCTION", "LOAD", "REPLACE", source)));
    }

    void writeIndex(IndexDefinition index) {
        Definitions.of(client, timeout).create(index, leftOut);
    }

    /** Returns once everything is written. */
    void finish() {
        batches.flush();
        inFlight.finish();
        resendRefused();
        inFlight.finish();
        refusedKeys.deleteIncomplete(client, timeout);
    }

    private void sendBatch(SlotBatch batch) {
        SlotBatch.Value first = batch.values().get(0);
        if (batch.values().size() == 1) {
            sendAlone(first);
        } else {
            subjects.add(batch);
            inFlight.sendUnordered(client.database((int) first.key().database()), batch.request());
        }
        batch.values().forEach(value -> onKeySent.run());
        resendRefused();
    }

    private void resendRefused() {
        while (!refused.isEmpty()) {
            sendAlone(refused.remove());
        }
        while (!unclaimed.isEmpty()) {
            Claims claims = unclaimed.remove();
            send(claims.stream.database(), claims, claims.batch);
        }
    }

    private void sendAlone(SlotBatch.Value value) {
        send(value.key(), value.request());
    }

    private void send(SnapshotKey key, Request request) {
        send(
                key.database(),
                new Sent(RefusedKeys.Write.of((int) key.database(), key.bytes()), null),
                request);
    }

    private void send(long database, Object subject, Request request) {
        subjects.add(subject);
        inFlight.send(client.database((int) database), request);
    }

    @Override
    public void onReply(Reply reply) {
        Object subject = subjects.remove();
        if (subject instanceof SlotBatch batch) {
            if (!reply.isOk()) {
                refused.addAll(batch.values());
            }
            return;
        }
        String error = reply.isError() ? reply.text() : RespValue.errorIn(reply.block());
        if (error != null) {
            fail(subject, reply.isError() ? ExitCode.of(reply) : ExitCode.REJECTED, error);
        } else if (subject instanceof Sent sent && sent.stream != null) {
            noteUnclaimed(sent.write.name(), sent.stream, reply.items());
        }
    }

    /** A snapshot has the entries before the pending ids, so only the cluster knows which of those lack one. */
    private void noteUnclaimed(RefusedKeys.Name name, CollectionPart part, List<Item> replies) {
        List<List<byte[]>> commands = part.commandsWithKey();
        List<Request> claims = new ArrayList<>();
        // The first part begins with a delete.
        int first = part.isFirst() ? 1 : 0;
        for (int i = 0; i < commands.size(); i++) {
            if (Arrays.equals(replies.get(first + i).block(), NOTHING_CLAIMED)) {
                List<byte[]> claim = new ArrayList<>(commands.get(i));
                claim.addAll(KeyCalls.words("DELETED"));
                claims.add(ClientCall.request(claim));
            }
        }
        if (!claims.isEmpty()) {
            unclaimed.add(
                    new Claims(name, Request.builder(Verb.BATCH).parts(claims).build()));
        }
    }

    @Override
    public void onFailure(int exitCode, String why) {
        fail(subjects.remove(), exitCode, why);
    }

    /** An error that is not about its key, such as that of a full or unavailable cluster, ends the load. */
    private void fail(Object subject, int exitCode, String error) {
        String name = subject instanceof Sent sent
                ? sent.write.name().toString()
                : subject instanceof Claims claims
                        ? "the pending ids of deleted entries in " + claims.stream
                        : subject.toString();
        if (exitCode != ExitCode.REJECTED) {
            throw new CommandException(exitCode, name + ": " + error);
        }
        if (subject instanceof SlotBatch batch) {
            refused.addAll(batch.values());
        } else if (subject instanceof Sent sent) {
            refusedKeys.refused(sent.write);
            leftOut.refusedKey(name, error);
        } else if (!(subject instanceof Claims && error.contains("NOGROUP"))) {
            // A stream that has expired meanwhile has no group.
            leftOut.refused(name, error);
        }
    }
}
