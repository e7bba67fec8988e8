package io.ringkv.client.command.backup;

import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.command.content.KeyCalls;
import io.ringkv.client.command.content.PartRequests;
import io.ringkv.client.command.content.RequestPipeline;
import io.ringkv.client.command.invocation.CommonOptions;
import io.ringkv.client.command.invocation.FailureMessage;
import io.ringkv.client.command.invocation.TransferProgress;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.CollectionPart;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.keys.PartBuilder;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.value.Extent;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes the entries of a backup. A key that the cluster refuses is named and left out, so that it does not cost the others. An
 * error that is not about its key, such as a full or unavailable cluster, ends the restore.
 */
final class RestoreWriter implements BackupChain.Entries, RequestPipeline.ReplyHandler {
    /** @param key one character for each byte */
    private record Name(int database, String key) {
        Name(int database, byte[] key) {
            this(database, new String(key, StandardCharsets.ISO_8859_1));
        }

        byte[] bytes() {
            return key.getBytes(StandardCharsets.ISO_8859_1);
        }

        @Override
        public String toString() {
            return KeyText.forMessage(database, bytes());
        }
    }

    private record Sent(Name name, boolean isFirst, boolean isLast) {}

    private final CommonOptions options;
    private final RingKvClient client;
    private final RestoreScope scope;
    private final int format;
    private final long nowMs = System.currentTimeMillis();
    private final TransferProgress progress;
    private final RequestPipeline pipeline;
    private final Deque<Sent> sent = new ArrayDeque<>();

    /** The refused keys of several parts, each with whether some are written. */
    private final Map<Name, Boolean> abandoned = new LinkedHashMap<>();

    private long written;
    private long refused;

    /** @param format that of the cluster */
    RestoreWriter(CommonOptions options, RingKvClient client, RestoreScope scope, int format) {
        this.options = options;
        this.client = client;
        this.scope = scope;
        this.format = format;
        this.progress = new TransferProgress(options, "restored");
        this.pipeline = new RequestPipeline(options.requestTimeout(), this);
    }

    @Override
    public void string(int database, Request put) {
        long expiryMs = BackupChain.expiryMs(put);
        if (!scope.hasKey(put.key()) || !BackupChain.isLive(expiryMs, nowMs)) {
            return;
        }
        Extent value = new Extent(0, put.requiredValue());
        if (value.end() > Limits.DEFAULT.valueBytesMax()
                && format >= Formats.PAGED_STRINGS
                && value.isSparse(PartBuilder.HOLE_BYTES_MIN)) {
            writeExtents(database, new PartBuilder(put.key(), ValueType.STRING, expiryMs), value);
        } else {
            send(new Sent(new Name(database, put.key()), true, true), put);
        }
    }

    /** A bitmap may be far longer than the largest value that this cluster takes at once. */
    private void writeExtents(int database, PartBuilder parts, Extent value) {
        parts.add(Extent.lastZero(value.end()).toCommand());
        value.split(PartBuilder.HOLE_BYTES_MIN, PartBuilder.BYTES, extent -> {
            if (parts.isFull()) {
                part(database, parts.build(true));
            }
            parts.add(extent.toCommand());
        });
        part(database, parts.build(false));
    }

    @Override
    public void part(int database, CollectionPart part) {
        Name name = new Name(database, part.key());
        if (scope.hasKey(part.key()) && BackupChain.isLive(part.expiryMs(), nowMs)) {
            if (!part.isFirst()) {
                pipeline.await(part.key());
            }
            if (!abandoned.containsKey(name)) {
                send(
                        new Sent(name, part.isFirst(), !part.more()),
                        PartRequests.write(forced(part)));
            }
        } else if (scope.isEverything() && part.isFirst() && part.more()) {
            // An interrupted restore may have left the first parts, which have no expiry.
            delete(name);
        }
    }

    /** The commands of a stream delete placeholders, and only {@code FORCE} takes back the id that this records. */
    private CollectionPart forced(CollectionPart part) {
        if (part.type() != ValueType.STREAM || part.more() || format < Formats.FORCED_STREAM_IDS) {
            return part;
        }
        List<List<byte[]>> commands = new ArrayList<>(part.commands());
        List<byte[]> setId = new ArrayList<>(commands.get(commands.size() - 1));
        setId.addAll(KeyCalls.words("FORCE"));
        commands.set(commands.size() - 1, setId);
        return new CollectionPart(
                part.key(), part.type(), part.expiryMs(), part.number(), false, commands);
    }

    private void delete(Name name) {
        send(new Sent(name, true, false), Request.of(Verb.DELETE, name.bytes(), null));
    }

    private void send(Sent entry, Request request) {
        sent.add(entry);
        pipeline.send(client.database(entry.name.database), request);
    }

    /** Waits for all writes, and removes what was written of refused keys. Returns the number of those keys. */
    long finish() {
        pipeline.finish();
        for (Name name : List.copyOf(abandoned.keySet())) {
            if (abandoned.getOrDefault(name, false)) {
                delete(name);
            }
        }
        pipeline.finish();
        progress.end(written);
        return refused;
    }

    @Override
    public void onReply(Reply reply) {
        if (reply.isError()) {
            fail(ExitCode.of(reply), reply.text());
        } else if (sent.remove().isLast) {
            progress.show(++written);
        }
    }

    @Override
    public void onFailure(KvException why) {
        fail(ExitCode.of(why), FailureMessage.text(why));
    }

    private void fail(int exitCode, String why) {
        Sent entry = sent.remove();
        String message = "cannot restore " + entry.name + ": " + why;
        progress.clearLine();
        if (exitCode != ExitCode.REJECTED) {
            throw new CommandException(exitCode, message);
        }
        options.printMessage(message);
        refused++;
        if (!entry.isFirst || !entry.isLast) {
            abandoned.put(entry.name, !entry.isFirst);
        }
    }
}
