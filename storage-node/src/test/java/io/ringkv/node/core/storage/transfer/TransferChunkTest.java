package io.ringkv.node.core.storage.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.storage.rows.StoredKey;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.core.storage.slot.SlotWatermarks;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;

class TransferChunkTest {
    private static final byte[] KEY = {1, 2};
    private static final byte[] EMPTY = {};
    private static final SlotWatermarks MARKS =
            new SlotWatermarks(1_700_000_000_000L, new Version(7, 9), Version.NONE);
    private static final byte[] ID = new StoredRequestId(
                    new RequestId(1, 2, 3), new Version(4, 5), RequestResult.WRITTEN)
            .encode();

    private static final TransferChunk CHUNK = new TransferChunk(
            true,
            7,
            -9,
            MARKS,
            0,
            EMPTY,
            KEY,
            List.of(
                    new StoredKey(EMPTY, null, List.of(ID, ID)),
                    new StoredKey(KEY, EMPTY, List.of())));

    @Test
    void a_chunk_survives_a_round_trip() {
        TransferChunk decoded = TransferChunk.decode(CHUNK.encode());
        assertThat(decoded).usingRecursiveComparison().isEqualTo(CHUNK);
        assertThat(decoded.first()).isFalse();
        assertThat(decoded.last()).isFalse();
    }

    @Test
    void null_bounds_mark_the_first_and_the_last_chunk() {
        TransferChunk decoded = TransferChunk.decode(
                new TransferChunk(false, 0, 0, SlotWatermarks.NONE, 0, null, null, List.of())
                        .encode());
        assertThat(decoded.first()).isTrue();
        assertThat(decoded.last()).isTrue();
    }

    @Test
    void a_truncated_chunk_is_rejected() {
        byte[] encoded = CHUNK.encode();
        int secondKeyAt = encoded.length - TransferChunk.bytes(CHUNK.keys().get(1));
        int firstKeyAt = secondKeyAt - TransferChunk.bytes(CHUNK.keys().get(0));
        for (int length = 0; length < encoded.length; length++) {
            if (length != firstKeyAt && length != secondKeyAt) {
                byte[] truncated = Arrays.copyOf(encoded, length);
                assertThatThrownBy(() -> TransferChunk.decode(truncated))
                        .as("%d bytes", length)
                        .isInstanceOf(IllegalArgumentException.class);
            }
        }
    }

    @Test
    void slot_reports_survive_a_round_trip() {
        List<SlotReport> reports = List.of(
                new SlotReport(0, 1, 2, false, true, 3),
                new SlotReport(16383, 9, 8, true, false, -7));
        assertThat(SlotReport.decode(SlotReport.encode(reports))).isEqualTo(reports);
    }

    @Test
    void equal_digests_mean_equal_content_except_during_a_transfer() {
        SlotReport report = new SlotReport(1, 5, 10, false, false, 100);
        assertThat(report.sameContentAs(new SlotReport(1, 5, 10, false, false, 999)))
                .isFalse();
        assertThat(report.sameContentAs(new SlotReport(1, 4, 99, false, false, 100)))
                .isTrue();
        assertThat(report.sameContentAs(new SlotReport(1, 5, 11, false, false, 101)))
                .isFalse();
        assertThat(report.sameContentAs(new SlotReport(1, 5, 10, true, false, 100)))
                .isFalse();
    }

    @Test
    void a_flush_mark_travels_with_the_number_of_keys_below_it() {
        SlotWatermarks marks = new SlotWatermarks(1, new Version(2, 3), new Version(4, 5));
        TransferChunk chunk = new TransferChunk(false, 6, 7, marks, 8, null, null, List.of());
        assertThat(TransferChunk.decode(chunk.encode())).isEqualTo(chunk);
    }
}
