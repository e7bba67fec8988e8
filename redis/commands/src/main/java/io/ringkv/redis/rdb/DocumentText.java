package io.ringkv.redis.rdb;

import com.fasterxml.jackson.core.io.NumberOutput;

import io.ringkv.redis.json.ForeignDocument;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** The JSON text for a document in a binary encoding. It is not yet validated, nor in the form that is stored. */
final class DocumentText {
    private final ByteArrayOutputStream text = new ByteArrayOutputStream();
    private final int bytesMax;
    private int depth;
    private boolean needsComma;

    DocumentText(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    void open(char bracket) throws UnsupportedValueException {
        if (++depth > ForeignDocument.DEPTH_MAX) {
            throw new UnsupportedValueException(ForeignDocument.TOO_DEEP);
        }
        beginValue();
        text.write(bracket);
        needsComma = false;
    }

    void close(char bracket) {
        depth--;
        text.write(bracket);
        needsComma = true;
    }

    void name(byte[] name) throws UnsupportedValueException {
        string(name);
        text.write(':');
        needsComma = false;
    }

    void string(byte[] string) throws UnsupportedValueException {
        beginValue();
        text.write('"');
        for (byte character : string) {
            if (character == '"' || character == '\\') {
                text.write('\\');
                text.write(character);
            } else if (character >= 0 && character < ' ') {
                escapeControl(character);
            } else {
                text.write(character);
            }
        }
        text.write('"');
    }

    private void escapeControl(byte character) throws UnsupportedValueException {
        int index = "\b\t\n\f\r".indexOf(character);
        append(
                index < 0
                        ? "\\u00" + HexFormat.of().toHexDigits(character)
                        : "\\" + "btnfr".charAt(index));
        requireWithinLimit();
    }

    /** As in Redis, a number that JSON cannot express becomes null. */
    void number(double number) throws UnsupportedValueException {
        literal(Double.isFinite(number) ? NumberOutput.toString(number, true) : "null");
    }

    void literal(String literal) throws UnsupportedValueException {
        beginValue();
        append(literal);
    }

    private void beginValue() throws UnsupportedValueException {
        requireWithinLimit();
        if (needsComma) {
            text.write(',');
        }
        needsComma = true;
    }

    private void append(String ascii) {
        text.writeBytes(ascii.getBytes(StandardCharsets.US_ASCII));
    }

    private void requireWithinLimit() throws UnsupportedValueException {
        if (text.size() > bytesMax) {
            throw UnsupportedValueException.tooLong(bytesMax);
        }
    }

    byte[] finish() throws UnsupportedValueException {
        requireWithinLimit();
        return text.toByteArray();
    }
}
