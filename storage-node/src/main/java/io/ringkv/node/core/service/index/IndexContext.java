package io.ringkv.node.core.service.index;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.port.Journal;
import io.ringkv.node.port.SearchPort;
import io.ringkv.protocol.view.SlotSet;

/** What all indexes of a shard share. */
final class IndexContext {
    private static final int BYTES_IN_FLIGHT_MAX = 16 << 20;

    /** Lets an index that is nearly complete, as after a crash, serve searches on a full disk. */
    private static final int BACKFILL_BYTES_WITHOUT_ROOM = 1 << 20;

    final SearchPort port;
    final StoredDocuments documents;
    final MemoryAccount memory;
    final ClusterClock clock;
    final Journal journal;

    /** The slots of database 0 whose primary this shard is in its view. */
    SlotSet ownSlots = SlotSet.NONE;

    // For the statistics
    long indexed;
    long rebuilds;

    private long bytesInFlight;
    private long backfillBytesLeft = Long.MAX_VALUE;

    IndexContext(NodePorts ports, StoredDocuments documents, ClusterClock clock) {
        this.port = ports.search();
        this.documents = documents;
        this.memory = ports.memory();
        this.clock = clock;
        this.journal = ports.journal();
    }

    /** Counts the sources that all workers together have yet to index. */
    void addInFlight(long bytes) {
        bytesInFlight += bytes;
    }

    boolean mayReadSources() {
        return bytesInFlight
                < Math.min(BYTES_IN_FLIGHT_MAX, memory.budget().limitAlone(Purpose.INDEXES) / 8);
    }

    void diskHasRoom(boolean hasRoom) {
        backfillBytesLeft = hasRoom ? Long.MAX_VALUE : BACKFILL_BYTES_WITHOUT_ROOM;
    }

    void countBackfilled(long bytes) {
        backfillBytesLeft -= bytes;
    }

    boolean mayBackfill() {
        return backfillBytesLeft > 0;
    }
}
