package io.ringkv.redis.session;

import io.ringkv.protocol.message.Message;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespWriter;

import java.nio.charset.StandardCharsets;

/** Writes what a subscriber receives, in RESP. */
public final class MessageWriter {
    /** The channel on which a RESP2 connection receives the invalidations that another one redirects to it. */
    public static final String INVALIDATION_CHANNEL = "__redis__:invalidate";

    private MessageWriter() {}

    public static void write(Message message, RespWriter out) {
        switch (message.kind()) {
            case MONITORED -> out.simple(new String(message.payload(), StandardCharsets.UTF_8));
            case INVALIDATION -> writeInvalidation(message, out);
            case SHARD_PUBLISHED -> writePublished("smessage", message, out);
            case PUBLISHED, KEY_EVENT ->
                writePublished(message.pattern() == null ? "message" : "pmessage", message, out);
        }
    }

    private static void writePublished(String kind, Message message, RespWriter out) {
        byte[] pattern = message.pattern();
        out.push(pattern == null ? 3 : 4);
        out.bulk(kind);
        if (pattern != null) {
            out.bulk(pattern);
        }
        out.bulk(message.channel());
        out.bulk(message.payload());
    }

    private static void writeInvalidation(Message message, RespWriter out) {
        if (out.isResp3()) {
            out.push(2);
            out.bulk("invalidate");
        } else {
            out.array(3);
            out.bulk("message");
            out.bulk(INVALIDATION_CHANNEL);
        }
        if (message.invalidatesAllKeys()) {
            out.nil();
        } else {
            out.array(1);
            out.bulk(message.channel());
        }
    }

    /** A subscribed RESP2 client expects only arrays. */
    static void writePong(Args ping, RespWriter out) {
        out.array(2);
        out.bulk("pong");
        out.bulk(ping.count() > 1 ? ping.bytes(1) : new byte[0]);
    }
}
