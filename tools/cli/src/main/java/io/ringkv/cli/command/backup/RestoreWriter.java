package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.TransferProgress;
import io.ringkv.cli.command.transfer.content.PartRequests;
import io.ringkv.cli.command.transfer.content.RefusedKeys;
import io.ringkv.cli.command.transfer.content.RefusedKeys.Write;
import io.ringkv.cli.command.transfer.content.RequestPipeline;
import io.ringkv.client.RingKvClient;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.keys.PartBuilder;
import io.ringkv.model.value.Extent;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.ValueType;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Writes the entries of a backup. A key that the cluster refuses is named and left out, so that it does not cost the others. An
 * error that is not about its key, such as a full or unavailable cluster, ends the restore.
 */
final class RestoreWriter implements BackupChain.Entries, RequestPipeline.ReplyHandler {

    private final CommonOptions options;
    private final RingKvClient client;
    private final RestoreScope scope;
    private final long nowMs = System.currentTimeMillis();
    private final TransferProgress progress;
    private final RequestPipeline pipeline;
    private final Deque<Write> sent = new ArrayDeque<>();

    private final RefusedKeys refusedKeys = new RefusedKeys();

    private long written;
    private long refused;

    RestoreWriter(CommonOptions options, RingKvClient client, RestoreScope scope) {
        this.options = options;
        this.client = client;
        this.scope = scope;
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
                && value.isSparse(PartBuilder.HOLE_BYTES_MIN)) {
            writeExtents(database, new PartBuilder(put.key(), ValueType.STRING, expiryMs), value);
        } else {
            send(Write.of(database, put.key()), put);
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
        Write write = Write.of(database, part);
        if (scope.hasKey(part.key()) && BackupChain.isLive(part.expiryMs(), nowMs)) {
            if (!refusedKeys.skips(write, pipeline)) {
                send(write, PartRequests.write(forced(part)));
            }
        } else if (scope.isEverything() && part.isFirst() && part.more()) {
            // An interrupted restore may have left the first parts, which have no expiry.
            send(write, Request.of(Verb.DELETE, part.key(), null));
        }
    }

    /** The commands of a stream delete placeholders, and only {@code FORCE} takes back the id that this records. */
    private static CollectionPart forced(CollectionPart part) {
        return part.type() != ValueType.STREAM || part.more() ? part : part.withForcedIds();
    }

    private void send(Write entry, Request request) {
        sent.add(entry);
        pipeline.send(client.database(entry.name().database()), request);
    }

    /** Waits for all writes, and removes what was written of refused keys. Returns the number of those keys. */
    long finish() {
        pipeline.finish();
        refusedKeys.deleteIncomplete(client, options.requestTimeout());
        progress.end(written);
        return refused;
    }

    @Override
    public void onReply(Reply reply) {
        if (reply.isError()) {
            onFailure(ExitCode.of(reply), reply.text());
        } else if (sent.remove().isLast()) {
            progress.show(++written);
        }
    }

    @Override
    public void onFailure(int exitCode, String why) {
        Write entry = sent.remove();
        String message = "cannot restore " + entry.name() + ": " + why;
        progress.clearLine();
        if (exitCode != ExitCode.REJECTED) {
            throw new CommandException(exitCode, message);
        }
        options.printMessage(message);
        refused++;
        refusedKeys.refused(entry);
    }
}
