package io.ringkv.redis.session;

import io.netty.buffer.ByteBuf;
import io.ringkv.model.record.PageKeys;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.request.VerbAction;

import org.jspecify.annotations.Nullable;

import java.util.function.Function;

/** Joins the consecutive verbs of a connection of the text protocol into runs, and writes their replies. */
public final class VerbRuns {
    private final ClientState client;
    private final Runs runs;
    private final Function<ByteBuf, @Nullable Inbound> reader;

    /** What has been read, but did not fit into the last run. */
    private @Nullable Inbound following;

    /** @param reader returns the next request once it has been authorized, or its refusal */
    public VerbRuns(ClientState client, Function<ByteBuf, @Nullable Inbound> reader) {
        this.client = client;
        this.runs = new Runs(client);
        this.reader = reader;
    }

    /** Returns what the reader returns, or a run that starts with that. */
    public @Nullable Inbound next(ByteBuf in) {
        Inbound found = following == null ? reader.apply(in) : following;
        following = null;
        return found instanceof DataRequest first
                        && in.isReadable()
                        && isPlain(first)
                        && runs.areEnabled()
                        && client.runCommandsMax() > 1
                ? runFrom(first, in)
                : found;
    }

    private DataRequest runFrom(DataRequest first, ByteBuf in) {
        for (boolean hasRoom = runs.add(first.action()); hasRoom; ) {
            Inbound found = reader.apply(in);
            if (found instanceof DataRequest next && isPlain(next) && !rewrites(next)) {
                hasRoom = runs.add(next.action());
            } else {
                following = found;
                hasRoom = false;
            }
        }
        DataRequest run = runs.close();
        return run.isRun() ? run : first.withOrder(true);
    }

    /** A run has no tags, and none of the options that decide how a request is routed or retried. */
    private boolean isPlain(DataRequest request) {
        return request.action() instanceof VerbAction verb
                && verb.isSingleRow()
                && verb.verb() != Verb.WATCH
                && verb.bytes() < Session.LARGE_BYTES
                && !PageKeys.isReserved(verb.key())
                && request.tag() == null
                && request.origin().isDefault()
                && request.route().equals(Route.in(client.database()));
    }

    /** A run writes one row for each key, whereas the reply to each verb names a version of its own. */
    private boolean rewrites(DataRequest request) {
        return request.writes() && runs.writes(request.action().key());
    }

    public void write(RunAction run, Reply reply, ByteBuf out) {
        byte[] output = reply.block();
        if (output != null) {
            client.recordAcks(reply);
            out.writeBytes(output);
            return;
        }
        runs.wasSplit(run);
        for (int i = 0; i < run.parts().size(); i++) {
            Reply own = run.replyTo(i, reply);
            client.recordAcks(own);
            ReplyEncoder.encode(own, out);
        }
    }

    /** Whether a request has been read that {@link #next} has not returned yet. */
    public boolean holdsRequest() {
        return following != null;
    }

    public long heldBytes() {
        return following == null ? 0 : following.valueBytes();
    }
}
