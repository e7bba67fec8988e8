package io.ringkv.model.library;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.zip.CRC32C;

/** The stored form of libraries: Base64 of [version 1][libraries][checksum 4]. Each string follows its length. */
final class LibraryPayload {
    private static final int VERSION = 1;

    private LibraryPayload() {}

    static byte[] encode(Collection<Library> libraries) {
        ByteBuf out = Unpooled.buffer().writeByte(VERSION);
        for (Library library : libraries) {
            write(out, library.name());
            write(out, new String(library.source(), ISO_8859_1));
            out.writeInt(library.functions().size());
            for (Library.Function function : library.functions()) {
                write(out, function.name());
                write(out, String.join(",", function.flags()));
                String description = function.description();
                out.writeBoolean(description != null);
                if (description != null) {
                    write(out, description);
                }
            }
        }
        out.writeInt(checksum(out));
        return Base64.getEncoder().encode(ByteBufUtil.getBytes(out));
    }

    private static void write(ByteBuf out, String text) {
        if (out.readableBytes() + (long) text.length() > Libraries.BYTES_MAX) {
            throw new IllegalArgumentException(
                    "ERR all libraries together may have at most " + (Libraries.BYTES_MAX >> 10)
                            + " KiB; nothing was changed. Shorten or delete one");
        }
        out.writeInt(text.length()).writeCharSequence(text, ISO_8859_1);
    }

    static List<Library> decode(byte[] payload) {
        try {
            if (payload.length > 2 * Libraries.BYTES_MAX) {
                throw new IllegalArgumentException("too long");
            }
            ByteBuf all = Unpooled.wrappedBuffer(Base64.getDecoder().decode(payload));
            ByteBuf in = all.readSlice(all.readableBytes() - Integer.BYTES);
            if (checksum(in) != all.readInt() || in.readByte() != VERSION) {
                throw new IllegalArgumentException("another checksum or version");
            }
            List<Library> libraries = new ArrayList<>();
            while (in.isReadable()) {
                libraries.add(new Library(read(in), read(in).getBytes(ISO_8859_1), functions(in)));
            }
            return libraries;
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("ERR DUMP payload version or checksum are wrong", e);
        }
    }

    private static List<Library.Function> functions(ByteBuf in) {
        List<Library.Function> functions = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            String name = read(in);
            String flags = read(in);
            if (!flags.matches("[a-z,-]*")) {
                throw new IllegalArgumentException("malformed flags");
            }
            functions.add(new Library.Function(
                    name,
                    in.readBoolean() ? read(in) : null,
                    flags.isEmpty() ? List.of() : List.of(flags.split(",", -1))));
        }
        return functions;
    }

    private static String read(ByteBuf in) {
        return in.readSlice(in.readInt()).toString(ISO_8859_1);
    }

    private static int checksum(ByteBuf bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.nioBuffer());
        return (int) checksum.getValue();
    }
}
