package io.ringkv.node.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.port.Background;
import io.ringkv.protocol.memory.MemoryBudget;
import io.ringkv.protocol.memory.Purpose;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

@Tag("thorough")
class WarmUpTest {
    private final MemoryBudget memory = new MemoryBudget(NodeBounds.DEFAULT.memoryBytes());

    @TempDir
    private Path dir = Path.of("");

    private ScratchSettings settings() {
        return new ScratchSettings(
                dir.resolve("scratch"),
                memory,
                NodeBounds.DEFAULT,
                Durability.OS,
                false,
                () -> true,
                loop -> new Background() {
                    @Override
                    public int concurrency() {
                        return 0;
                    }

                    @Override
                    public WorkHandle submit(Work work) {
                        throw new AssertionError("the commands of the warm-up are short");
                    }
                });
    }

    private WarmUp warmUp(int replicas, boolean isBusy) {
        View view = new View("c", "", 1, replicas, 1, List.of(), List.of(), EpochGaps.NONE);
        return new WarmUp(settings(), () -> view, () -> isBusy);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void its_requests_succeed_and_leave_no_files_and_no_reservations(int replicas)
            throws Exception {
        assertThat(warmUp(replicas, false).sendRequests(500)).isGreaterThanOrEqualTo(500);

        assertThat(dir).isEmptyDirectory();
        assertThat(Purpose.values()).allMatch(purpose -> memory.used(purpose) == 0);
    }

    @Test
    void a_busy_node_sends_nothing() throws Exception {
        assertThat(warmUp(1, true).sendRequests(500)).isZero();
    }

    @Test
    void the_next_start_deletes_what_a_killed_process_has_left() throws IOException {
        Files.createDirectories(settings().directory().resolve("scratch0"));

        warmUp(1, false).start(false);

        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void other_programs_cannot_use_the_scratch_ports() throws IOException {
        List<Throwable> failures = new CopyOnWriteArrayList<>();
        try (ScratchCluster cluster = new ScratchCluster(settings(), failures::add)) {
            cluster.start(1);
            for (int port : cluster.ports()) {
                assertThat(reply(port, "SLOWLOG")).contains("NOT_LOGGED_IN");
                assertThat(reply(
                                port, "HELLO --role=node --node=x --to=scratch0 --incarnation=1 1"))
                        .contains("NOT_AUTHORIZED");
            }
        }
        assertThat(failures).isEmpty();
    }

    private static String reply(int port, String line) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
            return new BufferedReader(new InputStreamReader(
                            socket.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine();
        }
    }
}
