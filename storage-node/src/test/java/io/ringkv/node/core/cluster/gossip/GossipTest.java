package io.ringkv.node.core.cluster.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.GossipSettings;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Node n1 among n1 to n5. The test captures its messages and supplies the replies. Node nX has incarnation X. */
class GossipTest implements Gossip.Transport {
    private static final long SECOND = 1_000_000_000L;

    private final List<String> contacted = new ArrayList<>();
    private final List<String> probes = new ArrayList<>();
    private final List<String> fetches = new ArrayList<>();
    private final List<String> unconnected = new ArrayList<>();
    private final Gossip gossip =
            new Gossip(alive("n1", 0), GossipSettings.DEFAULT, new SplittableRandom(1), this);
    private long now;

    GossipTest() {
        gossip.onView(0, view(17, 5));
    }

    static View view(long epoch, int nodes) {
        List<Member> members = new ArrayList<>();
        for (int i = 1; i <= nodes; i++) {
            members.add(new Member(
                    "n" + i, "d" + i, i, "n" + i, 5000, "", 1, MemberState.UP, 0, false));
        }
        return new View("c", "", epoch, 3, 20, members, List.of(), EpochGaps.NONE);
    }

    private static GossipEntry alive(String id, long swimIncarnation) {
        return entryOf(id, swimIncarnation);
    }

    private static GossipEntry entryOf(String id, long swimIncarnation, String... suspectors) {
        return new GossipEntry(
                id,
                Long.parseLong(id.substring(1)),
                swimIncarnation,
                id + ":5000",
                List.of(suspectors));
    }

    private static GossipMessage from(String id, long epoch, GossipEntry... entries) {
        return new GossipMessage(id, epoch, List.of(entries));
    }

    private void seconds(double seconds) {
        long until = now + (long) (seconds * SECOND);
        while (now < until) {
            now += SECOND / 100;
            gossip.tick(now);
        }
    }

    /** Lets time pass while all nodes but the silent ones reply. */
    private void runWithSilentNodes(double seconds, String... silent) {
        for (int i = 0; i < seconds * 100; i++) {
            int before = contacted.size();
            seconds(0.01);
            for (String node : List.copyOf(contacted.subList(before, contacted.size()))) {
                if (!List.of(silent).contains(node)) {
                    gossip.onReply(now, from(node, 17));
                }
            }
        }
    }

    /** Returns the first node that is contacted, which stays silent; the others of the round reply. */
    private String firstContacted() {
        while (contacted.isEmpty()) {
            seconds(0.01);
        }
        contacted.subList(1, contacted.size()).forEach(node -> gossip.onReply(now, from(node, 17)));
        return contacted.get(0);
    }

