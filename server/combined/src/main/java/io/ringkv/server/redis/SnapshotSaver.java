package io.ringkv.server.redis;

import io.ringkv.node.server.NodeProcess;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.state.SavePoints;
import io.ringkv.redis.state.SnapshotSaves;
import io.ringkv.runtime.process.AtomicFile;
import io.ringkv.runtime.process.FileProblem;
import io.ringkv.runtime.process.OwnerOnlyFiles;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Writes {@code dir/dbfilename} for the {@code SAVE} and {@code BGSAVE} of this server's clients, at its save points, and before it stops. */
final class SnapshotSaver {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSaver.class);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMinutes(1);

    /** The data may be larger than memory, so save points get only about a tenth of the time. */
    private static final int PAUSE_PER_DURATION = 10;

    /** The counters of this server's changes, as a primary and as a replica. */
    private static final List<String> CHANGE_COUNTERS = List.of("writes", "records-applied");

    private final Path file;
    private final Path temporary;
    private final KnownFiles known;
    private final NodeProcess node;
    private long savedAt = System.nanoTime();
    private long changesSaved;
    private long nextCheckAt = savedAt;

    SnapshotSaver(String id, Path file, KnownFiles known, NodeProcess node) {
        this.file = file;
        this.temporary = file.resolveSibling("temp-ringkv-" + id + ".rdb");
        this.known = known;
        this.node = node;
    }

    /** Serves the requests until the thread is interrupted. */
    void run() throws InterruptedException {
        SnapshotSaves saves = node.snapshotSaves();
        while (true) {
            Thread.sleep(POLL.toMillis());
            if (hasReachedSavePoint()) {
                long unused = saves.request();
            }
            if (saves.tryBegin()) {
                long began = System.nanoTime();
                long changes = changes();
                try {
                    save();
                    savedAt = System.nanoTime();
                    changesSaved = changes;
                    nextCheckAt = savedAt + PAUSE_PER_DURATION * (savedAt - began);
                    LOG.info("saved {}", file);
                    saves.succeed(System.currentTimeMillis());
                } catch (IOException e) {
                    String error = file + " cannot be saved: " + FileProblem.why(e);
                    LOG.warn(error);
                    saves.fail(error);
                    nextCheckAt = System.nanoTime() + PAUSE_AFTER_FAILURE.toNanos();
                }
            }
        }
    }

    /** As in Redis, the file then has every acknowledged write. That is impossible while other servers go on. */
    void saveBeforeStop() throws InterruptedException {
        SnapshotSaves saves = node.snapshotSaves();
        if (saves.savePoints().isEmpty() || node.view().byNode().members().size() > 1) {
            return;
        }
        LOG.info("saving {} before the stop", file);
        node.holdWrites();
        long number = saves.request();
        while (!saves.hasEnded(number)) {
            Thread.sleep(POLL.toMillis());
        }
    }

    private boolean hasReachedSavePoint() {
        long now = System.nanoTime();
        if (now - nextCheckAt < 0) {
            return false;
        }
        nextCheckAt = now + TimeUnit.SECONDS.toNanos(1);
        Duration elapsed = Duration.ofNanos(now - savedAt);
        SavePoints points = node.snapshotSaves().savePoints();
        return points.isDue(elapsed, Long.MAX_VALUE)
                && points.isDue(elapsed, changes() - changesSaved);
    }

    private long changes() {
        return node.submit(Request.of(Verb.STATS)).join().items().stream()
                .filter(item -> CHANGE_COUNTERS.contains(item.word(0)))
                .mapToLong(item -> Long.parseLong(item.word(1)))
                .sum();
    }

    private void save() throws IOException, InterruptedException {
        Files.deleteIfExists(temporary);
        try {
            write();
            keepFileOfRedis();
            known.replaceSnapshot(temporary, () -> {
                Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
                AtomicFile.syncDirectory(file.getParent());
            });
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private void write() throws IOException, InterruptedException {
        try (FileChannel channel = OwnerOnlyFiles.create(temporary)) {
            node.writeSnapshot(Channels.newOutputStream(channel));
            if (OwnerOnlyFiles.isPosix(file) && Files.exists(file)) {
                // A backup job may run as another user.
                Files.setPosixFilePermissions(temporary, Files.getPosixFilePermissions(file));
            }
            channel.force(true);
        }
    }

    /** The file may have data that was left out of the load, and it is the way back. */
    private void keepFileOfRedis() throws IOException {
        Path kept = file.resolveSibling(file.getFileName() + ".before-ringkv");
        if (known.hasSaved() || !Files.exists(file) || Files.exists(kept)) {
            return;
        }
        try {
            Files.createLink(kept, file);
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("{} is copied, because it cannot be linked", file, e);
            Path copy = temporary.resolveSibling(temporary.getFileName() + ".copy");
            Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            try (FileChannel channel = FileChannel.open(copy)) {
                channel.force(true);
            }
            Files.move(copy, kept, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
