package io.ringkv.cli.command.transfer.content;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.keys.PartBuilder;
import io.ringkv.model.record.Row;
import io.ringkv.model.value.Extent;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.record.ValueType;

import org.junit.jupiter.api.Test;

/** A restore is verified against a cluster that may divide a string differently. */
class StringDigestTest {
    private static final byte[] KEY = {'k'};

    private static String ofParts(int length, Extent... extents) {
        PartBuilder parts = new PartBuilder(KEY, ValueType.STRING, Row.NEVER);
        ContentDigest digest = new ContentDigest();
        parts.add(Extent.lastZero(length).toCommand());
        for (Extent extent : extents) {
            digest.add(parts.build(true));
            parts.add(extent.toCommand());
        }
        digest.add(parts.build(false));
        return digest.toString();
    }

    @Test
    void a_string_in_parts_has_the_digest_of_the_whole() {
        ContentDigest whole = new ContentDigest();
        whole.add(KEY, new byte[] {0, 1, 0, 2, 0}, Row.NEVER);

        assertThat(ofParts(5, new Extent(1, new byte[] {1, 0, 2}))).isEqualTo(whole.toString());
    }

    @Test
    void the_digest_of_a_long_string_depends_on_its_bytes_and_not_on_its_extents() {
        int length = Limits.STRING_BYTES_CEILING;

        assertThat(ofParts(length, new Extent(1, new byte[] {1, 0, 2})))
                .isEqualTo(ofParts(
                        length, new Extent(0, new byte[] {0, 1}), new Extent(3, new byte[] {2})))
                .isNotEqualTo(ofParts(length, new Extent(2, new byte[] {1, 0, 2})));
    }
}