    private GossipEntry entryAbout(String id, GossipMessage message) {
        return message.entries().stream()
                .filter(entry -> entry.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private GossipEntry entryAbout(String id) {
        return entryAbout(id, gossip.onMessage(now, from(id, 17)));
    }

    // ---- choice of peers

    @Test
    void a_round_contacts_the_fanout_and_every_member_is_contacted_in_turn() {
        runWithSilentNodes(1);
        assertThat(contacted).hasSize(3).doesNotHaveDuplicates();
        runWithSilentNodes(3);
        assertThat(new TreeSet<>(contacted)).containsExactly("n2", "n3", "n4", "n5");
        assertThat(contacted).hasSize(12);
    }

    @Test
    void the_size_of_a_message_is_bounded_however_many_members_there_are() {
        gossip.onView(now, view(18, 500));
        for (int i = 2; i <= 500; i++) {
            gossip.onMessage(now, from("n2", 18, entryOf("n" + i, 1)));
        }
        GossipMessage answer = gossip.onMessage(now, from("n3", 18));
        assertThat(answer.entries())
                .hasSizeLessThan(GossipMessage.ENTRIES_MAX)
                .contains(alive("n1", 0));
    }

    @Test
    void an_update_is_sent_a_few_times_and_then_only_in_rotation() {
        gossip.onView(now, view(18, 100));
        gossip.onMessage(now, from("n2", 18, alive("n77", 4)));
        int timesSent = 0;
        for (int i = 0; i < 100; i++) {
            timesSent += gossip.onMessage(now, from("n3", 18)).entries().contains(alive("n77", 4))
                    ? 1
                    : 0;
        }
        assertThat(timesSent).isBetween(21, 21 + 4);
    }

    // ---- suspicion

    @Test
    void a_silent_node_is_probed_indirectly_first() {
        String silent = firstContacted();
        runWithSilentNodes(0.55, silent);
        assertThat(probes).hasSize(3).allMatch(probe -> probe.endsWith(">" + silent));
        assertThat(gossip.isSuspected(silent)).isFalse();
    }

    @Test
    void a_node_that_a_helper_reaches_is_not_suspected() {
        String silent = firstContacted();
        runWithSilentNodes(0.55, silent);
        gossip.probed(now, silent, false);
        gossip.probed(now, silent, true);
        gossip.probed(now, silent, false);
        assertThat(gossip.isSuspected(silent)).isFalse();
        assertThat(gossip.suspicions()).isZero();
    }

    @Test
    void a_node_that_no_helper_reaches_is_suspected_and_gossiped() {
        String silent = firstContacted();
        runWithSilentNodes(0.55, silent);
        for (int i = 0; i < 3; i++) {
            gossip.probed(now, silent, false);
        }
        assertThat(gossip.suspects()).containsExactly(silent);
        assertThat(entryAbout(silent).suspectors()).containsExactly("n1");
    }

    @Test
    void silent_helpers_cause_no_suspicion() {
        String silent = firstContacted();
        runWithSilentNodes(2.5, "n2", "n3", "n4", "n5");
        assertThat(gossip.isSuspected(silent)).isFalse();
    }

    @Test
    void one_failed_indirect_probe_suffices_if_the_other_helpers_are_silent() {
        String silent = firstContacted();
        runWithSilentNodes(0.55, silent);
        gossip.probed(now, silent, false);
        assertThat(gossip.isSuspected(silent)).isFalse();
        runWithSilentNodes(1.6, silent);
        assertThat(gossip.isSuspected(silent)).isTrue();
    }

    @Test
    void without_helpers_the_direct_probe_decides() {
        unconnected.addAll(List.of("n2", "n3", "n4", "n5"));
        seconds(2);
        assertThat(gossip.suspects()).hasSizeGreaterThan(2);
    }

    @Test
    void a_broken_connection_starts_indirect_probes_at_once() {
        String gone = firstContacted();
        gossip.lost(now, gone);
        assertThat(probes).hasSize(3);
    }

    @Test
    void a_node_that_sends_a_message_meanwhile_is_alive() {
        String silent = firstContacted();
        gossip.onMessage(now, from(silent, 17));
        seconds(0.6);
        assertThat(probes).isEmpty();
    }

    // ---- merging entries

    @Test
    void a_gossiped_suspicion_is_adopted_but_not_reported_as_its_own() {
        gossip.onMessage(now, from("n2", 17, entryOf("n3", 0, "n2")));
        assertThat(gossip.isSuspected("n3")).isTrue();
        assertThat(gossip.suspects()).isEmpty();
        assertThat(gossip.suspected()).isEqualTo(1);
    }

    @Test
    void only_a_higher_incarnation_number_of_the_suspect_ends_a_suspicion() {
        gossip.onMessage(now, from("n2", 17, entryOf("n3", 4, "n2")));
        gossip.onMessage(now, from("n5", 17, alive("n3", 4)));
        assertThat(gossip.isSuspected("n3")).isTrue();
        gossip.onMessage(now, from("n5", 17, alive("n3", 5)));
        assertThat(gossip.isSuspected("n3")).isFalse();
        gossip.onMessage(now, from("n2", 17, entryOf("n3", 4, "n2")));
        assertThat(gossip.isSuspected("n3")).isFalse();
    }

    @Test
    void suspectors_are_counted_once_each_and_the_first_few_are_kept() {
        gossip.onMessage(now, from("n2", 17, entryOf("n3", 0, "n2")));
        gossip.onMessage(now, from("n4", 17, entryOf("n3", 0, "n2", "n4")));
        assertThat(entryAbout("n3").suspectors()).containsExactly("n2", "n4");
        gossip.onMessage(now, from("n5", 17, entryOf("n3", 0, "n5", "n1")));
        assertThat(entryAbout("n3").suspectors()).containsExactly("n2", "n4", "n5");
    }

    @Test
    void unknown_suspectors_are_dropped() {
        gossip.onMessage(now, from("n2", 17, entryOf("n3", 0, "evil", "x".repeat(900_000))));
        assertThat(gossip.isSuspected("n3")).isFalse();
        gossip.onMessage(now, from("n2", 17, entryOf("n3", 0, "evil", "n2")));
        assertThat(entryAbout("n3").suspectors()).containsExactly("n2");
    }

    @Test
    void a_suspicion_that_could_not_be_refuted_is_ignored() {
        gossip.onMessage(now, from("n2", 17, alive("n3", GossipEntry.SWIM_INCARNATION_MAX)));
        gossip.onMessage(
                now, from("n2", 17, entryOf("n3", GossipEntry.SWIM_INCARNATION_MAX, "n2")));
        assertThat(GossipEntry.parse(entryAbout("n3").line()))
                .isEqualTo(alive("n3", GossipEntry.SWIM_INCARNATION_MAX));
    }

    @Test
    void a_suspicion_with_the_highest_valid_number_is_refuted_permanently() {
        gossip.onMessage(
                now, from("n2", 17, entryOf("n1", GossipEntry.SWIM_INCARNATION_MAX - 1, "n2")));
        assertThat(entryAbout("n1", gossip.onMessage(now, from("n3", 17))))
                .isEqualTo(alive("n1", GossipEntry.SWIM_INCARNATION_MAX));
        gossip.onMessage(
                now, from("n2", 17, entryOf("n1", GossipEntry.SWIM_INCARNATION_MAX, "n2")));
        assertThat(entryAbout("n1", gossip.onMessage(now, from("n3", 17))))
                .isEqualTo(alive("n1", GossipEntry.SWIM_INCARNATION_MAX));
    }

    @Test
    void a_suspicion_of_this_node_is_refuted_in_the_reply() {
        GossipMessage answer = gossip.onMessage(now, from("n2", 17, entryOf("n1", 0, "n2")));
        assertThat(answer.entries()).contains(alive("n1", 1));
        assertThat(gossip.onMessage(now, from("n3", 17, entryOf("n1", 0, "n2"))).entries())
                .contains(alive("n1", 1));
    }

    @Test
    void every_message_to_a_suspect_contains_its_suspicion() {
        gossip.onMessage(now, from("n2", 17, entryOf("n3", 2, "n2")));
        for (int i = 0; i < 30; i++) {
            assertThat(entryAbout("n3")).isEqualTo(entryOf("n3", 2, "n2"));
        }
    }

    @Test
    void an_entry_about_another_process_incarnation_is_ignored() {
        gossip.onMessage(
                now, from("n2", 17, new GossipEntry("n3", 99, 7, "n3:5000", List.of("n2"))));
        assertThat(gossip.isSuspected("n3")).isFalse();
    }

    @Test
    void a_restart_clears_the_suspicion() {
        gossip.onMessage(now, from("n2", 17, entryOf("n3", 0, "n2")));
        View before = view(18, 5);
        List<Member> members = new ArrayList<>(before.members());
        members.set(2, new Member("n3", "d3", 33, "n3", 5000, "", 1, MemberState.UP, 0, false));
        gossip.onView(now, new View("c", "", 18, 3, 20, members, List.of(), EpochGaps.NONE));
        assertThat(gossip.isSuspected("n3")).isFalse();
    }

    @Test
    void a_down_node_is_not_reported_to_the_coordinator() {
        unconnected.addAll(List.of("n2", "n3", "n4", "n5"));
        seconds(3);
        assertThat(gossip.suspects()).contains("n2");
        List<Member> members = new ArrayList<>(view(18, 5).members());
        members.set(1, members.get(1).withState(MemberState.DOWN));
        gossip.onView(now, new View("c", "", 18, 3, 20, members, List.of(), EpochGaps.NONE));
        assertThat(gossip.suspects()).isNotEmpty().doesNotContain("n2");
    }

    @Test
    void a_removed_member_is_forgotten_with_its_suspicion() {
        gossip.onMessage(now, from("n2", 17, entryOf("n5", 0, "n2")));
        gossip.onView(now, view(18, 4));
        assertThat(gossip.isSuspected("n5")).isFalse();
        assertThat(gossip.onMessage(now, from("n2", 18)).entries())
                .noneMatch(entry -> entry.id().equals("n5"));
    }

    // ---- views

    @Test
    void a_newer_view_is_fetched_from_a_peer_that_has_it_unless_it_is_pushed_first() {
        gossip.onMessage(now, from("n2", 18));
        assertThat(fetches).isEmpty();
        seconds(0.3);
        assertThat(fetches).containsExactly("n2 18");
        gossip.onMessage(now, from("n3", 19));
        gossip.onView(now, view(19, 5));
        seconds(2);
        assertThat(fetches).containsExactly("n2 18");
    }

    @Test
    void a_failed_fetch_is_retried_where_the_epoch_was_last_seen() {
        gossip.onMessage(now, from("n2", 18));
        seconds(0.3);
        gossip.onMessage(now, from("n3", 18));
        seconds(1);
        assertThat(fetches).containsExactly("n2 18", "n3 18");
    }

    @Test
    void a_bogus_epoch_does_not_block_other_fetches_and_non_members_are_ignored() {
        gossip.onMessage(now, from("nobody", Long.MAX_VALUE));
        gossip.onMessage(now, from("n5", Long.MAX_VALUE));
        gossip.onMessage(now, from("n2", 18));
        seconds(2.3);
        assertThat(fetches)
                .containsExactly("n5 " + Long.MAX_VALUE, "n2 18", "n5 " + Long.MAX_VALUE);
        fetches.clear();
        gossip.onReply(now, from("n5", 17));
        seconds(2);
        assertThat(fetches)
                .as("n5 has since reported a lower epoch")
                .containsExactly("n2 18", "n2 18");
    }

    // ---- the fake transport

    @Override
    public boolean isConnected(String node) {
        return !unconnected.contains(node);
    }

    @Override
    public void send(String node, GossipMessage message) {
        contacted.add(node);
    }

    @Override
    public void probe(String helper, String target) {
        probes.add(helper + ">" + target);
    }

    @Override
    public void fetchView(String node, long epoch) {
        fetches.add(node + " " + epoch);
    }
}
