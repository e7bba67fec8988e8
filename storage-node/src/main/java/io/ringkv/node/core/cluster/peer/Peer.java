package io.ringkv.node.core.cluster.peer;

import io.ringkv.model.actor.Network;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Disk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * This node's connection to one other node. It carries tagged requests and one ordered replication stream of records
 * and slot transfers. Positions in the stream start at 0 with every connection. {@link Peers} reconnects.
 */
public final class Peer {
    private static final int MESSAGE_BYTES_MAX = 16 << 20;
    private static final int RECORD_BUFFER_INITIAL_BYTES = 8 << 10;
    private static final int RECORD_BUFFER_RETAINED_BYTES_MAX = 1 << 20;
    // What a large request may take to arrive: 10 MB/s, and a receiver whose code is not compiled
    // yet.
    private static final long TRANSIT_NANOS_PER_BYTE = 100;
    private static final long TRANSIT_NANOS_PER_KEY = 100_000;
    private static final long TRANSIT_NANOS_MIN = 100_000_000;
    private static final long TRANSIT_NANOS_MAX = 15_000_000_000L;

    /** Receives the result of one request to a peer. */
    public interface ReplyHandler {
        void reply(Reply reply);

        /** The connection broke after the request was sent, so its outcome is unknown. */
        void lost();
    }

    /** A message in the stream, or the records of one operation. */
    public interface StreamEntry {
        /** @param streamPosition the entry's last one */
        void acknowledged(long streamPosition);

        /** Prefetches the data that the acknowledgement will need into the CPU cache. The result is meaningless. */
        default long prefetch() {
            return 0;
        }

        /** Whether this is a chunk of a slot transfer. Transfers have their own in-flight limit. */
        default boolean isTransferChunk() {
            return false;
        }
    }

    /**
     * A read confirmation that stays valid for a fixed time.
     *
     * @param round the round of the confirmation, which is the time at which the request was sent
     * @param epoch the epoch in which the lease was requested; the lease does not cover terms that started later
     */
    public record Lease(long round, long epoch) {
        static final Lease NONE = new Lease(0, 0);
    }

    /** @param end the stream position after the entry */
    private record Sent(StreamEntry entry, long end, int bytes) {}

    private static final String STREAM_TAG = "s";

    private final Network network;
    private final String id;
    private final Reservation backlogMemory;
    private long connection = -1;
    private boolean ready;
    private boolean hasFailed;
    private String dataId = "";
    private long incarnation;
    private long messageBytesMax = Long.MAX_VALUE;
    private long lastReceivedAt;
    private long nextTag;
    private final Map<String, ReplyHandler> pendingHandlers = new LinkedHashMap<>();
    private long transitNanos;
    private final Deque<Sent> inFlight = new ArrayDeque<>();
    private long firstInFlight;
    private long nextPosition;
    private long inFlightBytes;
    private boolean hasOverflowed;
    private long transferBytes;
    private int transferChunks;

    /** The end of the stream at {@link #lagMarkedAt}. */
    private long lagMark;

    private long lagMarkedAt;

    /** The first unacknowledged position at {@link #progressedAt}. */
    private long progressMark;

    private long progressedAt;

    /** The end of the stream at {@link #drainsSince}. */
    private long drainMark;

    private long drainsSince;

    private byte[] records = new byte[RECORD_BUFFER_INITIAL_BYTES];
    private int recordsLength;
    private int recordsCount;
    /** The size of the records that {@link #endOperation} will cover. */
    private int operationBytes;

    private long confirmedRound;
    private boolean isConfirming;
    private Lease lease = Lease.NONE;
    private final PeerSyncs syncs = new PeerSyncs(this);
    private final StoreOverLimit storeOverLimit = new StoreOverLimit();
    private final RoundTrip roundTrip = new RoundTrip();

    /** Accumulates the results of prefetches, so that the JIT compiler does not eliminate the reads. */
    @SuppressWarnings("UnusedVariable")
    private long prefetchSink;

    /** @param backlogMemory takes the unacknowledged bytes, of this peer and of others */
    public Peer(Network network, String id, Reservation backlogMemory) {
        this.backlogMemory = backlogMemory;
        this.network = network;
        this.id = id;
    }

    public String id() {
        return id;
    }

    long connection() {
        return connection;
    }

    void connecting(long newConnection) {
        connection = newConnection;
        ready = false;
    }

    /** Completes the handshake. The stream starts at position 0. */
    void opened(long now, String peerDataId, long peerIncarnation, long peerMessageBytesMax) {
        ready = true;
        dataId = peerDataId;
        incarnation = peerIncarnation;
        messageBytesMax = peerMessageBytesMax;
        lastReceivedAt = now;
    }

