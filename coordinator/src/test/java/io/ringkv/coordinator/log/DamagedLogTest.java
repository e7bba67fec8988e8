package io.ringkv.coordinator.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ringkv.coordinator.contract.RecordingCore;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.transport.ActorLoop;
import io.ringkv.transport.TestPorts;

import org.junit.jupiter.api.BeforeEach;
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
class DamagedLogTest {
    private static final int SECTOR_BYTES = 512;
    private static final int LARGE = 20_000;
    private static final int SNAPSHOT_ENTRIES = 1_000;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    /** The log segment of a killed coordinator, including its preallocated zeros. */
    private Path file;

    private byte[] bytes;

    @BeforeEach
    void leaveALog() throws Exception {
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
        try (ActorLoop loop =
                ActorLoop.create("test", Limits.DEFAULT, Throwable::printStackTrace)) {
            LogMember self =
                    new LogMember(new Coordinator("c1", "127.0.0.1", 5000), TestPorts.next());
            LogPlace place = new LogPlace(
                    directory, self, "127.0.0.1", List.of(self), null, "", SNAPSHOT_ENTRIES);
            try (RatisLog log = RatisLog.open(place, loop, Throwable::printStackTrace)) {
                loop.run(core);
                log.start();
                assertThat(log.awaitLeading(60)).isTrue();
                for (String entry : entries) {
                    log.append(entry.getBytes(StandardCharsets.UTF_8));
                }
                await().dontCatchUncaughtExceptions()
                        .atMost(PATIENCE)
                        .until(() -> until.test(core));
            }
        }
        return core.state().stream().map(entry -> entry.substring(0, 1)).toList();
    }

    /** Returns the offset of the entry with this text. */
    private int entry(String text) {
        int at = "RaftLog1".length();
        while (true) {
            int behind = at;
            int length = 0;
            for (int shift = 0; ; shift += 7) {
                byte part = bytes[behind++];
                length |= (part & 0x7f) << shift;
                if (part >= 0) {
                    break;
                }
            }
            if (new String(bytes, behind, length, StandardCharsets.ISO_8859_1).contains(text)) {
                return at;
            }
            at = behind + length + Integer.BYTES;
        }
    }

    private static int nextSector(int at) {
        return (at / SECTOR_BYTES + 1) * SECTOR_BYTES;
    }

    private void neverWrite(int from, int to) {
        Arrays.fill(bytes, from, to, (byte) 0);
    }

    /** Restarts on the modified file, and appends one more entry to show that the log still works. */
    private List<String> entriesLeft(int count) throws Exception {
        Files.write(file, bytes);
        return run(core -> core.state().size() == count + 1, "new");
    }

    private void assertRefusedAsItIs() throws Exception {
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
    void an_entry_of_which_only_the_beginning_was_written_is_cut_off() throws Exception {
        neverWrite(nextSector(entry("bbb")) + 4 * SECTOR_BYTES, bytes.length);
        assertThat(entriesLeft(2)).containsExactly("f", "a", "n");
    }

    @Test
    void a_short_entry_whose_second_half_is_missing_is_cut_off() throws Exception {
        int begin = entry("ccc");
        neverWrite(begin + 30, bytes.length);
        assertThat(entriesLeft(3)).containsExactly("f", "a", "b", "n");
    }

    @Test
    void an_entry_of_which_only_the_end_was_written_is_cut_off() throws Exception {
        int begin = entry("bbb");
        neverWrite(begin, nextSector(begin));
        assertThat(entriesLeft(2)).containsExactly("f", "a", "n");
    }

    /** None of these entries was synced: a sync would have written that sector. */
    @Test
    void an_entry_with_a_hole_takes_those_behind_it_along() throws Exception {
        int hole = nextSector(entry("aaa")) + 8 * SECTOR_BYTES;
        neverWrite(hole, hole + SECTOR_BYTES);
        assertThat(entriesLeft(1)).containsExactly("f", "n");
    }

    @Test
    void a_whole_log_with_zeros_behind_it_stays_whole() throws Exception {
        assertThat(entriesLeft(4)).containsExactly("f", "a", "b", "c", "n");
    }

    @Test
    void an_entry_that_was_changed_later_is_damage_and_said_with_what_to_do() throws Exception {
        bytes[nextSector(entry("aaa"))] ^= 4;
        assertRefusedAsItIs();
    }

    @Test
    void a_length_that_was_changed_later_is_damage_whatever_it_seems_to_reach() throws Exception {
        bytes[entry("first") + 1] ^= 64;
        assertRefusedAsItIs();
        bytes[entry("first")] ^= 64;
        assertRefusedAsItIs();
    }
}
