package io.ringkv.node.server;

import io.ringkv.hashing.Shards;
import io.ringkv.node.directory.ShardDirectories;
import io.ringkv.node.port.StoreException;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;
import io.ringkv.runtime.ProcessShards;
import io.ringkv.runtime.process.ServerMain;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Starts, retires and stops the shards of a node. Those that have a directory start with the process. New ones start
 * once the first shard is a member. A surplus shard runs until the cluster has removed it, which it does when no
 * slot needs it any more, and only then is its directory deleted.
 */
final class RunningShards {
    private static final Logger LOG = LoggerFactory.getLogger(RunningShards.class);

    /** Stays below the timeout of the whole shutdown. */
    private static final long HANDOFF_TIMEOUT_SECONDS = 7;

    private final Shard.Host host;
    private final ProcessShards group;
    private final AllShards allShards;
    private final ShardDirectories directories;
    private final Shard.Opened first;
    private final Consumer<Throwable> onFailure;
    private final NavigableMap<Integer, Shard> running = new ConcurrentSkipListMap<>();
    private final AtomicBoolean mayStartNew = new AtomicBoolean();
    private final Set<Integer> retired = new HashSet<>();
    private volatile boolean stopping;

    RunningShards(
            Shard.Host host,
            ProcessShards group,
            ShardDirectories directories,
            Shard.Opened first,
            Consumer<Throwable> onFailure) {
        this.host = host;
        this.group = group;
        this.allShards = new AllShards(group);
        this.directories = directories;
        this.first = first;
        this.onFailure = onFailure;
    }

    synchronized void startExisting() {
        directories.finishDeleting();
        // Reading the stores takes most of the start.
        directories.existing().parallelStream().forEach(index -> running.put(index, open(index)));
        // Collect garbage before clients wait. The first collection under load has to move all
        // long-lived objects; after this one it takes a tenth of the time.
        if (!host.settings().heap().isShared()) {
            System.gc();
        }
        running.descendingMap().values().forEach(Shard::start);
    }

    private Shard open(int index) {
        if (index > 0) {
            group.answerWith(allShards);
        }
        Path directory = directories.of(index);
        Shard.Opened opened = index == 0
                ? first
                : Shard.Opened.of(
                        host.settings(),
                        group,
                        index,
                        first.store().openShard(host.settings(), index, directory),
                        directory,
                        onFailure);
        return new Shard(host, opened, view -> viewSaved(index, view));
    }

    private String node() {
        return first.store().directory().nodeId();
    }

    private void viewSaved(int index, View view) {
        Member self = view.member(Shards.id(node(), index));
        if (self == null || self.incarnation() != host.incarnation()) {
            return;
        }
        if (index == 0 && mayStartNew.compareAndSet(false, true)) {

            change(() -> startMissing(view));
        } else if (index < host.count().configured() && self.isUp()) {
            group.serveClients(index);
        } else if (index >= host.count().configured() && self.state() == MemberState.REMOVED) {
            change(() -> retire(index));
        }
    }

    /** Runs on a new thread, because the shard's own threads must not wait for disks or for each other. */
    private void change(Runnable change) {
        new Thread(
                        () -> {
                            try {
                                change.run();
                            } catch (StoreException e) {
                                onFailure.accept(new ServerMain.OperatorError(
                                        String.valueOf(e.getMessage()), e));
                            }
                        },
                        "shards")
                .start();
    }

    /**
     * A shard that is still a member starts even if it is surplus and its directory is gone. Its slots would otherwise
     * wait for a store that never returns.
     */
    private synchronized void startMissing(View view) {
        List<Integer> members =
                view.shardsOf(node()).stream().map(Member::shard).toList();
        for (int index = 1; index < Shards.MAX && !stopping; index++) {
            boolean isWanted = index < host.count().configured() || members.contains(index);
            if (isWanted && !running.containsKey(index) && !retired.contains(index)) {
                directories.create(index);
                Shard shard = open(index);
                running.put(index, shard);
                shard.start();
            }
        }
    }

    private synchronized void retire(int index) {
        Shard shard = stopping ? null : running.remove(index);
        if (shard != null) {
            retired.add(index);
            shard.close();
            host.shared().subscriptions().forget(index);
            directories.delete(index);
            LOG.info("the data of shard {} has moved, and its directory is deleted", index);
        }
    }

    /** Returns the time in slow writes to the stores. */
    long stalledNanos() {
        return running.values().stream().mapToLong(Shard::stalledNanos).sum();
    }

    boolean isIsolated() {
        return running.values().stream().anyMatch(Shard::isIsolated);
    }

    boolean hasCoordinator() {
        return running.firstEntry().getValue().hasCoordinator();
    }

    /** See {@link Shard#currentView}. */
    View currentView() {
        return running.firstEntry().getValue().currentView();
    }

    void handOffSlots(long serveNanosMin) {
        stopping = true;
        List<Shard> shards = all();
        CountDownLatch finished = new CountDownLatch(shards.size());
        shards.forEach(shard -> shard.beginShutdown(serveNanosMin, finished::countDown));
        try {
            if (!finished.await(HANDOFF_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("this node stops before all of its slots were handed over");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for a change that is in progress. */
    private synchronized List<Shard> all() {
        return List.copyOf(running.values());
    }

    /** The first shard is the last to close, because its lock protects the whole data directory. */
    void close() {
        stopping = true;
        List<Shard> shards = all();
        shards.subList(1, shards.size()).parallelStream().forEach(Shard::close);
        shards.get(0).close();
    }
}
