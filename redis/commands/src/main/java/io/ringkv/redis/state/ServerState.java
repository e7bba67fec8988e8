package io.ringkv.redis.state;

import io.ringkv.model.cluster.LiveCopy;
import io.ringkv.model.settings.BackupSchedule;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What the connections of one server process share besides the data. Thread-safe. */
public final class ServerState {
    /** The newest Redis version whose data commands are all available. Clients choose their commands by it. */
    public static final String REDIS_VERSION = "8.4.0";

    private static final int ERROR_CODES_MAX = 128;

    private final Map<String, Long> errors = new TreeMap<>();
    private final Map<String, Long> rejections = new TreeMap<>();
    private final AclLog aclLog = new AclLog();
    private final LatencyMonitor latency = new LatencyMonitor();
    private final SnapshotSaves snapshotSaves = new SnapshotSaves();
    private final long startedAtMs;

    private volatile NodeReport atReset = NodeReport.EMPTY;
    private volatile BackupSchedule backups = Settings.NONE.backups();
    private volatile boolean isStrict;
    private volatile boolean isLoading;
    private volatile Map<String, String> startParameters = Collections.emptySortedMap();
    private volatile int format = Formats.CURRENT;
    private volatile Supplier<View> views = View::none;
    private volatile Supplier<List<LiveCopy>> copies = List::of;
    private long slowLogIds;

    public ServerState(long startedAtMs) {
        this.startedAtMs = startedAtMs;
    }

    public void use(Settings settings) {
        latency.threshold(settings.number(Setting.LATENCY_MONITOR_THRESHOLD));
        backups = settings.backups();
        isStrict = settings.isStrict();
        isLoading = settings.isLoading();
    }

    /** @param parameters the parameters of Redis that follow from the server's options, with their values */
    public void useStartParameters(Map<String, String> parameters) {
        startParameters = parameters;
    }

    public Map<String, String> startParameters() {
        return startParameters;
    }

    public boolean isLoading() {
        return isLoading;
    }

    public boolean isStrict() {
        return isStrict;
    }

    public SnapshotSaves snapshotSaves() {
        return snapshotSaves;
    }

    public boolean isSaving() {
        return backups.hasPendingRequest() || snapshotSaves.isInProgress();
    }

    public boolean hasSaveFailed() {
        return !backups.error().isEmpty() || !snapshotSaves.error().isEmpty();
    }

    /**
     * Returns the time of the last good save. A server with an RDB file counts only that, because backup jobs copy it once this
     * time advances. As in Redis, the start of the process stands in while there is none.
     */
    public long lastSaveSeconds() {
        long savedAtMs =
                snapshotSaves.isEnabled() ? snapshotSaves.savedAtMs() : backups.savedAtMs();
        return (savedAtMs > 0 ? savedAtMs : startedAtMs) / 1000;
    }

    public void useViews(Supplier<View> current) {
        views = current;
    }

    /** Returns null while the node may have an outdated view. */
    public @Nullable Member sentinelMaster() {
        return views.get().sentinelMaster();
    }

    public void useLiveCopies(Supplier<List<LiveCopy>> current) {
        copies = current;
    }

    public List<LiveCopy> liveCopies() {
        return copies.get();
    }

    /** Each copy has a stream of its own. Returns the length of the longest. */
    public static long replicationOffset(List<LiveCopy> copies) {
        return copies.stream().mapToLong(LiveCopy::sentOffset).max().orElse(0);
    }

    public void useFormat(int enabled) {
        format = enabled;
    }

    public int format() {
        return format;
    }

    /** Counts an error reply by its first word. Scripts can make up any number of those. */
    public synchronized void countError(String code) {
        boolean fits = errors.size() < ERROR_CODES_MAX || errors.containsKey(code);
        errors.merge(fits ? code : "ERR", 1L, Long::sum);
    }

    /** Counts a command that was refused before it ran. */
    public synchronized void countRejection(String command) {
        rejections.merge(command, 1L, Long::sum);
    }

    public synchronized Map<String, Long> rejections() {
        return new TreeMap<>(rejections);
    }

    public synchronized Map<String, Long> errors() {
        return new TreeMap<>(errors);
    }

    public synchronized long nextSlowLogId() {
        return slowLogIds++;
    }

    public AclLog aclLog() {
        return aclLog;
    }

    public LatencyMonitor latency() {
        return latency;
    }

    /** Returns the counters at the last {@code CONFIG RESETSTAT}. They keep counting, because metrics must not fall. */
    public NodeReport atReset() {
        return atReset;
    }

    public synchronized void resetStatistics(NodeReport current) {
        atReset = current;
        aclLog.resetCounts();
        errors.clear();
        rejections.clear();
    }
}
