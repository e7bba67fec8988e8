package io.ringkv.redis.rdb;

import java.io.IOException;

/** Reads a JSON document in any encoding of RedisJSON. valkey-json uses that of version 3. */
final class DocumentReader {
    /** One string with the text. */
    static final int TEXT = 3;

    /** RedisJSON 1 saved each node by itself. */
    private static final int TREE = 0;

    private static final int TEXT_WITH_INDEX = 2;

    /** Since Redis 8.8. */
    private static final int CBOR = 4;

    /** A number of two characters, with its comma, may take eight bytes. */
    private static final int CBOR_RATIO_MAX = 4;

    private static final int NODE_NULL = 0x01;
    private static final int NODE_STRING = 0x02;
    private static final int NODE_NUMBER = 0x04;
    private static final int NODE_INTEGER = 0x08;
    private static final int NODE_BOOLEAN = 0x10;
    private static final int NODE_OBJECT = 0x20;
    private static final int NODE_ARRAY = 0x40;
    private static final int NODE_MEMBER = 0x80;
    private static final String PART = "a JSON document";

    private final ModuleData data;
    private final int bytesMax;

    DocumentReader(ModuleData data, int bytesMax) {
        this.data = data;
        this.bytesMax = bytesMax;
    }

    /** Returns the text, which is not validated. */
    byte[] read() throws IOException, UnsupportedValueException {
        DocumentText text = new DocumentText(bytesMax);
        switch (data.version()) {
            case TEXT -> {
                return string(bytesMax);
            }
            case TEXT_WITH_INDEX -> {
                byte[] whole = string(bytesMax);
                skipSearchIndex();
                return whole;
            }
            case TREE -> node(text);
            case CBOR -> Cbor.toJson(string(CBOR_RATIO_MAX * bytesMax), text);
            default ->
                throw new UnsupportedValueException(
                        "a JSON document in the unknown encoding " + data.version());
        }
        return text.finish();
    }

    private void skipSearchIndex() throws IOException {
        if (data.integer() != 0) {
            data.atString().skipString();
            data.atString().skipString();
        }
    }

    private byte[] string(int lengthMax) throws IOException, UnsupportedValueException {
        byte[] string = data.atString().string(lengthMax);
        if (string == null) {
            throw UnsupportedValueException.tooLong(bytesMax);
        }
        return string;
    }

    private void node(DocumentText text) throws IOException, UnsupportedValueException {
        switch ((int) data.integer()) {
            case NODE_NULL -> text.literal("null");
            case NODE_STRING -> text.string(string(bytesMax));
            case NODE_NUMBER -> text.number(data.floatingPoint());
            case NODE_INTEGER -> text.literal(Long.toString(data.integer()));
            case NODE_BOOLEAN -> {
                byte[] digit = string(bytesMax);
                text.literal(Boolean.toString(digit.length > 0 && digit[0] == '1'));
            }
            case NODE_OBJECT -> object(text);
            case NODE_ARRAY -> array(text);
            default -> throw new RdbException(PART + " is damaged");
        }
    }

    private void object(DocumentText text) throws IOException, UnsupportedValueException {
        text.open('{');
        for (long left = data.integer(); left > 0; left--) {
            RdbException.require(data.integer() == NODE_MEMBER, PART);
            text.name(string(bytesMax));
            node(text);
        }
        text.close('}');
    }

    private void array(DocumentText text) throws IOException, UnsupportedValueException {
        text.open('[');
        for (long left = data.integer(); left > 0; left--) {
            node(text);
        }
        text.close(']');
    }
}
