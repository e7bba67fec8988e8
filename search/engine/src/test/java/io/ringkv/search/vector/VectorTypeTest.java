package io.ringkv.search.vector;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.HexFormat;

class VectorTypeTest {
    private static float[] decode(VectorType type, String hex) {
        return type.decode(HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    @Test
    void elements_are_little_endian() {
        assertThat(decode(VectorType.FLOAT32, "0000803f 000020c0")).containsExactly(1, -2.5f);
        assertThat(decode(VectorType.FLOAT64, "000000000000f03f 00000000000004c0"))
                .containsExactly(1, -2.5f);
        assertThat(decode(VectorType.BFLOAT16, "803f 20c0")).containsExactly(1, -2.5f);
        assertThat(decode(VectorType.FLOAT16, "003c 00c1")).containsExactly(1, -2.5f);
    }

    @Test
    void half_precision_has_its_extremes() {
        assertThat(decode(VectorType.FLOAT16, "0100 0004 ff7b 00fc 017c"))
                .containsExactly(0x1p-24f, 0x1p-14f, 65_504, Float.NEGATIVE_INFINITY, Float.NaN);
    }

    @Test
    void bytes_are_signed_or_unsigned() {
        assertThat(decode(VectorType.INT8, "7f ff")).containsExactly(127, -1);
        assertThat(decode(VectorType.UINT8, "7f ff")).containsExactly(127, 255);
    }
}
