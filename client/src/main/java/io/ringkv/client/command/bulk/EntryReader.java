package io.ringkv.client.command.bulk;

import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;

/** Reads the requests that load a file. */
public interface EntryReader {
    /** Returns the next request, or a refusal in its place; null after the last one. */
    @Nullable
    Inbound next() throws IOException;

    /** Takes the replies in the order of the requests. Returns the problem that a reply reports; null if there is none. */
    default @Nullable String problem(Reply reply) {
        return reply.isError() ? reply.text() : null;
    }

    static EntryReader of(FileFormat format, InputStream in) throws IOException {
        return switch (format) {
            case jsonl -> new JsonEntries(in);
            case csv -> new CsvEntries(in);
            case lines -> new LineEntries(in);
            case resp -> new RedisCommands(in);
        };
    }

    /** @param untilMs when the key expires; empty for never */
    static Request put(byte[] key, byte[] value, String untilMs) throws IOException {
        Request.Builder put = Request.builder(Verb.PUT).argument(key).value(value);
        if (untilMs.isEmpty()) {
            return put.build();
        }
        if (!Option.UNTIL.kind().accepts(untilMs)) {
            throw new IOException(
                    EntryWriter.UNTIL + " is " + untilMs + ", not milliseconds since 1970");
        }
        return put.option(Option.UNTIL, untilMs).build();
    }
}
