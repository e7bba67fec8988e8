package io.ringkv.coordinator.core.metadata;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.coordinator.core.metadata.MetadataRecord.LossAccepted.ReplacementSet;
import io.ringkv.coordinator.core.metadata.MetadataRecord.LossAccepted.ReplacementSlots;
import io.ringkv.coordinator.core.metadata.MetadataRecord.PrimariesChanged.NewPrimary;
import io.ringkv.coordinator.core.metadata.MetadataRecord.SlotsAssigned.ReplicaSetSlots;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.Sentinel;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.ViewCodec;

import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text form of metadata records, with one line for each. Encoding and decoding stand side by side. */
final class RecordCodec {
    private static final String ZONE_PREFIX = "=";
    /** Precedes a list that may be empty, so that it is still a word of the line. */
    private static final String SURVIVORS_PREFIX = "=";

    private RecordCodec() {}

    static String encode(MetadataRecord record) {
        Encoder encoder = new Encoder();
        record.accept(encoder);
        return encoder.line.toString();
    }

    /**
     * Decodes a record.
     *
     * @throws IllegalArgumentException if the line is not a record
     */
    static MetadataRecord decode(String text) {
        RecordLine line = new RecordLine(text);
        MetadataRecord record = record(line);
        line.end();
        return record;
    }

    private static MetadataRecord record(RecordLine line) {
        return switch (line.word()) {
            case "cluster" ->
                new MetadataRecord.ClusterCreated(
                        line.word(), line.word(), line.number(), line.number());
            case "rebuilt" -> rebuilt(line);
            case "member" -> new MetadataRecord.MemberRegistered(member(line));
            case "state" ->
                new MetadataRecord.MemberStateChanged(
                        line.word(), MemberState.valueOf(line.word()));
            case "doubt" -> new MetadataRecord.SuspectStoreChanged(line.word(), line.flag());
            case "assign" -> new MetadataRecord.SlotsAssigned(line.rest(() -> replicaSet(line)));
            case "primaries" -> {
                boolean forced = line.flag();
                yield new MetadataRecord.PrimariesChanged(
                        line.rest(() -> newPrimary(line)), forced);
            }
            case "move" ->
                new MetadataRecord.MoveBegun(voters(line.word()), SlotSet.parse(line.word()));
            case "target" -> new MetadataRecord.TargetSet(Target.decode(line));
            case "active" -> new MetadataRecord.TermsActive(line.rest(() -> term(line)));
            case "coordinators" ->
                new MetadataRecord.CoordinatorsChanged(line.rest(() -> coordinator(line)));
            case "sentinels" ->
                new MetadataRecord.SentinelsChanged(line.rest(() -> Sentinel.parse(line.word())));
            case "format" -> new MetadataRecord.FormatRaised(line.number());
            case "leap" -> new MetadataRecord.EpochJumped(line.longNumber());
            case "acknowledged" -> new MetadataRecord.LossAcknowledged(line.longNumber());
            case "accepted" -> new MetadataRecord.LossAccepted(line.rest(() -> replacement(line)));
            case "writes" -> new MetadataRecord.WritesSeen();
            case "users" -> new MetadataRecord.CatalogChanged(catalog(line.word()));
            default -> throw line.malformed();
        };
    }

    /**
     * Decodes a view. It is in Base64, because it has several lines and a record has only one. Encoding it again
     * detects a truncated view that would still decode.
     */
    private static MetadataRecord rebuilt(RecordLine line) {
        String word = line.word();
        MetadataRecord.ClusterRebuilt record = MetadataRecord.ClusterRebuilt.of(
                ViewCodec.decode(Base64.getDecoder().decode(word)));
        if (!toBase64(record).equals(word)) {
            throw line.malformed();
        }
        return record;
    }

    private static String toBase64(MetadataRecord.ClusterRebuilt record) {
        return Base64.getEncoder().encodeToString(record.view().getBytes(UTF_8));
    }

    static String toBase64(Catalog catalog) {
        return Base64.getEncoder().encodeToString(catalog.encode());
    }

    static Catalog catalog(String word) {
        return Catalog.decode(Base64.getDecoder().decode(word));
    }

    private static Member member(RecordLine line) {
        return new Member(
                line.word(),
                line.word(),
                line.longNumber(),
                line.word(),
                line.number(),
                line.prefixed(ZONE_PREFIX),
                line.number(),
                MemberState.valueOf(line.word()),
                line.longNumber(),
                line.flag(),
                line.hasMore() ? line.number() : 0);
    }

    private static ReplicaSetSlots replicaSet(RecordLine line) {
        return new ReplicaSetSlots(voters(line.word()), line.word(), SlotSet.parse(line.word()));
    }

