package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.transfer.content.RefusedKeys;
import io.ringkv.cli.command.transfer.content.RequestPipeline;
import io.ringkv.client.RingKvClient;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/** Writes the entries of a file to the cluster. */
final class EntryLoader implements RequestPipeline.ReplyHandler {
    /** A time in 1973. Any current timestamp in seconds is smaller, and would make its key expire at once. */
    private static final long UNTIL_MS_MIN = 100_000_000_000L;

    /** @param isResumable whether no collection is incomplete after this entry */
    private record Sent(RefusedKeys.Write write, boolean isResumable) {}

    private final RefusedKeys refused = new RefusedKeys();
    private final int database;
    private final Duration timeout;
    private final OpenCollections open = new OpenCollections();
    private final Deque<Sent> sent = new ArrayDeque<>();
    private final RingKvClient client;
    private final LoadProgress progress;
    private final RequestPipeline inFlight;

    EntryLoader(RingKvClient client, int database, Duration timeout, LoadProgress progress) {
        this.database = database;
        this.timeout = timeout;
        this.client = client;
        this.progress = progress;
        this.inFlight = new RequestPipeline(timeout, this);
    }

    void load(EntryReader reader, long skip) throws IOException {
        try {
            for (Request write = reader.next(); write != null; write = reader.next()) {
                CollectionPart part = reader.part();
                if (part != null) {
                    open.add(part);
                }
                if (progress.done() >= skip) {
                    send(write, part);
                } else {
                    skipEntry(skip);
                }
            }
            if (!open.isEmpty()) {
                throw new IOException("the file ends before the last part of " + open.first());
            }
        } catch (IOException malformed) {
            // Wait for the earlier entries, so that the error message can report how many were
            // written.
            inFlight.finish();
            throw malformed;
        }
        inFlight.finish();
        refused.deleteIncomplete(client, timeout);
    }

    private void skipEntry(long skip) {
        progress.entryDone(false, open.isEmpty());
        if (progress.done() == skip && !open.isEmpty()) {
            throw CommandException.usage(
                    "--skip " + skip + " ends within the collection " + open.first()
                            + ", which can only be written whole; nothing was written. Use --skip "
                            + progress.resumable());
        }
    }

    private void send(Request write, @Nullable CollectionPart part) throws IOException {
        long untilMs = part == null
                ? write.longOption(Option.UNTIL, Long.MAX_VALUE)
                : part.setsExpiry() ? part.expiryMs() : Long.MAX_VALUE;
        if (untilMs < UNTIL_MS_MIN) {
            throw new IOException(
                    EntryWriter.UNTIL + " is " + untilMs + ", which is "
                            + Instant.ofEpochMilli(untilMs)
                            + "; write milliseconds since 1970, not seconds, or leave it out for no expiry");
        }
        RefusedKeys.Write entry = part == null
                ? RefusedKeys.Write.of(database, write.key())
                : RefusedKeys.Write.of(database, part);
        if (refused.skips(entry, inFlight)) {
            inFlight.finish();
            progress.entryDone(false, open.isEmpty());
            return;
        }
        progress.sending(untilMs);
        sent.add(new Sent(entry, open.isEmpty()));
        inFlight.send(client, write);
    }

    @Override
    public void onReply(Reply reply) {
        if (reply.isError()) {
            onFailure(ExitCode.of(reply), reply.text());
            return;
        }
        Sent entry = sent.remove();
        refused.accepted(entry.write);
        progress.entryDone(entry.write.isLast(), entry.isResumable);
    }

    @Override
    public void onFailure(int exitCode, String why) {
        Sent entry = sent.remove();
        progress.refused(progress.done() + 1, exitCode, entry.write.name() + ": " + why);
        refused.refused(entry.write);
        progress.entryDone(false, entry.isResumable);
    }
}
