package io.ringkv.redis.rdb;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/** Converts the CBOR (RFC 8949) that RedisJSON saves. It has only definite lengths, and tags only for {@link TypedArray}s. */
final class Cbor {
    private static final int UNSIGNED = 0;
    private static final int NEGATIVE = 1;
    private static final int BYTES = 2;
    private static final int TEXT = 3;
    private static final int ARRAY = 4;
    private static final int MAP = 5;
    private static final int TAG = 6;

    private static final int FALSE = 0xF4;
    private static final int TRUE = 0xF5;
    private static final int NULL = 0xF6;
    private static final int FLOAT_16 = 0xF9;
    private static final int FLOAT_32 = 0xFA;
    private static final int FLOAT_64 = 0xFB;

    /** A smaller argument is in the first byte. This one and the next three announce 1, 2, 4 and 8 bytes. */
    private static final int ONE_BYTE_FOLLOWS = 24;

    private static final int TYPE_SHIFT = 5;

    private final ByteBuffer in;
    private final DocumentText out;

    private Cbor(byte[] cbor, DocumentText out) {
        this.in = ByteBuffer.wrap(cbor);
        this.out = out;
    }

    static void toJson(byte[] cbor, DocumentText out) throws UnsupportedValueException {
        Cbor reader = new Cbor(cbor, out);
        try {
            reader.value();
        } catch (BufferUnderflowException e) {
            throw unknown();
        }
        require(!reader.in.hasRemaining());
    }

    private void value() throws UnsupportedValueException {
        int first = Byte.toUnsignedInt(in.get());
        long argument = argument(first);
        switch (first >>> TYPE_SHIFT) {
            case UNSIGNED -> out.literal(Long.toUnsignedString(argument));
            case NEGATIVE -> {
                require(argument >= 0);
                out.literal(Long.toString(-1 - argument));
            }
            case TEXT -> out.string(bytes(argument));
            case ARRAY -> array(argument);
            case MAP -> map(argument);
            case TAG -> {
                TypedArray type = TypedArray.ofTag(argument);
                if (type == null || !type.write(string(BYTES), out)) {
                    throw unknown();
                }
            }
            default -> scalar(first, argument);
        }
    }

    private void scalar(int first, long bits) throws UnsupportedValueException {
        switch (first) {
            case FALSE -> out.literal("false");
            case TRUE -> out.literal("true");
            case NULL -> out.literal("null");
            // A narrow type is used only where it has the exact value of the double.
            case FLOAT_16 -> out.number(TypedArray.float16((int) bits));
            case FLOAT_32 -> out.number(Float.intBitsToFloat((int) bits));
            case FLOAT_64 -> out.number(Double.longBitsToDouble(bits));
            default -> throw unknown();
        }
    }

    private void array(long count) throws UnsupportedValueException {
        out.open('[');
        for (int left = length(count); left > 0; left--) {
            value();
        }
        out.close(']');
    }

    private void map(long count) throws UnsupportedValueException {
        out.open('{');
        for (int left = length(count); left > 0; left--) {
            out.name(string(TEXT));
            value();
        }
        out.close('}');
    }

    private byte[] string(int type) throws UnsupportedValueException {
        int first = Byte.toUnsignedInt(in.get());
        require(first >>> TYPE_SHIFT == type);
        return bytes(argument(first));
    }

    private byte[] bytes(long count) throws UnsupportedValueException {
        byte[] bytes = new byte[length(count)];
        in.get(bytes);
        return bytes;
    }

    private int length(long count) throws UnsupportedValueException {
        require(count >= 0 && count <= in.remaining());
        return (int) count;
    }

    private long argument(int first) throws UnsupportedValueException {
        int low = first & (1 << TYPE_SHIFT) - 1;
        return switch (low) {
            case ONE_BYTE_FOLLOWS -> Byte.toUnsignedLong(in.get());
            case ONE_BYTE_FOLLOWS + 1 -> Short.toUnsignedLong(in.getShort());
            case ONE_BYTE_FOLLOWS + 2 -> Integer.toUnsignedLong(in.getInt());
            case ONE_BYTE_FOLLOWS + 3 -> in.getLong();
            default -> {
                require(low < ONE_BYTE_FOLLOWS);
                yield low;
            }
        };
    }

    private static void require(boolean isKnown) throws UnsupportedValueException {
        if (!isKnown) {
            throw unknown();
        }
    }

    private static UnsupportedValueException unknown() {
        return new UnsupportedValueException("a JSON document with damaged or unknown CBOR");
    }
}
