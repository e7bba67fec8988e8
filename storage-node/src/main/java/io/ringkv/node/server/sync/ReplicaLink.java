package io.ringkv.node.server.sync;

import io.ringkv.model.cluster.LiveCopy;
import io.ringkv.model.request.CopyStep;
import io.ringkv.model.request.SyncHandshake;
import io.ringkv.model.request.SyncOption;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.collection.CommandSink;
import io.ringkv.redis.rdb.RdbTarget;
import io.ringkv.runtime.RawReply;
import io.ringkv.runtime.process.FileProblem;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The connection of a Redis that follows the cluster: sends it a snapshot and then the changes, and reads its acknowledgements. */
final class ReplicaLink {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLink.class);

    /** A replica tries again every second, and each attempt costs a snapshot. */
    private static final Duration RETRY_DELAY_MAX = Duration.ofMinutes(1);

    private static final String DISCONNECTED = "its connection was closed";
    private static final int MARKS_MAX = 1_024;
    private static final byte[] GET_ACK =
            RespArray.encode(CommandSink.words("REPLCONF", "GETACK", "*"));
    private static final byte[] PING = RespArray.encode(CommandSink.words("PING"));

    /** Once the replica has reached this offset, it has every write that was acknowledged before this time. */
    private record Mark(long offset, long asOf) {}

    private final SyncClients.Node node;
    private final SyncHandshake handshake;
    private final RdbTarget target;
    private final RawReply client;
    private final String host;
    private final CountDownLatch loaded = new CountDownLatch(1);

    private volatile String id = "";
    private volatile long heardAt;
    private volatile boolean mustBeHeard;

    // Guarded by this.
    private final Deque<Mark> marks = new ArrayDeque<>();
    private LiveCopy.State state = LiveCopy.State.LOADING;
    private long followedAt = System.nanoTime();
    private long asOf = followedAt;
    private long sent;
    private long acknowledged;
    private String problem = "";
    private long stoppedAt;
    private Duration retryDelay = Duration.ofSeconds(1);

    ReplicaLink(SyncClients.Node node, SyncHandshake handshake, RdbTarget target, RawReply client) {
        this.node = node;
        this.handshake = handshake;
        this.target = target;
        this.client = client;
        this.host = handshake.host().isEmpty() ? client.host() : handshake.host();
    }

    /** Is the same for the next connection of the same replica. */
    String name() {
        return handshake.port() == 0 ? client.toString() : client.host() + " " + status().address();
    }

    synchronized LiveCopy status() {
        return new LiveCopy(
                host,
                handshake.port(),
                state,
                acknowledged,
                sent,
                (System.nanoTime() - asOf) / 1_000_000,
                problem);
    }

    boolean hasEnded() {
        return !client.isOpen() || hasStoppedFor(Duration.ZERO);
    }

    synchronized boolean hasStoppedFor(Duration time) {
        return state == LiveCopy.State.STOPPED && System.nanoTime() - stoppedAt >= time.toNanos();
    }

    /** Takes the place of the replica's previous link. Returns why it may not yet; otherwise an empty text. */
    String succeed(ReplicaLink previous) {
        synchronized (previous) {
            if (previous.state != LiveCopy.State.STOPPED
                    || !previous.target.toString().equals(target.toString())) {
                return "";
            }
            if (!previous.hasStoppedFor(previous.retryDelay)) {
                return "the live copy has stopped, and is tried again within a minute: "
                        + previous.problem;
            }
            problem = previous.problem;
            retryDelay =
                    Collections.min(List.of(previous.retryDelay.multipliedBy(2), RETRY_DELAY_MAX));
            return "";
        }
    }

    /** Returns when the copy has stopped. */
    void run(RdbSnapshots snapshots) throws InterruptedException {
        client.listen(() -> heardAt = System.nanoTime(), this::received);
        client.everySecond(this::keepAlive);
        String failure = "this node has failed; see its log";
        try {
            snapshots.send(handshake, target, this::follow, client);
            awaitLoad();
            sendChanges();
            failure = DISCONNECTED;
        } catch (IOException e) {
            failure = status().state() == LiveCopy.State.ONLINE && !client.isOpen()
                    ? DISCONNECTED
                    : FileProblem.why(e);
        } finally {
            stop(failure);
        }
    }

    private Reply follow() throws IOException, InterruptedException {
        synchronized (this) {
            followedAt = System.nanoTime();
        }
        Reply snapshot = node.takeSnapshot(CopyStep.FOLLOW.request(target.toString()));
        id = String.valueOf(snapshot.field("backup"));
        return snapshot;
    }

    /** A replica finds the end mark of a file only if nothing follows it. */
    private void awaitLoad() throws IOException, InterruptedException {
        heardAt = System.nanoTime();
        mustBeHeard = true;
        while (handshake.has(SyncOption.END_MARK) && !loaded.await(1, TimeUnit.SECONDS)) {
            if (!client.isOpen()) {
                throw new IOException(
                        "the replica has not loaded the snapshot for " + target + "; see its log");
            }
        }
        synchronized (this) {
            state = LiveCopy.State.ONLINE;
            problem = "";
            retryDelay = Duration.ofSeconds(1);
            asOf = followedAt;
        }
        LOG.info("{} is a live copy now", status().address());
    }

    private void sendChanges() throws IOException, InterruptedException {
        long lastAsOfMicros = 0;
        while (client.isOpen()) {
            Reply changes = node.call(CopyStep.CHANGES.request(id));
            byte[] commands = Objects.requireNonNull(changes.block());
            long asOfMicros = changes.longField(CopyStep.AS_OF, 0);
            send(commands);
            if (asOfMicros > lastAsOfMicros) {
                lastAsOfMicros = asOfMicros;
                mark(asOfMicros);
                send(GET_ACK);
            } else if (commands.length == 0) {
                send(PING);
            }
        }
    }

    private void send(byte[] commands) throws IOException, InterruptedException {
        synchronized (this) {
            sent += commands.length;
        }
        client.send(commands, commands.length);
    }

    private synchronized void mark(long asOfMicros) {
        if (marks.size() == MARKS_MAX) {
            marks.removeLast();
        }
        marks.add(new Mark(sent, followedAt + 1_000 * asOfMicros));
    }

    private synchronized void received(List<byte[]> command) {
        if (command.size() < 3
                || !new String(command.get(1), StandardCharsets.US_ASCII).equalsIgnoreCase("ACK")
                || !WholeNumber.isNumber(command.get(2))) {
            return;
        }
        loaded.countDown();
        acknowledged = WholeNumber.parse(command.get(2));
        while (!marks.isEmpty() && marks.element().offset <= acknowledged) {
            asOf = marks.remove().asOf;
        }
    }

    private void keepAlive() {
        if (mustBeHeard && System.nanoTime() - heardAt > RawReply.STALL_MAX.toNanos()) {
            LOG.warn("the live copy {} has sent nothing for a minute", status().address());
            client.close();
        } else {
            submit(CopyStep.KEEP);
        }
    }

    /** If the request fails, the copy times out, and the next request for changes reports that. */
    private void submit(CopyStep step) {
        if (!id.isEmpty()) {
            var unused = node.loop().submitToShard(step.request(id).build());
        }
    }

    private void stop(String failure) {
        submit(CopyStep.UNFOLLOW);
        synchronized (this) {
            state = LiveCopy.State.STOPPED;
            problem = failure;
            stoppedAt = System.nanoTime();
        }
        LOG.warn("the live copy {} has stopped: {}", status().address(), failure);
    }
}
