package io.ringkv.protocol.codec;

import io.netty.buffer.ByteBuf;
import io.ringkv.protocol.Invocation;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.List;

/**
 * Encodes a request in the text protocol, inline where possible, as a person would type it. A key that cannot be
 * written inline goes into a block. A value also goes into a block unless it is short, plain ASCII, because a block is
 * cheaper to parse and has no special cases.
 */
public final class RequestEncoder {
    private static final int INLINE_VALUE_BYTES_MAX = 64;

    private RequestEncoder() {}

    public static void encode(Request request, ByteBuf out) {
        String tag = request.tag();
        if (tag != null) {
            out.writeByte('@');
            WordWriter.ascii(out, tag);
            out.writeByte(' ');
        }
        WordWriter.ascii(out, request.verb().name());
        if (request.verb() == Verb.PING && tag == null) {
            // A server replies in RESP to a bare PING at the start of a connection; the dashes
            // prevent that.
            WordWriter.ascii(out, " --");
        }
        options(request, out);
        Invocation command = request.invocation();
        if (command != null) {
            long length = RespArray.length(command.words());
            WordWriter.reserve(out, length, 1);
            WordWriter.ascii(out, " --length=");
            WordWriter.number(out, length);
            WordWriter.lineEnd(out);
            RespArray.write(command.words(), out);
            WordWriter.lineEnd(out);
        } else if (request.parsedValue() instanceof StreamedValue block
                && request.argumentCount() == 0) {
            WordWriter.ascii(out, " --length=");
            WordWriter.lengthAndBlock(out, block);
        } else if (request.parts().isEmpty()) {
            arguments(request, out);
        } else {
            WordWriter.reserve(out, request.valueBytes(), 2L * request.parts().size());
            WordWriter.lineEnd(out);
            request.parts().forEach(part -> encode(part, out));
        }
    }

    private static void options(Request request, ByteBuf out) {
        for (int i = 0; i < request.optionCount(); i++) {
            Option option = request.optionAt(i);
            WordWriter.ascii(out, " --");
            WordWriter.ascii(out, option.wireName());
            String value = request.option(option);
            if (value != null) {
                out.writeByte('=');
                WordWriter.value(out, value);
            }
        }
    }

    private static void arguments(Request request, ByteBuf out) {
        byte[] value = request.value();
        boolean keyInline = !request.hasKey() || WordWriter.isBare(request.key());
        boolean valueInline = value != null && keyInline && canInline(request, value);
        if (!keyInline) {
            length(out, " --key-length=", request.key());
        }
        if (value != null && !valueInline) {
            length(out, " --length=", value);
        }
        List<byte[]> arguments = request.arguments();
        for (int i = keyInline ? 0 : 1; i < arguments.size(); i++) {
            out.writeByte(' ');
            WordWriter.argument(out, arguments.get(i));
        }
        if (value != null && valueInline) {
            out.writeByte(' ').writeBytes(value);
        }
        WordWriter.lineEnd(out);
        if (!keyInline) {
            WordWriter.block(out, request.key());
        }
        if (value != null && !valueInline) {
            WordWriter.block(out, value);
        }
    }

    /**
     * True for short, plain ASCII that does not look like an option. A slash is excluded, so that the line cannot be
     * mistaken for an HTTP request line.
     */
    private static boolean canInline(Request request, byte[] value) {
        boolean inline = request.hasKey()
                && request.verb().shape().rest()
                && value.length > 0
                && value.length <= INLINE_VALUE_BYTES_MAX
                && value[0] != ' '
                && value[0] != '-';
        for (int i = 0; inline && i < value.length; i++) {
            inline = value[i] >= ' ' && value[i] < 0x7F && value[i] != '/';
        }
        return inline;
    }

    private static void length(ByteBuf out, String option, byte[] block) {
        WordWriter.ascii(out, option);
        WordWriter.number(out, block.length);
    }
}
