package io.ringkv.coordinator.server;

import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.runtime.process.DaemonThreads;
import io.ringkv.runtime.process.DataDirectoryGuard;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The periodic checks of a coordinator, on a thread of their own. Its directory may be gone, the others may have
 * removed it while it was down, or it may still wait to be added. None of these causes an event by itself.
 */
final class ProcessWatch implements AutoCloseable {
    private static final long INTERVAL_MILLIS = 1_000;

    private final CoordinatorSettings settings;
    private final CoordinatorDirectory directory;
    private final DeferredLog log;
    private final MembershipCheck membershipCheck;
    private final Joining joining;
    private final DataDirectoryGuard directoryGuard;
    private final Consumer<Throwable> onFailure;
    private final ScheduledExecutorService thread = DaemonThreads.scheduler("process-watch");

    ProcessWatch(
            CoordinatorSettings settings,
            CoordinatorDirectory directory,
            DeferredLog log,
            MembershipCheck membershipCheck,
            Joining joining,
            Consumer<Throwable> onFailure) {
        this.settings = settings;
        this.directory = directory;
        this.log = log;
        this.membershipCheck = membershipCheck;
        this.joining = joining;
        this.directoryGuard = DataDirectoryGuard.of(settings.listen().dataDir());
        this.onFailure = onFailure;
    }

    void start() {
        var unused = thread.scheduleWithFixedDelay(
                this::check, INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void check() {
        try {
            directoryGuard.requireSame();
            LogGroup group = log.group();
            boolean wasMember = !directory.cluster().isEmpty() && !directory.rejoining();
            if (wasMember && !group.hasLeader()) {
                membershipCheck.requireMember(others(group), directory.cluster());
            }
            if (group.members().size() > 1) {
                directory.standalone(false);
            }
            if (directory.cluster().isEmpty()) {
                joining.reportIfWaiting();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            onFailure.accept(e);
        }
    }

    /** Returns the configured coordinators and those that the log knows. */
    private Set<Coordinator> others(LogGroup group) {
        Set<Coordinator> others = new LinkedHashSet<>(group.members());
        settings.peers().forEach(peer -> others.add(peer.coordinator()));
        return others;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
