package io.ringkv.cli.command.transfer.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.keys.ExpiringField;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.rdb.RdbTarget;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

class RdbExportTest {
    /** The header of a filter for four items from RingKV 0.4. */
    private static final byte[] BLOCKED_HEADER = HexFormat.of()
            .parseHex("524b42463f847ae147ae147b00000002"
                    + "00000000000000040000000000000001000800080000000000000000");

    private final ByteArrayOutputStream file = new ByteArrayOutputStream();
    private final List<String> warnings = new ArrayList<>();

    private static CollectionPart part(
            String key, ValueType type, int number, boolean more, List<byte[]> command) {
        return new CollectionPart(
                key.getBytes(StandardCharsets.UTF_8),
                type,
                Row.NEVER,
                number,
                more,
                List.of(command));
    }

    private static CollectionPart document(String key, String text) {
        return part(
                key,
                ValueType.JSON,
                1,
                false,
                CollectionPart.document(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void a_document_with_half_of_a_surrogate_pair_is_named_and_left_out() {
        RdbExport export = new RdbExport(file, RdbTarget.DEFAULT, warnings::add);
        String whole = "[\"\\\\ud83d\",\"\\ud83d\\ude00\"]";

        export.write(document("whole", whole));
        export.write(document("cut", "{\"\\udc00\":\"\\ud83d\\ud83d\\n\"}"));
        export.finish();

        assertThat(file.toString(StandardCharsets.ISO_8859_1))
                .contains(whole)
                .doesNotContain("cut");
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("the key cut is a JSON document with half");
    }

    @Test
    void a_filter_in_the_earlier_layout_ends_the_export() {
        RdbExport export = new RdbExport(file, RdbTarget.DEFAULT, RdbExport::fail);
        List<byte[]> header = KeyCalls.words("BF.LOADCHUNK", 1, BLOCKED_HEADER);

        assertThatThrownBy(() -> export.write(part("seen", ValueType.BLOOM, 1, false, header)))
                .hasMessageContainingAll("seen", "layout of RingKV 0.4");
    }

    @Test
    void a_partial_export_has_nothing_of_a_key_whose_later_part_does_not_suit_the_target() {
        RdbExport export = new RdbExport(
                file, Objects.requireNonNull(RdbTarget.parse("redis-7.2.4")), warnings::add);
        List<byte[]> plain = KeyCalls.words("HSET", "dropped field", "v");

        export.write(part("session", ValueType.HASH, 1, true, plain));
        for (int number = 2; number <= 3; number++) {
            List<byte[]> expiring = ExpiringField.toCommand(new byte[1], new byte[1], number);
            export.write(part("session", ValueType.HASH, number, number < 3, expiring));
        }
        export.write(document("doc", "1"));
        export.write(part("user", ValueType.HASH, 1, false, KeyCalls.words("HSET", "name", "Ada")));
        export.finish();

        assertThat(file.toString(StandardCharsets.ISO_8859_1))
                .contains("user", "Ada")
                .doesNotContain("session", "dropped field", "doc");
        assertThat(warnings)
                .containsExactly(
                        "the key session is a hash with expiring fields, which redis-7.2 could not load",
                        "the key doc is a JSON document, which redis-7.2 could not load");
    }
}
