package io.ringkv.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.redis.wire.RespWriter;

import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Renders a reply on one line, with arrays in brackets and maps in braces. Fails unless it is exactly one value. */
public final class Replies {
    private Replies() {}

    public static String text(boolean isResp3, Consumer<RespWriter> reply) {
        ByteBuf buffer = Unpooled.buffer();
        reply.accept(new RespWriter().to(buffer, isResp3));
        String text = next(buffer);
        assertThat(buffer.readableBytes()).isZero();
        return text;
    }

    private static String next(ByteBuf in) {
        char type = (char) in.readByte();
        String line = line(in, in.bytesBefore((byte) '\r'));
        if (type == '_' || (type == '$' && line.equals("-1"))) {
            return "nil";
        }
        return switch (type) {
            case '$' -> line(in, Integer.parseInt(line));
            case '*' ->
                elements(Integer.parseInt(line), () -> next(in), new StringJoiner(" ", "[", "]"));
            case '%' ->
                elements(
                        Integer.parseInt(line),
                        () -> next(in) + "=" + next(in),
                        new StringJoiner(" ", "{", "}"));
            default -> line;
        };
    }

    private static String line(ByteBuf in, int length) {
        String text = in.readCharSequence(length, StandardCharsets.UTF_8).toString();
        in.skipBytes(2);
        return text;
    }

    private static String elements(int count, Supplier<String> element, StringJoiner text) {
        for (int i = 0; i < count; i++) {
            text.add(element.get());
        }
        return text.toString();
    }
}
