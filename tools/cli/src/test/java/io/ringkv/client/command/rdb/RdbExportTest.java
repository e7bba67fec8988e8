package io.ringkv.client.command.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.keys.CollectionPart;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.ValueType;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

class RdbExportTest {
    private static CollectionPart document(String key, String text) {
        return new CollectionPart(
                key.getBytes(StandardCharsets.UTF_8),
                ValueType.JSON,
                Row.NEVER,
                1,
                false,
                List.of(CollectionPart.document(text.getBytes(StandardCharsets.UTF_8))));
    }

    @Test
    void halves_of_surrogate_pairs_are_replaced_and_their_keys_named() {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        List<String> warnings = new ArrayList<>();
        RdbExport export = new RdbExport(file, warnings::add);
        String whole = "[\"\\\\ud83d\",\"\\ud83d\\ude00\"]";

        export.write(document("whole", whole));
        export.write(document("cut", "{\"\\udc00\":\"\\ud83d\\ud83d\\n\"}"));
        export.finish();

        assertThat(file.toString(StandardCharsets.ISO_8859_1))
                .contains(whole, "{\"\\ufffd\":\"\\ufffd\\ufffd\\n\"}");
        assertThat(warnings).singleElement().asString().contains("document cut has half");
    }
}
