package io.ringkv.coordinator.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ringkv.coordinator.contract.RecordingCore;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.TestPorts;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Recovery of a coordinator's log after a torn write (power failure) or after disk corruption. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("thorough")
class DamagedLogTest {
    private static final int SECTOR_BYTES = 512;
    private static final int LARGE = 20_000;
    private static final int SNAPSHOT_ENTRIES = 1_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    /** The log segment of a killed coordinator, including its preallocated zeros. */
    private Path file;

    private byte[] bytes;

    @BeforeEach
    void writeLog() throws Exception {
        run(
                core -> core.state().size() == 4,
                "first",
                "a".repeat(LARGE),
                "b".repeat(LARGE),
                "ccccc");
        try (Stream<Path> all = Files.walk(directory)) {
            file = all.filter(path -> path.getFileName().toString().startsWith("log_inprogress"))
                    .findFirst()
                    .orElseThrow();
        }
        byte[] written = Files.readAllBytes(file);
        bytes = Arrays.copyOf(written, written.length + 64 * SECTOR_BYTES);
    }

    private List<String> run(Predicate<RecordingCore> until, String... entries) throws Exception {
        RecordingCore core = new RecordingCore();
        try (ServerLoop loop =
                ServerLoop.create("test", Limits.DEFAULT, Throwable::printStackTrace)) {
            LogMember self =
                    new LogMember(new Coordinator("c1", "127.0.0.1", 5000), TestPorts.next());
            RatisLogConfig config = new RatisLogConfig(
                    directory, self, "127.0.0.1", List.of(self), null, "", SNAPSHOT_ENTRIES);
            try (RatisLog log = RatisLog.open(config, loop, Throwable::printStackTrace)) {
                loop.run(core);
                log.start();
                assertThat(log.awaitLeading(60)).isTrue();
                for (String entryAt : entries) {
                    log.append(entryAt.getBytes(StandardCharsets.UTF_8));
                }
                await().dontCatchUncaughtExceptions().atMost(TIMEOUT).until(() -> until.test(core));
            }
        }
        return core.state().stream().map(entryAt -> entryAt.substring(0, 1)).toList();
    }

    /** Returns the offset of the entry with this text. */
    private int entryAt(String text) {
        int at = "RaftLog1".length();
        while (true) {
            int payloadAt = at;
            int length = 0;
            for (int shift = 0; ; shift += 7) {
                byte part = bytes[payloadAt++];
                length |= (part & 0x7f) << shift;
                if (part >= 0) {
                    break;
                }
            }
            if (new String(bytes, payloadAt, length, StandardCharsets.ISO_8859_1).contains(text)) {
                return at;
            }
            at = payloadAt + length + Integer.BYTES;
        }
    }

    private static int nextSector(int at) {
        return (at / SECTOR_BYTES + 1) * SECTOR_BYTES;
    }

    private void zeroRange(int from, int to) {
        Arrays.fill(bytes, from, to, (byte) 0);
    }

    /** Restarts on the modified file, and appends one more entry to show that the log still works. */
    private List<String> entriesAfterRestart(int count) throws Exception {
        Files.write(file, bytes);
        return run(core -> core.state().size() == count + 1, "new");
    }

    private void assertRefusedAndUnchanged() throws Exception {
        Files.write(file, bytes);
        assertThatThrownBy(() -> run(core -> true))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(
                        "metadata log in " + directory,
                        "cannot be opened, and was left as it is",
                        "--rebuild");
        assertThat(Files.readAllBytes(file)).isEqualTo(bytes);
    }

    @Test
    void an_entry_of_which_only_the_start_was_written_is_truncated() throws Exception {
        zeroRange(nextSector(entryAt("bbb")) + 4 * SECTOR_BYTES, bytes.length);
        assertThat(entriesAfterRestart(2)).containsExactly("f", "a", "n");
    }

    @Test
    void a_short_entry_whose_second_half_is_missing_is_truncated() throws Exception {
        int begin = entryAt("ccc");
        zeroRange(begin + 30, bytes.length);
        assertThat(entriesAfterRestart(3)).containsExactly("f", "a", "b", "n");
    }

    @Test
    void an_entry_of_which_only_the_end_was_written_is_truncated() throws Exception {
        int begin = entryAt("bbb");
        zeroRange(begin, nextSector(begin));
        assertThat(entriesAfterRestart(2)).containsExactly("f", "a", "n");
    }

    /** None of these entries was synced: a sync would have written that sector. */
    @Test
    void an_entry_with_a_hole_is_truncated_with_all_later_entries() throws Exception {
        int hole = nextSector(entryAt("aaa")) + 8 * SECTOR_BYTES;
        zeroRange(hole, hole + SECTOR_BYTES);
        assertThat(entriesAfterRestart(1)).containsExactly("f", "n");
    }

    @Test
    void an_intact_log_followed_by_zeros_stays_intact() throws Exception {
        assertThat(entriesAfterRestart(4)).containsExactly("f", "a", "b", "c", "n");
    }

    @Test
    void a_corrupted_entry_is_refused_with_advice() throws Exception {
        bytes[nextSector(entryAt("aaa"))] ^= 4;
        assertRefusedAndUnchanged();
    }

    /** A longer length reaches into the zeros, like that of a torn entry. */
    @Test
    void any_flipped_bit_in_the_length_of_the_last_entry_is_refused() throws Exception {
        int last = entryAt("ccc");
        zeroRange(last + 1 + bytes[last] + Integer.BYTES, bytes.length);
        for (int bit = 0; bit < Byte.SIZE; bit++) {
            bytes[last] ^= (byte) (1 << bit);
            assertRefusedAndUnchanged();
            bytes[last] ^= (byte) (1 << bit);
        }
    }

    @Test
    void a_corrupted_length_is_refused_wherever_it_points() throws Exception {
        bytes[entryAt("first") + 1] ^= 64;
        assertRefusedAndUnchanged();
        bytes[entryAt("first")] ^= 64;
        assertRefusedAndUnchanged();
    }
}
