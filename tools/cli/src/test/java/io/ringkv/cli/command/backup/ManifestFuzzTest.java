package io.ringkv.cli.command.backup;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.client.Fuzz;
import io.ringkv.hashing.Digests;
import io.ringkv.model.settings.CrossSlot;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.List;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ManifestFuzzTest {
    private static final Manifest SAMPLE = new Manifest(
            "0.3.0",
            "c\"1",
            3,
            1_700_000_000_000L,
            700,
            CrossSlot.STRICT,
            true,
            new Manifest.Parent("earlier", "cd"),
            List.of(new Manifest.Database(0, 2, "00ff")),
            List.of(new Manifest.DataFile("db0-0001.jsonl.gz", 0, 2, 90, "ab")));
    private static final String TEXT = new String(SAMPLE.encode(), UTF_8);

    @Test
    void aChangedManifestIsRefused() {
        Fuzz.run(
                1_000,
                IOException.class,
                List.of(TEXT),
                input -> assertThat(Manifest.decode(new String(input, UTF_8))).isEqualTo(SAMPLE));
    }

    /** Recomputes the checksum, which would otherwise keep every mutation from reaching the parser. */
    @Test
    void aManifestWithTheRightChecksumIsRejectedOrRoundTrips() {
        String checksum = ",\"sha256\":\"";
        Fuzz.run(
                2_000,
                IOException.class,
                List.of(TEXT.substring(0, TEXT.lastIndexOf(checksum))),
                input -> {
                    String start = new String(input, UTF_8);
                    Manifest read = Manifest.decode(
                            start + checksum + Digests.sha256Hex(start.getBytes(UTF_8)) + "\"}\n");
                    assertThat(Manifest.decode(new String(read.encode(), UTF_8)))
                            .isEqualTo(read);
                });
    }
}
