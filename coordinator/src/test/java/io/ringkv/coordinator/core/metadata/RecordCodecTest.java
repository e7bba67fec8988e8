package io.ringkv.coordinator.core.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.hashing.RingMember;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

@Tag("slow")
class RecordCodecTest {
    static Stream<MetadataRecord> records() {
        SlotSet some = SlotSet.parse("0-12,15,20-33");
        Disk a = new Disk("n1", "d1");
        Disk b = new Disk("n2", "");
        return Stream.of(
                new MetadataRecord.ClusterCreated("c1", "", 3, 100),
                new MetadataRecord.ClusterCreated("c1", "prod", 1, 1),
                MetadataRecord.ClusterRebuilt.of(Cluster.formed(3, 3).view()),
                new MetadataRecord.MemberRegistered(new Member(
                        "n1", "d1", 7, "10.0.0.1", 5000, "", 1, MemberState.JOINING, 0, false)),
                new MetadataRecord.MemberRegistered(
                        new Member("n1", "", -7, "::1", 1, "eu=1", 9, MemberState.DOWN, 42, true)),
                new MetadataRecord.MemberRegistered(
                        new Member("n2", "d2", 8, "n2", 5002, "", 1, MemberState.UP, 0, false)
                                .withClusterPort(15002)),
                new MetadataRecord.MemberStateChanged("n1", MemberState.DRAINING),
                new MetadataRecord.SuspectStoreChanged("n1", true),
                new MetadataRecord.SuspectStoreChanged("n1", false),
                new MetadataRecord.SlotsAssigned(List.of()),
                new MetadataRecord.SlotsAssigned(List.of(
                        new MetadataRecord.SlotsAssigned.ReplicaSetSlots(List.of(a, b), "n1", some),
                        new MetadataRecord.SlotsAssigned.ReplicaSetSlots(
                                List.of(b), "n2", SlotSet.parse("-")))),
                new MetadataRecord.PrimariesChanged(
                        List.of(
                                new MetadataRecord.PrimariesChanged.NewPrimary("n1", some),
                                new MetadataRecord.PrimariesChanged.NewPrimary("n2", some)),
                        true),
                new MetadataRecord.PrimariesChanged(List.of(), false),
                new MetadataRecord.MoveBegun(List.of(a, b), some),
                new MetadataRecord.TargetSet(Target.NONE),
                new MetadataRecord.TargetSet(new Target(
                        List.of(new RingMember("n1", 2, "eu"), new RingMember("n2", 1, "")),
                        3,
                        new TreeMap<>(Map.of("n3", Target.Leaving.GOES)),
                        Target.Mode.PAUSED,
                        50_000_000,
                        "eu",
                        new Colocation(Colocation.State.SATURATED, 2))),
                new MetadataRecord.TermsActive(List.of(
                        new SlotTerms.Entry(4, some),
                        new SlotTerms.Entry(9, SlotSet.parse("16383")))),
                new MetadataRecord.LossAcknowledged(47),
                new MetadataRecord.LossAccepted(List.of(
                        new MetadataRecord.LossAccepted.ReplacementSlots(
                                new MetadataRecord.LossAccepted.ReplacementSet(
                                        List.of(a, b), List.of(b), "n2"),
                                some),
                        new MetadataRecord.LossAccepted.ReplacementSlots(
                                new MetadataRecord.LossAccepted.ReplacementSet(
                                        List.of(a), List.of(), "n1"),
                                some))),
                new MetadataRecord.EpochJumped(5_000),
                new MetadataRecord.CoordinatorsChanged(List.of()),
                new MetadataRecord.CoordinatorsChanged(List.of(
                        new Coordinator("c1", "10.0.0.1", 5000), new Coordinator("c2", "::1", 1))),
                new MetadataRecord.WritesSeen());
    }

    @ParameterizedTest
    @MethodSource("records")
    void a_record_survives_a_round_trip(MetadataRecord record) {
        String line = RecordCodec.encode(record);
        assertThat(line).doesNotContain("\n");
        assertThat(RecordCodec.decode(line)).isEqualTo(record);
    }

    @ParameterizedTest
    @MethodSource("records")
    void a_truncated_or_extended_line_is_rejected_or_gives_another_record(MetadataRecord record) {
        String line = RecordCodec.encode(record);
        for (int end = 0; end < line.length(); end++) {
            assertThat(decodesTo(line.substring(0, end))).isNotEqualTo(record);
        }
        assertThat(decodesTo(line + " more")).isNotEqualTo(record);
    }

    /** Returns null if the line is rejected; any other exception fails the test. */
    private static MetadataRecord decodesTo(String line) {
        try {
            return RecordCodec.decode(line);
        } catch (IllegalArgumentException refused) {
            return null;
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "nonsense",
                "writes now",
                "state n1",
                "state n1 ASLEEP",
                "state n1 UP UP",
                "doubt n1 perhaps",
                "cluster c1 name three 100",
                "cluster c1 name 3",
                "rebuilt",
                "rebuilt nonsense",
                "rebuilt Y2x1c3Rlcg==",
                "member n1 d1 7 host 5000 zone 1 UP 0 false",
                "member n1 d1 7 host 5000 = 1 UP 0",
                "move n1 0-3",
                "move n1/d1 3-0",
                "move n1/d1 0-16399",
                "assign n1/d1 n1",
                "assign nobody n1 0-3",
                "primaries true n1",
                "primaries maybe n1 0-3",
                "active 4",
                "active four 0-3"
            })
    void a_malformed_record_is_rejected(String line) {
        assertThatThrownBy(() -> RecordCodec.decode(line))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "entry", "entry x\nwrites", "writes", "entry 3\nnonsense"})
    void a_malformed_entry_is_rejected(String text) {
        assertThatThrownBy(() -> LogEntry.decode(text.getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
