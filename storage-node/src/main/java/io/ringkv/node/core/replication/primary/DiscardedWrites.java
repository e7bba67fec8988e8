package io.ringkv.node.core.replication.primary;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.storage.slot.SlotWatermarks;
import io.ringkv.node.core.storage.transfer.ChangedKeys;
import io.ringkv.node.core.storage.transfer.CommonPosition;
import io.ringkv.node.core.storage.transfer.Differences;
import io.ringkv.node.core.storage.transfer.TransferChunk;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Asks followers which keys they have written beyond the state that a later term began with, as a failed primary
 * usually has. A transfer then replaces these keys instead of the whole slot (rule T8).
 */
final class DiscardedWrites {
    private static final int CONCURRENT_QUERIES = 32;

    private final Differences differences;
    private final Deque<Query> queued = new ArrayDeque<>();
    private int running;

    interface Outcome {
        /** @param differing the keys that either side has changed; null if the follower needs the whole slot */
        void found(@Nullable ChangedKeys differing);
    }

    DiscardedWrites(Differences differences) {
        this.differences = differences;
    }

    void find(Follower follower, CommonPosition common, Outcome outcome) {
        follower.markQueried();
        queued.add(new Query(follower, common, outcome));
    }

    void endTurn() {
        while (running < CONCURRENT_QUERIES && !queued.isEmpty()) {
            running++;
            queued.remove().requestAfter(null);
        }
    }

    private final class Query implements Peer.ReplyHandler {
        private final Follower follower;
        private final int number;
        private final Version common;
        private final ChangedKeys differing;
        private final Outcome outcome;

        Query(Follower follower, CommonPosition common, Outcome outcome) {
            this.follower = follower;
            this.number = follower.openQuery();
            this.common = common.version();
            this.differing = differences.since(follower.role().slot(), common);
            this.outcome = outcome;
        }

        private boolean isObsolete() {
            return number == 0 || follower.openQuery() != number;
        }

        void requestAfter(byte @Nullable [] key) {
            if (isObsolete()) {
                abandon();
                return;
            }
            Request.Builder request = Request.builder(Verb.FETCH_SLOT)
                    .option(Option.SLOT, follower.role().slotNumber())
                    .option(Option.TERM, follower.role().term())
                    .option(Option.VERSION, common.toString())
                    .value(key);
            follower.peer().sendRequest(request.build(), this);
        }

        @Override
        public void reply(Reply reply) {
            byte[] block = reply.block();
            TransferChunk chunk =
                    reply.isOk() && block != null ? TransferChunk.decode(block) : null;
            if (isObsolete()) {
                abandon();
            } else if (chunk == null || !isReversible(chunk) || !addKeys(chunk)) {
                abandon();
                outcome.found(null);
            } else if (chunk.last()) {
                running--;
                outcome.found(differing);
            } else {
                requestAfter(chunk.through());
            }
        }

        /** What a discarded watermark has dropped is in no list of keys. */
        private boolean isReversible(TransferChunk chunk) {
            SlotWatermarks own = follower.role().slot().watermarks();
            return chunk.incremental()
                    && chunk.marks().floorMs() <= own.floorMs()
                    && chunk.marks().purged().compareTo(own.purged()) <= 0
                    && chunk.marks().purged().compareTo(common) <= 0;
        }

        private boolean addKeys(TransferChunk chunk) {
            return chunk.keys().stream().allMatch(stored -> differing.addDiscarded(stored.key()));
        }

        private void abandon() {
            running--;
            differing.close();
        }

        @Override
        public void lost() {
            // Without its connection the follower is out of sync, and gets queried as such.
            abandon();
        }
    }
}
