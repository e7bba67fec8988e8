package io.ringkv.protocol.codec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.ringkv.protocol.Fields;
import io.ringkv.protocol.Line;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Writes the common part of status lines, items and pushes: words, fields, the block's length, text, block. */
final class LineWriter {
    private LineWriter() {}

    /** @param isStatus whether the line is a status line; only those have the short form {@code VALUE length} */
    static void write(Line line, ByteBuf out, boolean isStatus) {
        List<String> words = line.words();
        Line.Block block = line.block();
        boolean isValue =
                isStatus && block != null && words.size() == 1 && words.get(0).equals("VALUE");
        for (int i = 0; i < words.size(); i++) {
            separate(out, i);
            word(out, words.get(i));
        }
        if (block != null && isValue) {
            out.writeByte(' ');
            WordWriter.number(out, block.bytes().length);
        }
        fields(line.fields(), out, words.size());
        if (block != null && !isValue) {
            separate(out, words.size() + line.fields().size());
            WordWriter.ascii(out, "len=");
            WordWriter.number(out, block.bytes().length);
        }
        if (!line.text().isEmpty()) {
            WordWriter.ascii(out, " : ");
            ByteBufUtil.writeUtf8(out, line.text());
        }
        WordWriter.lineEnd(out);
        if (block != null) {
            WordWriter.block(out, block.bytes());
        }
    }

    private static void fields(Fields fields, ByteBuf out, int wordsBefore) {
        for (int i = 0; i < fields.size(); i++) {
            separate(out, wordsBefore + i);
            WordWriter.ascii(out, fields.name(i));
            out.writeByte('=');
            Version version = fields.version(i);
            if (version == null) {
                WordWriter.value(out, fields.value(i));
            } else {
                WordWriter.number(out, version.term());
                out.writeByte('.');
                WordWriter.number(out, version.sequence());
            }
        }
    }

    private static void separate(ByteBuf out, int wordsBefore) {
        if (wordsBefore > 0) {
            out.writeByte(' ');
        }
    }

    /** Quotes a word that could be read as a field, as a tag, or as the start of a text. */
    private static void word(ByteBuf out, String word) {
        if (Reply.isWord(word)) {
            WordWriter.ascii(out, word);
            return;
        }
        byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
        if (word.indexOf('=') < 0
                && !word.equals(":")
                && !word.startsWith("@")
                && WordWriter.isBare(bytes)) {
            out.writeBytes(bytes);
        } else {
            WordWriter.quoted(out, bytes);
        }
    }
}
