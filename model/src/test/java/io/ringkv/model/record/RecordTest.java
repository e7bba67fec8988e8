package io.ringkv.model.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

class RecordTest {
    private static final byte[] KEY = "user:alice".getBytes(StandardCharsets.UTF_8);
    private static final byte[] VALUE = {0, 1, -1, 10, 13};
    private static final RequestId ID = new RequestId(1000, -5, 7);

    @Test
    void versions_order_by_term_then_sequence_and_print_as_typed() {
        assertThat(new Version(2, 1)).isGreaterThan(new Version(1, 900));
        assertThat(new Version(2, 2)).isGreaterThan(new Version(2, 1)).hasToString("2.2");
        assertThat(Version.parse("17.812")).isEqualTo(new Version(17, 812));
        for (String malformed : new String[] {
            "", "1", "1.", ".1", "a.b", "1.2.3", "-1.2", "1.-2", "99999999999999999999.1"
        }) {
            assertThat(Version.parse(malformed)).as(malformed).isNull();
        }
    }

    @Test
    void request_ids_survive_a_round_trip_through_text() {
        assertThat(RequestId.parse(ID.toString())).isEqualTo(ID);
        for (String malformed : new String[] {"", "a", "1-2", "1-x-3", "-1-2-3", "1-2-3-4"}) {
            assertThat(RequestId.parse(malformed)).as(malformed).isNull();
        }
    }

    @Test
    void a_row_keeps_version_value_and_request_id() {
        Row row = Row.of(Row.put(9, KEY, new Version(3, 4), ID, VALUE).bytes());
        assertThat(row.version()).isEqualTo(new Version(3, 4));
        assertThat(row.value()).isEqualTo(VALUE);
        assertThat(row.requestId()).isEqualTo(ID);
        assertThat(row.isTombstone()).isFalse();
        assertThat(Row.tombstone(9, KEY, new Version(3, 5), null).isTombstone()).isTrue();
    }

    @Test
    void the_checksum_detects_a_wrong_slot_a_wrong_key_and_any_flipped_bit() {
        byte[] bytes = Row.put(9, KEY, new Version(3, 4), ID, VALUE).bytes();
        assertThat(Row.of(bytes).intactFor(9, KEY)).isTrue();
        assertThat(Row.of(bytes).intactFor(10, KEY)).isFalse();
        assertThat(Row.of(bytes).intactFor(9, VALUE)).isFalse();
        for (int bit = 0; bit < bytes.length * 8; bit++) {
            byte[] flipped = bytes.clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
            assertThat(Row.of(flipped).intactFor(9, KEY)).as("bit " + bit).isFalse();
        }
        for (int length = 0; length < bytes.length; length++) {
            assertThat(Row.of(Arrays.copyOf(bytes, length)).intactFor(9, KEY)).isFalse();
        }
    }

    @Test
    void replicated_records_are_decoded_in_sequence() {
        StoredRequestId displaced =
                new StoredRequestId(ID, new Version(3, 1), RequestResult.DELETED);
        ReplicatedRecord putRecord = new ReplicatedRecord(
                9,
                3,
                new Version(3, 3),
                true,
                KEY,
                Row.put(9, KEY, new Version(3, 4), ID, VALUE),
                displaced,
                70_000);
        ReplicatedRecord tombstoneRecord = new ReplicatedRecord(
                16383,
                3,
                Version.NONE,
                false,
                VALUE,
                Row.tombstone(16383, VALUE, new Version(3, 5), null),
                null,
                ReplicatedRecord.UNKNOWN_LENGTH);
        byte[] block = new byte[putRecord.wireBytes() + tombstoneRecord.wireBytes()];
        assertThat(tombstoneRecord.encode(block, putRecord.encode(block, 0)))
                .isEqualTo(block.length);
        ReplicatedRecord.Reader reader = new ReplicatedRecord.Reader(block);
        ReplicatedRecord first = reader.next();
        assertThat(first.storedId()).isEqualTo(displaced);
        assertThat(first.previous()).isEqualTo(new Version(3, 3));
        assertThat(first.replacesLive()).isTrue();
        assertThat(first.row().bytes()).isEqualTo(putRecord.row().bytes());
        assertThat(first.replacedBytes()).isEqualTo(70_000);
        ReplicatedRecord second = reader.next();
        assertThat(second.replacedBytes()).isEqualTo(ReplicatedRecord.UNKNOWN_LENGTH);
        assertThat(second.previous().isNone()).isTrue();
        assertThat(second.slot()).isEqualTo(16383);
        assertThat(reader.hasNext()).isFalse();
    }

    @Test
    void a_truncated_or_corrupted_block_of_records_is_rejected() {
        ReplicatedRecord record = new ReplicatedRecord(
                9,
                3,
                Version.NONE,
                false,
                KEY,
                Row.put(9, KEY, new Version(3, 4), null, VALUE),
                null,
                ReplicatedRecord.UNKNOWN_LENGTH);
        byte[] block = new byte[record.wireBytes()];
        record.encode(block, 0);
        for (int length = 1; length < block.length; length++) {
            byte[] truncated = Arrays.copyOf(block, length);
            assertThatThrownBy(() -> new ReplicatedRecord.Reader(truncated).next())
                    .isInstanceOf(IllegalArgumentException.class);
        }
        byte[] incompleteOperation = new byte[block.length];
        record.encode(incompleteOperation, 0, true);
        assertThat(ReplicatedRecord.decodeAll(block)).hasSize(1);
        assertThatThrownBy(() -> ReplicatedRecord.decodeAll(incompleteOperation))
                .isInstanceOf(IllegalArgumentException.class);
        byte[] changed = block.clone();
        changed[block.length - 6] ^= 1;
        assertThatThrownBy(() -> new ReplicatedRecord.Reader(changed).next())
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void a_stored_request_id_is_keyed_by_user_key_and_id() {
        byte[] rowKey = StoredRequestId.rowKey(KEY, ID);
        assertThat(StoredRequestId.userKey(rowKey)).isEqualTo(KEY);
        StoredRequestId displaced =
                new StoredRequestId(ID, new Version(3, 1), RequestResult.DELETED);
        assertThat(StoredRequestId.decode(displaced.encode())).isEqualTo(displaced);
        assertThatThrownBy(() -> StoredRequestId.decode(new byte[3]))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void id_rows_sort_in_the_order_of_the_users_keys() {
        List<byte[]> keys = List.of(
                new byte[0],
                new byte[] {0},
                new byte[] {0, 0},
                new byte[] {0, 1},
                new byte[] {0, 2},
                new byte[] {1},
                new byte[] {1, 0},
                new byte[] {1, 0, 7},
                new byte[] {1, 1},
                new byte[] {(byte) 0xff},
                new byte[] {(byte) 0xff, 0});
        RequestId last = new RequestId(Long.MAX_VALUE, -1, Long.MAX_VALUE);
        byte[] upperBound = new byte[0];
        for (byte[] key : keys) {
            byte[] first = StoredRequestId.rowKey(key, new RequestId(0, 0, 0));
            assertThat(Arrays.compareUnsigned(upperBound, first)).isNegative();
            assertThat(StoredRequestId.userKey(first)).isEqualTo(key);
            upperBound = StoredRequestId.upperBoundOf(key);
            assertThat(Arrays.compareUnsigned(StoredRequestId.rowKey(key, last), upperBound))
                    .isNegative();
        }
    }
}
