package io.ringkv.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.access.Catalog;
import io.ringkv.node.directory.DataDirectory;
import io.ringkv.node.directory.OpenOptions;
import io.ringkv.node.directory.SavedView;
import io.ringkv.node.port.DiskEvents;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.StoreKind;
import io.ringkv.node.store.rocksdb.RocksDbConfig;
import io.ringkv.node.store.rocksdb.RocksDbStore;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.View;
import io.ringkv.runtime.ServerLoop;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

class FileNodeDiskTest {
    private static final OpenOptions N1 = new OpenOptions("n1", null, false, StoreKind.ROCKSDB);

    @TempDir
    Path path;

    @Test
    void a_corrupt_disk_stops_the_process_and_is_suspect_at_its_next_start() throws Exception {
        BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();
        StoreException corruption =
                new StoreException(StoreException.Kind.CORRUPT, "rows are gone");
        ServerLoop loop = ServerLoop.create("test", Limits.DEFAULT, failures::add);
        try (DataDirectory directory = DataDirectory.open(path, N1);
                RocksDbStore store =
                        RocksDbStore.open(directory.storePath(), RocksDbConfig.DEFAULT)) {
            OpenStore opened = new OpenStore(directory, store, new AtomicInteger(1));
            try (FileNodeDisk disk =
                    new FileNodeDisk(opened, loop, View.none(), view -> {}, failures::add)) {
                disk.markSuspectAndExit(corruption);
            }
        } finally {
            loop.close();
        }
        assertThat(failures.poll(10, TimeUnit.SECONDS)).isSameAs(corruption);
        try (DataDirectory reopened = DataDirectory.open(path, N1)) {
            assertThat(reopened.health()).isEqualTo(StoreHealth.SUSPECT);
        }
    }

    @Test
    void coalesced_views_are_all_reported_as_saved_once_the_newest_is() throws Exception {
        BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();
        ServerLoop loop = ServerLoop.create("test", Limits.DEFAULT, failures::add);
        SavedViews listener = new SavedViews();
        loop.run(listener);
        try (DataDirectory directory = DataDirectory.open(path, N1);
                RocksDbStore store =
                        RocksDbStore.open(directory.storePath(), RocksDbConfig.DEFAULT);
                FileNodeDisk disk = new FileNodeDisk(
                        new OpenStore(directory, store, new AtomicInteger(1)),
                        loop,
                        View.none(),
                        view -> {},
                        failures::add)) {
            synchronized (directory) {
                // The first save may have started already; it waits for the directory's lock.
                for (long epoch = 1; epoch <= 4; epoch++) {
                    disk.saveView(view(epoch));
                }
            }
            assertThat(listener.saved.poll(10, TimeUnit.SECONDS)).isEqualTo(1);
            for (long epoch = 2; epoch <= 4; epoch++) {
                assertThat(listener.saved.poll(10, TimeUnit.SECONDS)).isEqualTo(epoch);
                assertThat(directory.savedView().map(SavedView::epoch)).contains(4L);
            }
        } finally {
            loop.close();
        }
        assertThat(failures).isEmpty();
    }

    @Test
    void a_failed_save_is_not_reported_as_saved_by_a_later_one() throws Exception {
        BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();
        ServerLoop loop = ServerLoop.create("test", Limits.DEFAULT, failures::add);
        SavedViews listener = new SavedViews();
        loop.run(listener);
        try (DataDirectory directory = DataDirectory.open(path.resolve("gone"), N1);
                RocksDbStore store =
                        RocksDbStore.open(path.resolve("store"), RocksDbConfig.DEFAULT);
                FileNodeDisk disk = new FileNodeDisk(
                        new OpenStore(directory, store, new AtomicInteger(1)),
                        loop,
                        View.none(),
                        view -> {},
                        failures::add)) {
            Files.move(path.resolve("gone"), path.resolve("elsewhere"));
            synchronized (directory) {
                disk.saveView(view(1));
                disk.saveView(view(2));
            }
            assertThat(failures.poll(10, TimeUnit.SECONDS)).isNotNull();
            assertThat(failures.poll(10, TimeUnit.SECONDS)).isNotNull();
            Files.move(path.resolve("elsewhere"), path.resolve("gone"));
        } finally {
            loop.close();
        }
        assertThat(listener.saved).isEmpty();
    }

    @Test
    void a_view_does_not_wait_for_a_sync() throws Exception {
        BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();
        ServerLoop loop = ServerLoop.create("test", Limits.DEFAULT, failures::add);
        SavedViews listener = new SavedViews();
        loop.run(listener);
        CountDownLatch synced = new CountDownLatch(1);
        try (DataDirectory directory = DataDirectory.open(path, N1);
                RocksDbStore store =
                        RocksDbStore.open(directory.storePath(), RocksDbConfig.DEFAULT);
                FileNodeDisk disk = new FileNodeDisk(
                        new OpenStore(directory, store, new AtomicInteger(1)),
                        loop,
                        View.none(),
                        view -> {},
                        failures::add)) {
            disk.submit(() -> awaitLatch(synced));
            disk.saveView(view(1));
            assertThat(listener.saved.poll(10, TimeUnit.SECONDS)).isEqualTo(1);
            synced.countDown();
        } finally {
            synced.countDown();
            loop.close();
        }
        assertThat(failures).isEmpty();
    }

    private static void awaitLatch(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static View view(long epoch) {
        return new View("c", "", epoch, 3, 100, List.of(), List.of(), EpochGaps.NONE);
    }

    private static final class SavedViews implements Actor, DiskEvents {
        final BlockingQueue<Long> saved = new LinkedBlockingQueue<>();

        @Override
        public void catalogSaved(long now, Catalog catalog) {}

        @Override
        public void viewSaved(long now, long epoch) {
            saved.add(epoch);
        }

        @Override
        public void synced(long now, long batch) {
            throw new AssertionError("views are saved, not synced");
        }

        @Override
        public void start(long now) {}

        @Override
        public void accepted(long now, long connection) {}

        @Override
        public void request(long now, long connection, long sequence, Request request) {}

        @Override
        public void connected(long now, long connection) {}

        @Override
        public void reply(long now, long connection, Reply reply) {}

        @Override
        public void push(long now, long connection, Push push) {}

        @Override
        public void disconnected(long now, long connection) {}

        @Override
        public void tick(long now) {}

        @Override
        public void endTurn(long now) {}
    }
}
