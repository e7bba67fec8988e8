package io.ringkv.redis.rdb;

import com.fasterxml.jackson.core.io.NumberOutput;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.IntToDoubleFunction;

/**
 * The little-endian arrays of numbers in CBOR (RFC 8746). A narrow floating-point number becomes the digits that Redis prints
 * for it, so that an element which was set to 0.1 is still 0.1.
 */
enum TypedArray {
    UNSIGNED_8(64, 1),
    UNSIGNED_16(69, 2),
    UNSIGNED_32(70, 4),
    UNSIGNED_64(71, 8),
    SIGNED_8(72, 1),
    SIGNED_16(77, 2),
    SIGNED_32(78, 4),
    SIGNED_64(79, 8),
    FLOAT_16(84, 2),
    FLOAT_32(85, 4),
    FLOAT_64(86, 8),

    /** The upper half of a float. RedisJSON has its own tag for it. */
    BFLOAT_16(0x10000, 2);

    private static final int SIGN_16 = 0x8000;
    private static final int DIGITS_16_MAX = 5;

    private final int tag;
    private final int width;

    TypedArray(int tag, int width) {
        this.tag = tag;
        this.width = width;
    }

    static @Nullable TypedArray ofTag(long tag) {
        for (TypedArray type : values()) {
            if (type.tag == tag) {
                return type;
            }
        }
        return null;
    }

    /** Returns false if the bytes end within an element. */
    boolean write(byte[] bytes, DocumentText out) throws UnsupportedValueException {
        ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        out.open('[');
        while (in.remaining() >= width) {
            writeElement(in, out);
        }
        out.close(']');
        return !in.hasRemaining();
    }

    private void writeElement(ByteBuffer in, DocumentText out) throws UnsupportedValueException {
        switch (this) {
            case UNSIGNED_8 -> out.literal(Integer.toString(Byte.toUnsignedInt(in.get())));
            case UNSIGNED_16 -> out.literal(Integer.toString(Short.toUnsignedInt(in.getShort())));
            case UNSIGNED_32 -> out.literal(Integer.toUnsignedString(in.getInt()));
            case UNSIGNED_64 -> out.literal(Long.toUnsignedString(in.getLong()));
            case SIGNED_8 -> out.literal(Byte.toString(in.get()));
            case SIGNED_16 -> out.literal(Short.toString(in.getShort()));
            case SIGNED_32 -> out.literal(Integer.toString(in.getInt()));
            case SIGNED_64 -> out.literal(Long.toString(in.getLong()));
            case FLOAT_16 -> out.number(shortest(in.getShort(), TypedArray::float16));
            case BFLOAT_16 -> out.number(shortest(in.getShort(), TypedArray::bfloat16));
            case FLOAT_32 ->
                out.number(Double.parseDouble(NumberOutput.toString(in.getFloat(), true)));
            case FLOAT_64 -> out.number(in.getDouble());
        }
    }

    static double float16(int bits) {
        int exponent = bits >> 10 & 0x1F;
        int fraction = bits & 0x3FF;
        double magnitude = switch (exponent) {
            case 0 -> Math.scalb((double) fraction, -24);
            case 0x1F -> Double.POSITIVE_INFINITY;
            default -> Math.scalb((double) (0x400 | fraction), exponent - 25);
        };
        return (bits & SIGN_16) == 0 ? magnitude : -magnitude;
    }

    private static double bfloat16(int bits) {
        return Float.intBitsToFloat(bits << Short.SIZE);
    }

    /** Returns the decimal with the fewest digits that rounds to this number. A whole number keeps all its digits. */
    private static double shortest(short bits, IntToDoubleFunction type) {
        double signed = type.applyAsDouble(bits);
        if (!Double.isFinite(signed) || signed == Math.rint(signed)) {
            return signed;
        }
        int magnitude = bits & SIGN_16 - 1;
        double exact = Math.abs(signed);
        double low = (type.applyAsDouble(magnitude - 1) + exact) / 2;
        double high = (type.applyAsDouble(magnitude + 1) + exact) / 2;
        for (int digits = 1; digits <= DIGITS_16_MAX; digits++) {
            double rounded = new BigDecimal(exact)
                    .round(new MathContext(digits, RoundingMode.HALF_UP))
                    .doubleValue();
            if (rounded > low && rounded < high) {
                return Math.copySign(rounded, signed);
            }
        }
        return signed;
    }
}
