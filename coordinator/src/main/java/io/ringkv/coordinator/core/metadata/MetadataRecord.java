package io.ringkv.coordinator.core.metadata;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.Sentinel;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * One change of the metadata. The records of one log entry are applied atomically and make one epoch. Each record names
 * sets of slots, so the death of a node takes only a few records, however many slots it had (rule M1).
 */
public sealed interface MetadataRecord {
    /** Applies each kind of record. The compiler reports a missing kind. */
    interface Handler {
        void created(ClusterCreated record);

        void rebuilt(ClusterRebuilt record);

        void registered(MemberRegistered record);

        void state(MemberStateChanged record);

        void suspectStoreChanged(SuspectStoreChanged record);

        void assigned(SlotsAssigned record);

        void primaries(PrimariesChanged record);

        void moveBegun(MoveBegun record);

        void target(TargetSet record);

        void active(TermsActive record);

        void writes(WritesSeen record);

        void acknowledged(LossAcknowledged record);

        void accepted(LossAccepted record);

        void epochJumped(EpochJumped record);

        void coordinators(CoordinatorsChanged record);

        void format(FormatRaised record);

        void catalog(CatalogChanged record);

        void sentinels(SentinelsChanged record);
    }

    void accept(Handler handler);

    /** The first record of a cluster. */
    record ClusterCreated(String clusterId, String name, int replicas, int virtualNodes)
            implements MetadataRecord {
        @Override
        public void accept(Handler handler) {
            handler.created(this);
        }
    }

    /**
     * The first record of a log that replaces a lost one. It has the newest view of the nodes.
     *
     * @param view the view in its text form
     */
    record ClusterRebuilt(String view) implements MetadataRecord {
        public static ClusterRebuilt of(View view) {
            return new ClusterRebuilt(new String(ViewCodec.encode(view), StandardCharsets.UTF_8));
        }

        View decoded() {
            return ViewCodec.decode(view.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public void accept(Handler handler) {
            handler.rebuilt(this);
        }
    }

    /** A node has joined, returned or moved. */
    record MemberRegistered(Member member) implements MetadataRecord {
        @Override
        public void accept(Handler handler) {
            handler.registered(this);
        }
    }

    /** A node's state has changed. */
    record MemberStateChanged(String id, MemberState state) implements MetadataRecord {
        @Override
        public void accept(Handler handler) {
            handler.state(this);
        }
    }

    /** A node's store has become suspect (it may have lost recent writes) or has been brought in sync. */
    record SuspectStoreChanged(String id, boolean suspect) implements MetadataRecord {
        @Override
        public void accept(Handler handler) {
            handler.suspectStoreChanged(this);
        }
    }

    /** New replica sets with their primaries. Every named slot starts a new term. */
    record SlotsAssigned(List<ReplicaSetSlots> groups) implements MetadataRecord {
        /** The slots that share a replica set. */
        public record ReplicaSetSlots(List<Disk> voters, String primary, SlotSet slots) {}

        @Override
        public void accept(Handler handler) {
            handler.assigned(this);
        }
    }

    /**
     * New primaries for the existing replica sets. Every named slot starts a new term.
     *
     * @param forced suspect stores count in these terms
     */
    record PrimariesChanged(List<NewPrimary> newPrimaries, boolean forced)
            implements MetadataRecord {
        /** The slots that one node takes over. */
        public record NewPrimary(String node, SlotSet slots) {}

        @Override
        public void accept(Handler handler) {
            handler.primaries(this);
        }
    }

    /**
     * The pending replica set of some slots. Its new members are learners: they get a slot transfer and every write,
     * but count for no majority yet (rule T4). The term stays the same; cancelling the move starts a new one (rule T5).
     */
    record MoveBegun(List<Disk> next, SlotSet slots) implements MetadataRecord {
        @Override
        public void accept(Handler handler) {
            handler.moveBegun(this);
        }
    }

    /** The nodes on which data belongs from now on. */
    record TargetSet(Target target) implements MetadataRecord {
        @Override
        public void accept(Handler handler) {
            handler.target(this);
        }
    }

    /** Primaries have reported that a majority has the recovered state of these terms (rule T3). */
    record TermsActive(List<SlotTerms.Entry> terms) implements MetadataRecord {
        @Override
        public void accept(Handler handler) {
            handler.active(this);
        }
    }

    /** Raises the epoch by this number, in addition to the usual step. */
    record EpochJumped(long increment) implements MetadataRecord {
        @Override
        public void accept(Handler handler) {
            handler.epochJumped(this);
        }
    }

    /** An operator has acknowledged the possible loss that was reported in this epoch. */
    record LossAcknowledged(long epoch) implements MetadataRecord {
        @Override
        public void accept(Handler handler) {
            handler.acknowledged(this);
        }
    }

    /** An operator has given up stores that are gone, for slots that had lost a majority of their replica set. */
    record LossAccepted(List<ReplacementSlots> groups) implements MetadataRecord {
        /**
         * The replica set with which such slots restart.
         *
         * @param voters the replica set, with the current stores of the same nodes instead of those that are gone
         * @param survivors the surviving stores; until a term is active, a term recovery needs all of them
         */
        public record ReplacementSet(List<Disk> voters, List<Disk> survivors, String primary) {}

        /** The slots that restart with the same replica set. */
        public record ReplacementSlots(ReplacementSet replacement, SlotSet slots) {}

        @Override
        public void accept(Handler handler) {
            handler.accepted(this);
        }
    }

    /** The coordinators that keep this log, with their addresses. */
    record CoordinatorsChanged(List<Coordinator> coordinators) implements MetadataRecord {
        @Override
        public void accept(Handler handler) {
            handler.coordinators(this);
        }
    }

    /** Every member supports this format version, and it is used from now on. */
    record FormatRaised(int format) implements MetadataRecord {
        @Override
        public void accept(Handler handler) {
            handler.format(this);
        }
    }

    /** The users after a change. */
    record CatalogChanged(Catalog catalog) implements MetadataRecord {
        @Override
        public void accept(Handler handler) {
            handler.catalog(this);
        }
    }

    /** A write was given a version. From now on, replica sets change only by moving data. */
    record WritesSeen() implements MetadataRecord {
        @Override
        public void accept(Handler handler) {
            handler.writes(this);
        }
    }

    /** The new {@link View#sentinels}. */
    record SentinelsChanged(List<Sentinel> sentinels) implements MetadataRecord {
        @Override
        public void accept(Handler handler) {
            handler.sentinels(this);
        }
    }
}
