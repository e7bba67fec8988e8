package io.ringkv.node.server.sync;

import io.ringkv.model.cluster.LiveCopy;
import io.ringkv.model.request.SyncHandshake;
import io.ringkv.model.request.SyncOption;
import io.ringkv.model.settings.Setting;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.rdb.RdbTarget;
import io.ringkv.runtime.RawReply;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.SnapshotSender;
import io.ringkv.runtime.auth.PasswordHash;
import io.ringkv.runtime.process.DaemonThreads;
import io.ringkv.runtime.process.FileProblem;
import io.ringkv.runtime.process.ListenOptions;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Serves each client of {@code SYNC} and {@code PSYNC} on a thread of its own, and keeps the status of the live copies. */
public final class SyncClients implements SnapshotSender {
    private static final Logger LOG = LoggerFactory.getLogger(SyncClients.class);

    /** Those that follow the cluster, and those that wait for a snapshot. */
    private static final int CLIENTS_MAX = 12;

    /** Longer than a replica must wait before its next attempt. */
    private static final Duration FAILURE_SHOWN = Duration.ofMinutes(2);

    private static final Duration REFUSAL_DELAY = Duration.ofSeconds(1);

    private static final int REPLICATION_ID_CHARS = 40;

    /** What the clients need of their node. */
    public record Node(
            String id,
            ListenOptions.Listen listen,
            int backupMemoryMib,
            ServerLoop loop,
            Supplier<View> view) {
        private static final int BUSY_PAUSE_MILLIS = 100;

        /** Like {@link #call}, for a request that takes a snapshot. It outlasts a failover or a move. */
        Reply takeSnapshot(Request.Builder request) throws IOException, InterruptedException {
            return call(request.option(Option.TIMEOUT, "15s"));
        }

        /** Sends a request to the first shard, and repeats it while that is busy. Throws an IOException with the text of an error. */
        Reply call(Request.Builder request) throws IOException, InterruptedException {
            long deadline = System.nanoTime() + RawReply.STALL_MAX.toNanos();
            try {
                while (true) {
                    Reply reply = loop.submitToShard(request.build())
                            .get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                    if (!reply.isError()) {
                        return reply;
                    }
                    if (reply.field("retry-after") == null) {
                        throw new IOException(reply.text());
                    }
                    Thread.sleep(BUSY_PAUSE_MILLIS);
                }
            } catch (ExecutionException | TimeoutException e) {
                throw new IOException(
                        "this node has not served its own request for a minute; see: kv doctor", e);
            }
        }
    }

    private final Node node;
    private final RdbSnapshots snapshots;
    private final Semaphore places = new Semaphore(CLIENTS_MAX);

    /** The oldest first. One that has stopped stays for a while, unless its replica connects again. Guarded by this. */
    private final List<ReplicaLink> links = new ArrayList<>();

    public SyncClients(Node node) {
        this.node = node;
        this.snapshots = new RdbSnapshots(node);
    }

    public synchronized List<LiveCopy> liveCopies() {
        dropStoppedLinks();
        return links.stream().map(ReplicaLink::status).toList();
    }

    private void dropStoppedLinks() {
        for (int i = links.size() - 1; i >= 0; i--) {
            boolean isTooMany = links.size() - i > 2 * CLIENTS_MAX;
            if (links.get(i).hasStoppedFor(isTooMany ? Duration.ZERO : FAILURE_SHOWN)) {
                links.remove(i);
            }
        }
    }

    @Override
    public boolean tryStart(SyncHandshake handshake, RawReply client) {
        if (!places.tryAcquire()) {
            return false;
        }
        DaemonThreads.create("sync", () -> serve(handshake, client)).start();
        return true;
    }

    private void serve(SyncHandshake handshake, RawReply client) {
        try (client) {
            if (handshake.has(SyncOption.REPLICA)) {
                serveReplica(handshake, client);
            } else {
                snapshots.send(handshake, targetOfFiles(), this::begin, client);
            }
        } catch (IOException e) {
            LOG.warn("the snapshot for {} is incomplete: {}", client, FileProblem.why(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            places.release();
        }
    }

    /** Writes the file that {@code redis-cli --rdb} gets. After an exception, the output is incomplete. */
    public void writeSnapshot(OutputStream out) throws IOException, InterruptedException {
        snapshots.write(targetOfFiles(), this::begin, out);
    }

    private Reply begin() throws IOException, InterruptedException {
        return node.takeSnapshot(Request.builder(Verb.BACKUP).argument("BEGIN"));
    }

    private RdbTarget targetOfFiles() {
        return Objects.requireNonNullElse(RdbTarget.parse(chosenTarget()), RdbTarget.DEFAULT);
    }

    private String chosenTarget() {
        return Objects.requireNonNull(node.loop.catalog().settings().find(Setting.RDB_TARGET));
    }

    private void serveReplica(SyncHandshake handshake, RawReply client)
            throws IOException, InterruptedException {
        if (handshake.has(SyncOption.PSYNC)) {
            // A replica logs an error in place of the file, but takes one in place of this line
            // for a sign that PSYNC is unknown.
            client.send(
                    "+FULLRESYNC " + PasswordHash.randomHex(REPLICATION_ID_CHARS / 2) + " 0\r\n");
        }
        RdbTarget target = RdbTarget.ofReplica(
                chosenTarget(), handshake.valkeyVersion(), handshake.has(SyncOption.REDIS_8));
        ReplicaLink link = new ReplicaLink(node, handshake, target, client);
        String refusal = register(link);
        if (refusal.isEmpty()) {
            link.run(snapshots);
        } else {
            // Redis connects again at once.
            Thread.sleep(REFUSAL_DELAY.toMillis());
            RdbSnapshots.refuse(client, refusal);
        }
    }

    /** Returns why the replica must wait; empty if it need not. */
    private synchronized String register(ReplicaLink link) {
        dropStoppedLinks();
        // Several replicas may have one name, as behind NAT, so each new link replaces only one
        // that has ended.
        ReplicaLink previous = links.stream()
                .filter(each -> each.name().equals(link.name()) && each.hasEnded())
                .findFirst()
                .orElse(null);
        if (previous != null) {
            String refusal = link.succeed(previous);
            if (!refusal.isEmpty()) {
                return refusal;
            }
            links.remove(previous);
        }
        links.add(link);
        return "";
    }
}
