package io.ringkv.node.core.execution.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.hashing.Slots;
import io.ringkv.model.message.KeyEvents;
import io.ringkv.model.record.FieldExpiry;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredValue;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.RequestParser;

import org.junit.jupiter.api.Test;

/** Verbs on a hash with a field that has expired, which the first read of the hash records. */
class VerbExecutorTest {
    private static final int SLOT = Slots.ofDatabase(1);
    private static final long NOW_MS = 1_000;
    private static final Version STORED = new Version(1, 3);
    private static final StoredValue HASH = new StoredValue(
            ValueType.HASH, new byte[16], false, new FieldExpiry(NOW_MS - 1, Row.NEVER, 0));
    private static final NodeBounds BOUNDS = NodeBounds.of(Limits.DEFAULT, 256 << 20);

    private static final Audience NOBODY = new Audience() {
        @Override
        public KeyEvents keyEvents() {
            return KeyEvents.NONE;
        }

        @Override
        public long receivers(Message message) {
            return 0;
        }
    };

    private final OperationRows rows = new OperationRows(
            key -> Row.withValue(SLOT, key.bytes(), STORED, null, Row.NEVER, HASH),
            new SlotLogPosition(SLOT, 1, 7, Version.NONE, Rules.ALL),
            NOW_MS,
            new OperationLimits(
                    BOUNDS,
                    BOUNDS.strings(),
                    Formats.CURRENT,
                    1 << 20,
                    WorkingMemory.onEventLoop(Long.MAX_VALUE, null),
                    false),
            NOBODY);

    private Reply execute(Request.Builder verb) {
        return VerbExecutor.execute(
                RequestParser.verbOf(verb.argument("hash").build()),
                new RowKeyStore(rows, () -> false, 1));
    }

    private static Request.Builder put() {
        return Request.builder(Verb.PUT).value("text".getBytes(UTF_8));
    }

    @Test
    void a_read_reports_the_stored_version_and_still_records_the_expiry() {
        assertThat(execute(Request.builder(Verb.EXISTS)).fields().version("v")).isEqualTo(STORED);
        assertThat(rows.expired()).hasSize(1);
    }

    @Test
    void a_failed_condition_reports_the_stored_version() {
        Reply reply = execute(put().option(Option.IF, "absent"));

        assertThat(reply.status()).isEqualTo(Status.CONFLICT);
        assertThat(reply.fields().version("v")).isEqualTo(STORED);
    }

    @Test
    void a_later_write_has_a_version_of_its_own() {
        String read = execute(Request.builder(Verb.EXISTS)).field("v");
        String written = execute(put()).field("v");

        assertThat(written).isNotEqualTo(read);
        assertThat(execute(Request.builder(Verb.EXISTS)).field("v")).isEqualTo(written);
    }
}
