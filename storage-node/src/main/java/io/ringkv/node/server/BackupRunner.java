package io.ringkv.node.server;

import io.ringkv.model.settings.BackupDestination;
import io.ringkv.model.settings.BackupSchedule;
import io.ringkv.model.settings.Settings;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.View;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.process.BackupJob;
import io.ringkv.runtime.process.DaemonThreads;
import io.ringkv.runtime.process.FileProblem;
import io.ringkv.runtime.process.ListenOptions;
import io.ringkv.runtime.process.NodeAccess;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Makes the backups of the {@link BackupSchedule} while this node is its runner. Two nodes may both think so during a
 * failover, which costs an extra backup and harms none.
 */
final class BackupRunner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupRunner.class);
    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration RETRY_MIN = Duration.ofSeconds(2);
    private static final Duration RETRY_MAX = Duration.ofMinutes(2);
    private static final long REPORT_TIMEOUT_SECONDS = 10;

    /** The folder of the data directory that takes a backup without a destination. */
    private static final String LOCAL_FOLDER = "last-save";

    private final NodeSettings settings;
    private final String node;
    private final ServerLoop loop;
    private final Supplier<View> view;
    private final Thread thread = DaemonThreads.create("backups", this::run);
    private volatile @Nullable BackupProcess process;
    private Duration backoff = Duration.ZERO;
    private long attemptEndedAt = System.nanoTime();

    /** The change of the settings that records the last attempt, until the coordinators have stored it. */
    private @Nullable Request unreported;

    BackupRunner(NodeSettings settings, String node, ServerLoop loop, Supplier<View> view) {
        this.settings = settings;
        this.node = node;
        this.loop = loop;
        this.view = view;
    }

    void start() {
        thread.start();
    }

    private BackupSchedule schedule() {
        Settings stored = loop.catalog().settings();
        return (unreported == null ? stored : stored.with(unreported)).backups();
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(POLL.toMillis());
                report();
                BackupSchedule schedule = schedule();
                if (mustStart(schedule) && node.equals(BackupSchedule.runner(view.get()))) {
                    attempt(schedule);
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean mustStart(BackupSchedule schedule) {
        return schedule.hasPendingRequest()
                || schedule.isDue(System.currentTimeMillis())
                        && System.nanoTime() - attemptEndedAt >= backoff.toNanos();
    }

    private void attempt(BackupSchedule schedule) throws InterruptedException {
        long startedAtMs = System.currentTimeMillis();
        BackupProcess.Outcome outcome = backUp(schedule);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        String error = outcome.error().isEmpty() ? "" : node + ": " + outcome.error();
        if (!error.isEmpty()) {
            LOG.warn("the backup has failed: {}", outcome.error());
        }
        Duration doubled = backoff.isZero() ? RETRY_MIN : backoff.multipliedBy(2);
        backoff = outcome.savedAtMs() > 0
                ? Duration.ZERO
                : Collections.min(List.of(doubled, RETRY_MAX));
        attemptEndedAt = System.nanoTime();
        unreported =
                schedule().outcome(schedule.requested(), startedAtMs, outcome.savedAtMs(), error);
        report();
    }

    private BackupProcess.Outcome backUp(BackupSchedule schedule) throws InterruptedException {
        BackupDestination destination = schedule.destination();
        if (destination == null) {
            String folder = settings.listen()
                    .dataDir()
                    .toAbsolutePath()
                    .resolve(LOCAL_FOLDER)
                    .toString();
            // Without retention, each backup is a full one and replaces the last.
            return backUp(schedule, folder, folder, Duration.ZERO);
        }
        String refusal = destination.refusal(settings.backupDestinations());
        return refusal == null
                ? backUp(
                        schedule,
                        destination.text(),
                        String.valueOf(destination.parentAmong(settings.backupDestinations())),
                        schedule.retention())
                : new BackupProcess.Outcome(0, refusal);
    }

    private BackupProcess.Outcome backUp(
            BackupSchedule schedule, String address, String allowedParent, Duration retention)
            throws InterruptedException {
        ListenOptions.Listen listen = settings.listen();
        BackupJob job = new BackupJob(
                NodeAccess.of(listen, loop.boundPort(), view.get().clusterId()),
                address,
                allowedParent,
                schedule.fullInterval(),
                retention);
        try (BackupProcess started =
                new BackupProcess(listen.dataDir(), settings.backupMemoryMib())) {
            process = started;
            return started.run(
                    job, () -> Objects.equals(schedule.destination(), schedule().destination()));
        } catch (IOException e) {
            return new BackupProcess.Outcome(
                    0, "the backup process cannot run: " + FileProblem.why(e));
        }
    }

    /** Backups go on without a coordinator, and the newest outcome is stored when one returns. */
    private void report() throws InterruptedException {
        if (unreported == null) {
            return;
        }
        try {
            if (loop.submit(unreported)
                    .get(REPORT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .isOk()) {
                unreported = null;
            }
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("the outcome of the last backup is not stored yet", e);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        BackupProcess running = process;
        if (running != null) {
            running.close();
        }
    }
}
