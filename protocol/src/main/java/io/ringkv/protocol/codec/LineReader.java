package io.ringkv.protocol.codec;

import io.ringkv.protocol.Fields;
import io.ringkv.protocol.Line;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Parses the common part of status lines, items and pushes. A word is a field if it starts with a name and a '=' before
 * any quote. {@code len} gives the length of the block, and so does the number after VALUE. A lone ':' starts the text.
 * Reused from line to line.
 */
final class LineReader {
    private static final int NO_BLOCK = -1;

    private final Words words = new Words();
    private final List<String> plainWords = new ArrayList<>();
    private String[] pairs = new String[8];
    private int pairsLength;
    private String text = "";
    private long blockLength;
    private boolean status;

    /** Parses the given range of a line. Only a status line has the short form {@code VALUE length}. */
    void read(byte[] bytes, int from, int to, boolean isStatus) throws ProtocolException {
        words.start(bytes, from, to);
        status = isStatus;
        plainWords.clear();
        pairsLength = 0;
        text = "";
        blockLength = NO_BLOCK;
        while (words.more()) {
            if (isTextSeparator()) {
                int start = Math.min(words.at() + 2, to);
                text = new String(bytes, start, to - start, StandardCharsets.UTF_8);
                return;
            }
            readWord();
        }
    }

    /** Returns the number of words, where a field counts as two. */
    int wordCount() {
        return plainWords.size() + pairsLength;
    }

    boolean hasBlock() {
        return blockLength != NO_BLOCK;
    }

    long blockLength() {
        return blockLength;
    }

    /** Returns the line, with its block if it has one. */
    Line line(byte @Nullable [] block) {
        Fields fields = Fields.taking(Arrays.copyOf(pairs, pairsLength));
        return new Line(plainWords, fields, text, block == null ? null : new Line.Block(block));
    }

    private boolean isTextSeparator() {
        int next = words.at() + 1;
        return words.startsWith(':') && (next == words.end() || words.bytes()[next] == ' ');
    }

    private void readWord() throws ProtocolException {
        int equals = endOfName();
        if (equals > words.at()) {
            String name = new String(
                    words.bytes(), words.at(), equals - words.at(), StandardCharsets.ISO_8859_1);
            words.moveTo(equals + 1);
            readField(name);
            return;
        }
        String word = next();
        if (status
                && plainWords.size() == 1
                && plainWords.get(0).equals("VALUE")
                && !words.wasQuoted()) {
            setBlockLength(word);
        } else {
            plainWords.add(word);
        }
    }

    /** Returns the index of a field's '=', or -1 if this word is not a field. */
    private int endOfName() {
        byte[] bytes = words.bytes();
        for (int i = words.at(); i < words.end(); i++) {
            byte b = bytes[i];
            if (b == '=') {
                return i;
            }
            boolean letter = b >= 'a' && b <= 'z' || b >= 'A' && b <= 'Z';
            boolean other = b >= '0' && b <= '9' || b == '.' || b == '_' || b == '-';
            if (!letter && (i == words.at() || !other)) {
                return -1;
            }
        }
        return -1;
    }

    private void readField(String name) throws ProtocolException {
        String value = next();
        if (name.equals(Fields.LENGTH)) {
            setBlockLength(value);
            return;
        }
        for (int i = 0; i < pairsLength; i += 2) {
            if (pairs[i].equals(name)) {
                throw new ProtocolException(
                        "the field " + name + " is given twice on one line of a reply");
            }
        }
        if (pairsLength == pairs.length) {
            pairs = Arrays.copyOf(pairs, 2 * pairsLength);
        }
        pairs[pairsLength++] = name;
        pairs[pairsLength++] = value;
    }

    /** Uses the last word read as the length of the block. */
    private void setBlockLength(String length) throws ProtocolException {
        long bytes = words.wasQuoted()
                ? -1
                : BlockLengths.parse(words.bytes(), words.wordFrom(), words.wordTo());
        if (bytes < 0 || hasBlock()) {
            throw new ProtocolException("a reply announces a block of '" + PrintableText.of(length)
                    + "' bytes" + (hasBlock() ? ", its second" : ""));
        }
        blockLength = bytes;
    }

    private String next() throws ProtocolException {
        if (!words.next()) {
            throw new ProtocolException(
                    "a reply has a quoted word that is not closed, or an unknown escape");
        }
        return words.text();
    }
}