    private static ReplacementSlots replacement(RecordLine line) {
        ReplacementSet replacement = new ReplacementSet(
                voters(line.word()), survivors(line.prefixed(SURVIVORS_PREFIX)), line.word());
        return new ReplacementSlots(replacement, SlotSet.parse(line.word()));
    }

    private static NewPrimary newPrimary(RecordLine line) {
        return new NewPrimary(line.word(), SlotSet.parse(line.word()));
    }

    private static Coordinator coordinator(RecordLine line) {
        return new Coordinator(line.word(), line.word(), line.number());
    }

    private static SlotTerms.Entry term(RecordLine line) {
        return new SlotTerms.Entry(line.longNumber(), SlotSet.parse(line.word()));
    }

    private static List<Disk> survivors(String text) {
        return text.isEmpty() ? List.of() : voters(text);
    }

    static String voters(List<Disk> voters) {
        return voters.stream().map(Disk::toString).collect(Collectors.joining(","));
    }

    static List<Disk> voters(String text) {
        return Stream.of(text.split(",", -1)).map(Disk::parse).toList();
    }

    private static final class Encoder implements MetadataRecord.Handler {
        private final StringBuilder line = new StringBuilder();

        private void words(Object... words) {
            for (Object word : words) {
                line.append(line.length() == 0 ? "" : " ").append(word);
            }
        }

        @Override
        public void created(MetadataRecord.ClusterCreated r) {
            words("cluster", r.clusterId(), r.name(), r.replicas(), r.virtualNodes());
        }

        @Override
        public void rebuilt(MetadataRecord.ClusterRebuilt r) {
            words("rebuilt", toBase64(r));
        }

        @Override
        public void registered(MetadataRecord.MemberRegistered r) {
            Member m = r.member();
            words(
                    "member",
                    m.id(),
                    m.dataId(),
                    m.incarnation(),
                    m.host(),
                    m.port(),
                    ZONE_PREFIX + m.zone());
            words(m.weight(), m.state(), m.lostEpoch(), m.suspect());
            if (m.clusterPort() != 0) {
                words(m.clusterPort());
            }
        }

        @Override
        public void state(MetadataRecord.MemberStateChanged r) {
            words("state", r.id(), r.state());
        }

        @Override
        public void suspectStoreChanged(MetadataRecord.SuspectStoreChanged r) {
            words("doubt", r.id(), r.suspect());
        }

        @Override
        public void assigned(MetadataRecord.SlotsAssigned r) {
            words("assign");
            r.groups()
                    .forEach(
                            group -> words(voters(group.voters()), group.primary(), group.slots()));
        }

        @Override
        public void primaries(MetadataRecord.PrimariesChanged r) {
            words("primaries", r.forced());
            r.newPrimaries().forEach(newPrimary -> words(newPrimary.node(), newPrimary.slots()));
        }

        @Override
        public void moveBegun(MetadataRecord.MoveBegun r) {
            words("move", voters(r.next()), r.slots());
        }

        @Override
        public void target(MetadataRecord.TargetSet r) {
            words("target", r.target().encode());
        }

        @Override
        public void active(MetadataRecord.TermsActive r) {
            words("active");
            r.terms().forEach(term -> words(term.term(), term.slots()));
        }

        @Override
        public void epochJumped(MetadataRecord.EpochJumped r) {
            words("leap", r.increment());
        }

        @Override
        public void format(MetadataRecord.FormatRaised r) {
            words("format", r.format());
        }

        @Override
        public void coordinators(MetadataRecord.CoordinatorsChanged r) {
            words("coordinators");
            r.coordinators()
                    .forEach(coordinator ->
                            words(coordinator.id(), coordinator.host(), coordinator.port()));
        }

        @Override
        public void acknowledged(MetadataRecord.LossAcknowledged r) {
            words("acknowledged", r.epoch());
        }

        @Override
        public void accepted(MetadataRecord.LossAccepted r) {
            words("accepted");
            r.groups()
                    .forEach(group -> words(
                            voters(group.replacement().voters()),
                            SURVIVORS_PREFIX + voters(group.replacement().survivors()),
                            group.replacement().primary(),
                            group.slots()));
        }

        @Override
        public void catalog(MetadataRecord.CatalogChanged r) {
            words("users", toBase64(r.catalog()));
        }

        @Override
        public void sentinels(MetadataRecord.SentinelsChanged r) {
            words("sentinels");
            words(r.sentinels().toArray());
        }

        @Override
        public void writes(MetadataRecord.WritesSeen r) {
            words("writes");
        }
    }
}