    /** Resets the connection state and reports an unknown outcome to all pending requests. */
    void closed() {
        hasFailed = true;
        connection = -1;
        ready = false;
        storeOverLimit.forget();

        inFlight.clear();
        firstInFlight = 0;
        nextPosition = 0;
        addInFlight(-inFlightBytes);
        lagMark = 0;
        drainMark = 0;
        transferBytes = 0;
        transferChunks = 0;
        recordsLength = 0;
        recordsCount = 0;
        List<ReplyHandler> lost = new ArrayList<>(pendingHandlers.values());
        pendingHandlers.clear();

        lost.forEach(ReplyHandler::lost);
    }

    public boolean ready() {
        return ready;
    }

    /** Whether a connection has failed, and no later one is open. The first attempt to connect is no failure. */
    public boolean isUnreachable() {
        return hasFailed && !ready;
    }

    public String dataId() {
        return dataId;
    }

    public Disk disk() {
        return new Disk(id, dataId);
    }

    public long incarnation() {
        return incarnation;
    }

    /** Returns the size of the largest request or reply that the peer's heap allows. */
    long messageBytesMax() {
        return messageBytesMax;
    }

    public long lastReceivedAt() {
        return lastReceivedAt;
    }

    public void markReceived(long now) {
        lastReceivedAt = now;
    }

    /** Returns the newest round of read confirmations that this peer has confirmed on any connection. */
    public long confirmedRound() {
        return confirmedRound;
    }

    public void confirmed(long round) {
        confirmedRound = Math.max(confirmedRound, round);
        isConfirming = true;
    }

    public void acceptLease(Lease granted) {
        lease = granted.round > lease.round ? granted : lease;
    }

    /** Returns the newest lease. The caller checks whether it has expired. */
    public Lease lease() {
        return lease;
    }

    /** Records that the peer refused a confirmation: it has a later view in which this node has lost a slot. */
    public void confirmRefused() {
        isConfirming = false;
    }

    /** Whether the peer has confirmed this node's terms in a round sent at this time or later. */
    public boolean hasConfirmedSince(long time) {
        return isConfirming && confirmedRound >= time;
    }

    public RoundTrip roundTrip() {
        return roundTrip;
    }

    public PeerSyncs syncs() {
        return syncs;
    }

    public StoreOverLimit storeOverLimit() {
        return storeOverLimit;
    }

    /** Sends a request and registers a handler for its reply. */
    public void sendRequest(Request request, ReplyHandler handler) {
        String tag = "q" + nextTag++;
        // Each request of a frame has its own allowance, because the frame may be acknowledged
        // first.
        pendingHandlers.put(
                tag,
                request.verb() == Verb.FORWARD
                        ? handler
                        : allowForTransit(request.valueBytes(), request.keyCount(), handler));
        network.request(connection, request.withTag(tag));
    }

    /** Counts a large request toward {@link #transitNanos}, until the returned handler is called. */
    public ReplyHandler allowForTransit(long bytes, int keys, ReplyHandler handler) {
        long nanos = TRANSIT_NANOS_PER_BYTE * bytes + TRANSIT_NANOS_PER_KEY * keys;
        if (nanos < TRANSIT_NANOS_MIN) {
            return handler;
        }
        transitNanos += nanos;
        return new ReplyHandler() {
            @Override
            public void reply(Reply reply) {
                transitNanos -= nanos;
                handler.reply(reply);
            }

            @Override
            public void lost() {
                transitNanos -= nanos;
                handler.lost();
            }
        };
    }

    /** Returns for how long the large requests in flight, and their replies, may delay the heartbeats behind them. */
    long transitNanos() {
        return Math.min(TRANSIT_NANOS_MAX, transitNanos);
    }

    /** Sends a request without registering a reply handler. */
    public void sendOneWay(Request request) {
        network.request(connection, request);
    }

    /** Passes a reply to its handler. Returns false if the reply belongs to the stream or to a confirmation. */
    public boolean passToHandler(Reply reply) {
        ReplyHandler handler = pendingHandlers.remove(reply.tag());
        if (handler == null) {
            return false;
        }

        handler.reply(reply);
        return true;
    }

    // The replication stream

    /** Returns the position of the next entry. */
    public long nextPosition() {
        return nextPosition;
    }

    public long inFlightBytes() {
        return inFlightBytes;
    }

    /** Returns whether an operation has not fitted into the backlog since the last call. */
    boolean takeOverflow() {
        boolean result = hasOverflowed;
        hasOverflowed = false;
        return result;
    }

    private void addInFlight(long bytes) {
        inFlightBytes += bytes;
        backlogMemory.add(bytes);
    }

