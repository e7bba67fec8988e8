package io.ringkv.node.server.sync;

import io.ringkv.protocol.LiveCopy;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.access.Setting;
import io.ringkv.protocol.request.SyncHandshake;
import io.ringkv.protocol.request.SyncOption;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.rdb.RdbTarget;
import io.ringkv.runtime.RawReply;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.SnapshotSender;
import io.ringkv.runtime.auth.PasswordHash;
import io.ringkv.runtime.process.FileProblem;
import io.ringkv.runtime.process.ListenOptions;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    private static final int REPLICATION_ID_CHARS = 40;

    /** What the clients need of their node. */
    public record Node(
            String id,
            ListenOptions.Listen listen,
            int backupMemoryMib,
            ServerLoop loop,
            Supplier<View> view) {
        private static final int REPLY_SECONDS_MAX = 60;

        /** Sends a request to the first shard. Throws an IOException with the text of an error. */
        Reply call(Request.Builder request) throws IOException, InterruptedException {
            try {
                Reply reply = loop.submitToShard(request.build())
                        .get(REPLY_SECONDS_MAX, TimeUnit.SECONDS);
                if (reply.isError()) {
                    throw new IOException(reply.text());
                }
                return reply;
            } catch (ExecutionException | TimeoutException e) {
                throw new IOException(
                        "this node does not answer its own requests; its disk may hang", e);
            }
        }
    }

    private final Node node;
    private final RdbSnapshots snapshots;
    private final Semaphore places = new Semaphore(CLIENTS_MAX);

    /** The newest link of each replica, by its address. One that has failed stays for a while. Guarded by this. */
    private final Map<String, ReplicaLink> links = new LinkedHashMap<>();

    public SyncClients(Node node) {
        this.node = node;
        this.snapshots = new RdbSnapshots(node);
    }

    public synchronized List<LiveCopy> liveCopies() {
        links.values().removeIf(ReplicaLink::isObsolete);
        return links.values().stream().map(ReplicaLink::status).toList();
    }

    @Override
    public boolean tryStart(SyncHandshake handshake, RawReply client) {
        if (!places.tryAcquire()) {
            return false;
        }
        Thread thread = new Thread(() -> serve(handshake, client), "sync");
        thread.setDaemon(true);
        thread.start();
        return true;
    }

    private void serve(SyncHandshake handshake, RawReply client) {
        try (client) {
            if (handshake.has(SyncOption.REPLICA)) {
                serveReplica(handshake, client);
            } else {
                String target = Objects.requireNonNull(
                        node.loop.users().settings().find(Setting.RDB_TARGET));
                snapshots.send(
                        handshake,
                        Objects.requireNonNull(RdbTarget.parse(target)),
                        () -> node.call(Request.builder(Verb.BACKUP).argument("BEGIN")),
                        client);
            }
        } catch (IOException e) {
            LOG.warn("the snapshot for {} is incomplete: {}", client, FileProblem.why(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            places.release();
        }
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
                node.loop.users().settings().values().get(Setting.RDB_TARGET),
                handshake.valkeyVersion(),
                handshake.has(SyncOption.REDIS_8));
        ReplicaLink link = new ReplicaLink(node, handshake, target, client);
        String refusal = register(link);
        if (refusal.isEmpty()) {
            link.run(snapshots);
        } else {
            RdbSnapshots.refuse(client, refusal);
        }
    }

    /** Returns why the replica must wait; empty if it need not. */
    private synchronized String register(ReplicaLink link) {
        links.values().removeIf(ReplicaLink::isObsolete);
        ReplicaLink previous = links.get(link.name());
        String refusal = previous == null ? "" : link.succeed(previous);
        if (refusal.isEmpty()) {
            links.put(link.name(), link);
        }
        if (links.size() > 2 * CLIENTS_MAX) {
            links.values().removeIf(each -> each.status().state() == LiveCopy.State.STOPPED);
        }
        return refusal;
    }
}
