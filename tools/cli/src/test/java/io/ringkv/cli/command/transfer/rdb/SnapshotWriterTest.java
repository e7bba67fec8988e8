package io.ringkv.cli.command.transfer.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.ScriptedServer;
import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

class SnapshotWriterTest {
    private static final Reply REFUSED = Reply.error(ErrorCode.TOO_LARGE, "refused");

    private final List<String> messages = new ArrayList<>();

    /** Writes keys into three slots in turn, and returns the requests. */
    private List<Request> write(
            int keys, long bufferBytes, Function<Request, @Nullable Reply> handler)
            throws IOException {
        try (ScriptedServer node = ScriptedServer.node(handler);
                RingKvClient client = RingKvClient.connect(node.address().toString())) {
            AtomicLong sent = new AtomicLong();
            SnapshotWriter writer = new SnapshotWriter(
                    client,
                    Duration.ofMinutes(1),
                    bufferBytes,
                    new LeftOut(messages::add, false),
                    sent::incrementAndGet);
            for (int i = 0; i < keys; i++) {
                writer.writeString(
                        new SnapshotKey(
                                0,
                                ("{" + i % 3 + "}" + i).getBytes(StandardCharsets.UTF_8),
                                Row.NEVER),
                        new byte[1]);
            }
            writer.finish();
            assertThat(sent).hasValue(keys);
            return node.requests().stream().filter(Request::writes).toList();
        }
    }

    @Test
    void theKeysOfASlotShareRequestsOfBoundedSize() throws IOException {
        assertThat(write(900, 1 << 20, any -> Reply.ok()))
                .allMatch(batch ->
                        batch.keys().stream().allMatch(key -> Slots.has(batch.slot(), key))
                                && batch.has(Option.REQUEST_ID))
                .extracting(Request::keyCount)
                .containsExactly(200, 200, 200, 100, 100, 100);
    }

    @Test
    void aFullBufferSendsSmallerBatches() throws IOException {
        List<Request> requests = write(900, 2_000, any -> Reply.ok());

        assertThat(requests).allMatch(batch -> batch.keyCount() <= 20);
        assertThat(requests.stream().mapToInt(Request::keyCount).sum()).isEqualTo(900);
    }

    @Test
    void theKeysOfARefusedBatchAreSentOneByOne() throws IOException {
        assertThat(write(
                        30,
                        1 << 20,
                        request -> request.verb() == Verb.BATCH ? REFUSED : Reply.ok()))
                .filteredOn(request -> request.verb() == Verb.PUT)
                .hasSize(30);
    }

    @Test
    void aRefusedKeyIsNamedAndTheOthersAreWritten() throws IOException {
        byte[] bad = "{2}17".getBytes(StandardCharsets.UTF_8);

        assertThat(write(
                        30,
                        1 << 20,
                        request -> request.keys().stream().anyMatch(key -> Arrays.equals(key, bad))
                                ? REFUSED
                                : Reply.ok()))
                .filteredOn(request -> request.verb() == Verb.PUT)
                .hasSize(10);
        assertThat(messages).containsExactly("cannot take {2}17: refused");
    }
}
