package io.ringkv.node.core.request.codec;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.RequestDecoder;
import io.ringkv.protocol.codec.RequestEncoder;
import io.ringkv.redis.RequestParser;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.InvalidRequestException;

import org.jspecify.annotations.Nullable;

/** Builds requests from lines of the text protocol, as a node does for those of a client. */
public final class ParsedLines {
    private ParsedLines() {}

    public static Request text(String lines) {
        return decode(Unpooled.copiedBuffer(lines + "\n", UTF_8));
    }

    /** Returns the request as its receiver gets it from a socket. */
    public static Request afterTransit(Request sent) {
        ByteBuf wire = Unpooled.buffer();
        RequestEncoder.encode(sent, wire);
        return decode(wire);
    }

    private static Request decode(ByteBuf wire) {
        Inbound found = new RequestDecoder(Limits.DEFAULT).next(wire);
        assertThat(found).isInstanceOf(Request.class);
        assertThat(wire.isReadable()).isFalse();
        return (Request) found;
    }

    public static DataRequest typed(String lines) {
        return typed(text(lines));
    }

    /** Returns the request for a chunk of the reply to a command, as a session builds it. */
    public static DataRequest chunk(String call, @Nullable String cursor) {
        DataRequest request = typed(call);
        return request.with(
                new CommandAction(((CommandAction) request.action()).args(), false, cursor));
    }

    public static DataRequest typed(Request text) {
        try {
            return new RequestParser(Limits.DEFAULT).parse(text, null);
        } catch (InvalidRequestException e) {
            throw new AssertionError(e);
        }
    }
}
