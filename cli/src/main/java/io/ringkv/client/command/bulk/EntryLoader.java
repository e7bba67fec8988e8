package io.ringkv.client.command.bulk;

import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.command.invocation.ExitCode;
import io.ringkv.client.command.invocation.FailureMessage;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/** Writes the entries of a file to the cluster. */
final class EntryLoader implements RequestPipeline.ReplyHandler {
    /** A time in 1973. Any current timestamp in seconds is smaller, and would make its key expire at once. */
    private static final long UNTIL_MS_MIN = 100_000_000_000L;

    private final RingKvClient client;
    private final LoadProgress progress;
    private final RequestPipeline inFlight;

    EntryLoader(RingKvClient client, Duration timeout, LoadProgress progress) {
        this.client = client;
        this.progress = progress;
        this.inFlight = new RequestPipeline(timeout, this);
    }

    void load(EntryReader reader, long skip) throws IOException {
        try {
            for (Request put = reader.next(); put != null; put = reader.next()) {
                if (progress.done() < skip) {
                    progress.done(progress.done() + 1);
                } else {
                    send(put);
                }
            }
        } catch (IOException malformed) {
            // Wait for the earlier entries, so that the error message can report how many were
            // written.
            inFlight.finish();
            throw malformed;
        }
        inFlight.finish();
    }

    private void send(Request put) throws IOException {
        long untilMs = put.longOption(Option.UNTIL, UNTIL_MS_MIN);
        if (untilMs < UNTIL_MS_MIN) {
            throw new IOException(
                    EntryWriter.UNTIL + " is " + untilMs + ", which is "
                            + Instant.ofEpochMilli(untilMs)
                            + "; write milliseconds since 1970, not seconds, or leave it out for no expiry");
        }
        progress.sending(put);
        inFlight.send(client, put);
    }

    @Override
    public void onReply(Reply reply) {
        long number = progress.done() + 1;
        if (reply.isError()) {
            throw progress.failure(number, ExitCode.of(reply), reply.text());
        }
        progress.done(number);
    }

    @Override
    public void onFailure(KvException why) {
        throw progress.failure(progress.done() + 1, ExitCode.of(why), FailureMessage.text(why));
    }
}
