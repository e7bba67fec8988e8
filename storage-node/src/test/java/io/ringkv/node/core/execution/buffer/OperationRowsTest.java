package io.ringkv.node.core.execution.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.hashing.Slots;
import io.ringkv.model.message.KeyEvents;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.RequestParser;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.Objects;

class OperationRowsTest {
    private static final int SLOT = Slots.ofDatabase(1);
    private static final int VALUE_BYTES = 1 << 20;

    /** Otherwise one DEL of 300 keys with values of 1 MB runs a node out of memory. */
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

    @ParameterizedTest
    @EnumSource(names = {"PUT", "DELETE", "APPEND"})
    void it_does_not_retain_the_values_of_replaced_rows(Verb verb) {
        Version old = new Version(1, 1);
        NodeBounds bounds =
                NodeBounds.of(Limits.DEFAULT.withValueBytesMax(2 * VALUE_BYTES), 256 << 20);
        OperationRows rows = new OperationRows(
                key -> Row.put(SLOT, key.bytes(), old, null, new byte[VALUE_BYTES]),
                new SlotLogPosition(SLOT, 1, 1, Version.NONE, Rules.ALL),
                1,
                new OperationLimits(
                        bounds,
                        bounds.strings(),
                        Formats.CURRENT,
                        VALUE_BYTES,
                        WorkingMemory.onEventLoop(Long.MAX_VALUE, null),
                        false),
                NOBODY);
        Request.Builder request = Request.builder(verb).argument("key");
        boolean hasValue = verb != Verb.DELETE;
        VerbExecutor.execute(
                RequestParser.verbOf(
                        (hasValue ? request.value("new".getBytes(UTF_8)) : request).build()),
                new RowKeyStore(rows, () -> false, 1));
        rows.loadReplacedRows();
        Row before = Objects.requireNonNull(rows.written().get(0).before());
        assertThat(before.bytes()).hasSizeLessThan(100);
        assertThat(before.length()).isGreaterThan(VALUE_BYTES);
        assertThat(before.version()).isEqualTo(old);
    }
}
