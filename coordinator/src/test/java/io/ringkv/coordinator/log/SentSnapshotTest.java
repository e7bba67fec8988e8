package io.ringkv.coordinator.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ringkv.coordinator.contract.RecordingCore;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.TestPorts;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** A member that is added after log compaction receives a snapshot, and can restart from it on its own. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("thorough")
class SentSnapshotTest {
    private static final int ENTRIES = 60;
    private static final int ENTRY_BYTES = 60_000;
    private static final int SNAPSHOT_ENTRIES = 20;

    @TempDir
    private Path directory;

    private final LogMember first = member("c1");
    private final LogMember second = member("c2");

    private static LogMember member(String id) {
        return new LogMember(new Coordinator(id, "127.0.0.1", 5000), TestPorts.next());
    }

    /** A running process with its data directory. */
    private final class Running implements AutoCloseable {
        private final RecordingCore core = new RecordingCore();
        private final ServerLoop loop =
                ServerLoop.create("test", Limits.DEFAULT, Throwable::printStackTrace);
        private final RatisLog log;

        Running(LogMember self, List<LogMember> initialMembers, @Nullable String group)
                throws IOException {
            Path home = directory.resolve(self.id());
            log = RatisLog.open(
                    new RatisLogConfig(
                            home, self, "127.0.0.1", initialMembers, group, "", SNAPSHOT_ENTRIES),
                    loop,
                    Throwable::printStackTrace);
            loop.run(core);
            log.start();
        }

        void waitFor(Predicate<RecordingCore> condition) {
            await().dontCatchUncaughtExceptions()
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> condition.test(core));
        }

        @Override
        public void close() throws IOException {
            loop.close();
            log.close();
        }
    }

    private static boolean hasAll(RecordingCore core) {
        return core.state().size() == ENTRIES;
    }

    /** On a busy machine an election may interrupt the change; it is then retried at the new leader. */
    private void addSecond(Running... members) {
        AtomicInteger attempts = new AtomicInteger();
        await().dontCatchUncaughtExceptions().atMost(Duration.ofMinutes(2)).until(() -> {
            int number = attempts.getAndIncrement();
            Running target = members[number % members.length];
            String outcome = "members " + number + " ";
            target.log.add(number, second);
            target.waitFor(
                    core -> core.events().stream().anyMatch(event -> event.startsWith(outcome)));
            return target.core.events().contains(outcome);
        });
    }

    @Test
    void aMemberThatIsAddedLateBeginsWithASnapshot() throws IOException {
        try (Running leader = new Running(first, List.of(first), null)) {
            leader.waitFor(core -> core.events().contains("leading"));
            for (int i = 0; i < ENTRIES; i++) {
                leader.log.append("e".repeat(ENTRY_BYTES).getBytes(StandardCharsets.UTF_8));
            }
            leader.waitFor(SentSnapshotTest::hasAll);
            try (Running added = new Running(second, List.of(), leader.log.id())) {
                addSecond(leader, added);
                added.waitFor(SentSnapshotTest::hasAll);
                assertThat(added.core.events())
                        .filteredOn(event -> !event.startsWith("members "))
                        .startsWith("restored");
            }
            try (Running restarted = new Running(second, List.of(), leader.log.id())) {
                restarted.waitFor(SentSnapshotTest::hasAll);
                assertThat(restarted.core.events()).startsWith("restored");
            }
        }
    }
}