    /** Returns how long some entry has been waiting for its acknowledgement, at least. Call it in every tick. */
    long measureLag(long now) {
        if (firstInFlight >= lagMark) {
            lagMark = nextPosition();
            lagMarkedAt = now;
        }
        return now - lagMarkedAt;
    }

    /** Returns for how long the peer has acknowledged nothing of its backlog. Call it in every tick. */
    long measureStall(long now) {
        if (firstInFlight != progressMark || inFlight.isEmpty()) {
            progressMark = firstInFlight;
            progressedAt = now;
        }
        return now - progressedAt;
    }

    void startDraining(long now) {
        drainMark = nextPosition();
        drainsSince = now;
    }

    /** Whether the peer must acknowledge its backlog before it gets further records. */
    public boolean isDraining() {
        return firstInFlight < drainMark;
    }

    long drainsSince() {
        return drainsSince;
    }

    /** Returns the unacknowledged bytes of slot transfers. */
    public long transferBytes() {
        return transferBytes;
    }

    /** Returns the number of unacknowledged chunks of slot transfers. */
    public int transferChunks() {
        return transferChunks;
    }

    /**
     * Makes room for the records of one operation. They stay in one message, so that the peer gets all of them or none (rule
     * G1). Returns false if they would exceed the backlog's limit.
     */
    public boolean tryMakeRoomFor(int bytes, long backlogBytesMax) {
        if (inFlightBytes + bytes > backlogBytesMax) {
            hasOverflowed = true;
            return false;
        }
        if (recordsLength + bytes > MESSAGE_BYTES_MAX) {
            flush();
        }
        return true;
    }

    /** Adds a record to the message that is sent at the end of this event loop turn. */
    public void stream(ReplicatedRecord record, boolean joinsNext) {
        int bytes = record.wireBytes();
        if (recordsLength + bytes > records.length) {
            records = Arrays.copyOf(records, Math.max(records.length * 2, recordsLength + bytes));
        }
        recordsLength = record.encode(records, recordsLength, joinsNext);
        recordsCount++;
        nextPosition++;
        operationBytes += bytes;
    }

    /** Follows the last record of an operation. */
    public void endOperation(StreamEntry entry) {
        inFlight.add(new Sent(entry, nextPosition, operationBytes));
        addInFlight(operationBytes);
        operationBytes = 0;
    }

    /** Sends a message that takes one position of the stream, such as a chunk of a slot transfer. */
    public void streamMessage(Request.Builder request, int bytes, StreamEntry entry) {
        flush();
        sendOneWay(request.tag(STREAM_TAG).option(Option.POS, nextPosition()).build());
        inFlight.add(new Sent(entry, ++nextPosition, bytes));
        addInFlight(bytes);
        transferBytes += entry.isTransferChunk() ? bytes : 0;
        transferChunks += entry.isTransferChunk() ? 1 : 0;
    }

    /** Returns the buffered records. A buffer that grew for one large value is not kept. */
    private byte[] takeRecords() {
        byte[] taken = records;
        if (recordsLength < taken.length) {
            taken = Arrays.copyOf(records, recordsLength);
        }
        if (records.length > RECORD_BUFFER_RETAINED_BYTES_MAX || taken == records) {
            records = new byte[RECORD_BUFFER_INITIAL_BYTES];
        }
        return taken;
    }

    /** Sends this turn's records as one message. */
    public void flush() {
        if (recordsCount == 0) {
            return;
        }
        long first = nextPosition() - recordsCount;
        sendOneWay(Request.builder(Verb.REPLICATE)
                .tag(STREAM_TAG)
                .option(Option.POS, first)
                .option(Option.COUNT, recordsCount)
                .value(takeRecords())
                .build());
        recordsLength = 0;
        recordsCount = 0;
    }

    /** Whether the reply acknowledges the stream. */
    public static boolean isStreamAck(Reply reply) {
        return STREAM_TAG.equals(reply.tag());
    }

    /**
     * Completes all entries below this position. The peer has them, except for the slots that it explicitly refused.
     */
    public void acknowledge(long position) {
        InvariantViolation.require(
                position <= nextPosition(), "a peer acknowledges only what was sent");
        for (Sent sent : inFlight) {
            if (sent.end > position) {
                break;
            }
            prefetchSink += sent.entry.prefetch();
        }
        while (!inFlight.isEmpty() && inFlight.element().end <= position) {
            Sent sent = inFlight.remove();
            addInFlight(-sent.bytes);
            transferBytes -= sent.entry.isTransferChunk() ? sent.bytes : 0;
            transferChunks -= sent.entry.isTransferChunk() ? 1 : 0;
            firstInFlight = sent.end;
            sent.entry.acknowledged(sent.end - 1);
        }
    }
}
