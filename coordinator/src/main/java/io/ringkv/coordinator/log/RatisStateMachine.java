package io.ringkv.coordinator.log;

import io.ringkv.coordinator.port.LogEvents;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.process.AtomicFile;

import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Passes each committed entry of Ratis to the core's event loop, in order and once. Ratis sees a state machine, but the
 * state is the core's. A snapshot requests the core's state after all delivered entries, so it matches exactly the last
 * of them.
 */
final class RatisStateMachine extends BaseStateMachine {
    private static final long SNAPSHOT_SECONDS_MAX = 10;

    private final ServerLoop loop;
    private final Path dataDir;
    private final Consumer<Throwable> onFailure;
    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final CountDownLatch becameLeader = new CountDownLatch(1);
    /** Ratis stores files from other members here; the directory is missing until the first one arrives. */
    private Path receivedFilesDir = Path.of("");
    /** This future never completes normally. It fails when the log closes, which ends the wait for a snapshot. */
    private final CompletableFuture<byte[]> closing = new CompletableFuture<>();

    /** @param dataDir the coordinator's data directory, for messages */
    RatisStateMachine(ServerLoop loop, Path dataDir, Consumer<Throwable> onFailure) {
        this.loop = loop;
        this.dataDir = dataDir;
        this.onFailure = onFailure;
    }

    private void notifyCore(Consumer<LogEvents> event) {
        loop.execute(actor -> event.accept((LogEvents) actor));
    }

    boolean awaitLeading(long seconds) throws InterruptedException {
        return becameLeader.await(seconds, TimeUnit.SECONDS);
    }

    // Snapshots

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage)
            throws IOException {
        super.initialize(server, group, raftStorage);
        deleteUnfinished(raftStorage.getStorageDir().getStateMachineDir().toPath());
        storage.init(raftStorage);
        receivedFilesDir = raftStorage.getStorageDir().getTmpDir().toPath();
        getLifeCycle().startAndTransition(this::restore, IOException.class);
    }

    /**
     * Deletes snapshots without a digest, which a crash has left incomplete. The log still has all of their entries.
     */
    private static void deleteUnfinished(Path snapshots) throws IOException {
        if (!Files.isDirectory(snapshots)) {
            return;
        }
        try (DirectoryStream<Path> all = Files.newDirectoryStream(snapshots, "snapshot.*")) {
            for (Path file : all) {
                String name = file.toString();
                boolean isDigest = name.endsWith(MD5FileUtil.MD5_SUFFIX);
                if (!isDigest && !Files.exists(Path.of(name + MD5FileUtil.MD5_SUFFIX))) {
                    Files.delete(file);
                }
            }
        }
    }

    /**
     * Prepares for a snapshot of another member, which is about to replace the current one. No entry is applied until
     * then. The snapshot is synced here because Ratis syncs only its digest and then drops the log that it replaces.
     */
    @Override
    public void pause() {
        try {
            ReceivedSnapshot.sync(receivedFilesDir);
        } catch (IOException e) {
            throw new UncheckedIOException("a snapshot that was received cannot be synced", e);
        }
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    /** Continues with the new snapshot. */
    @Override
    public void reinitialize() throws IOException {
        storage.loadLatestSnapshot();
        getLifeCycle().startAndTransition(this::restore, IOException.class);
    }

    private void restore() throws IOException {
        SingleFileSnapshotInfo snapshot = storage.getLatestSnapshot();
        if (snapshot == null) {
            return;
        }
        File file = snapshot.getFile().getPath().toFile();
        MD5Hash saved = snapshot.getFile().getFileDigest();
        if (saved != null) {
            MD5FileUtil.verifySavedMD5(file, saved);
        }
        byte[] bytes = Files.readAllBytes(file.toPath());
        setLastAppliedTermIndex(snapshot.getTermIndex());
        notifyCore(core -> core.restored(loop.now(), bytes));
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public @Nullable SingleFileSnapshotInfo getLatestSnapshot() {
        return storage.getLatestSnapshot();
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex last = getLastAppliedTermIndex();
        CompletableFuture<byte[]> state = new CompletableFuture<>();
        notifyCore(core -> state.complete(core.snapshot()));
        File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
        try {
            // The digest follows later, and a file without a digest does not count as a snapshot.
            AtomicFile.writeInPlace(
                    file.toPath(),
                    state.applyToEither(closing, Function.identity())
                            .get(SNAPSHOT_SECONDS_MAX, TimeUnit.SECONDS));
        } catch (TimeoutException | ExecutionException e) {
            throw new IOException("the core did not provide its state for a snapshot in time", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while taking a snapshot", e);
        }
        MD5Hash digest = MD5FileUtil.computeAndSaveMd5ForFile(file);
        storage.updateLatestSnapshot(
                new SingleFileSnapshotInfo(new FileInfo(file.toPath(), digest), last));
        return last.getIndex();
    }

    // Entries

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        byte[] bytes = entry.getStateMachineLogEntry().getLogData().toByteArray();
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        notifyCore(core -> core.committed(loop.now(), bytes));
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    // Leadership

    /** Ratis calls this once all entries of earlier terms are applied. */
    @Override
    public void notifyLeaderReady() {
        notifyCore(core -> core.leading(loop.now(), true));
        becameLeader.countDown();
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        notifyCore(core -> core.leading(loop.now(), false));
    }

    /**
     * Prepares for the shutdown of this member, which is no error from now on. No snapshot waits any more, because the
     * core may be gone.
     */
    void closing() {
        closing.completeExceptionally(new IOException("the log is being closed"));
    }

    /** Ratis calls this when the other members have told this one to shut down, or when it cannot continue. */
    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean all) {
        if (!closing.isDone()) {
            onFailure.accept(new IOException("the other coordinators have removed this one, or its"
                    + " log has failed; to bring it back, remove " + dataDir
                    + ", start it, and: kv coordinators add"));
        }
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto failed) {
        onFailure.accept(new IOException("the metadata log failed: " + cause.getMessage(), cause));
    }
}
