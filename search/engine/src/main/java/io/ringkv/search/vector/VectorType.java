package io.ringkv.search.vector;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** How clients encode the elements of a vector. An index converts all of them to 32-bit floats. */
public enum VectorType {
    FLOAT32(4),
    FLOAT64(8),
    FLOAT16(2),
    BFLOAT16(2),
    INT8(1),
    UINT8(1);

    private final int elementBytes;

    VectorType(int elementBytes) {
        this.elementBytes = elementBytes;
    }

    public int elementBytes() {
        return elementBytes;
    }

    /** Decodes little-endian elements. */
    public float[] decode(byte[] blob) {
        ByteBuffer in = ByteBuffer.wrap(blob).order(ByteOrder.LITTLE_ENDIAN);
        float[] vector = new float[blob.length / elementBytes];
        for (int i = 0; i < vector.length; i++) {
            vector[i] = switch (this) {
                case FLOAT32 -> in.getFloat();
                case FLOAT64 -> (float) in.getDouble();
                case FLOAT16 -> fromHalfPrecision(in.getShort());
                case BFLOAT16 -> Float.intBitsToFloat(in.getShort() << Short.SIZE);
                case INT8 -> in.get();
                case UINT8 -> Byte.toUnsignedInt(in.get());
            };
        }
        return vector;
    }

    /** IEEE 754 binary16: a sign, five bits of exponent and ten of fraction. */
    private static float fromHalfPrecision(short bits) {
        int exponent = bits >> 10 & 0x1f;
        int fraction = bits & 0x3ff;
        float magnitude = switch (exponent) {
            case 0 -> Math.scalb((float) fraction, -24);
            case 0x1f -> fraction == 0 ? Float.POSITIVE_INFINITY : Float.NaN;
            default -> Math.scalb((float) (0x400 + fraction), exponent - 25);
        };
        return bits < 0 ? -magnitude : magnitude;
    }
}
