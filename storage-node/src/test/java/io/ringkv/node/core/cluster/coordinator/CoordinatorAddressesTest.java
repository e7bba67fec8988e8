package io.ringkv.node.core.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.List;

class CoordinatorAddressesTest {
    private static final Reply NOBODY_LEADS = Reply.error(ErrorCode.NOT_LEADER, "none");

    private View view = View.none();
    private final CoordinatorAddresses addresses = new CoordinatorAddresses(
            List.of(new Address("c1", 5000), new Address("c2", 5000)), () -> view);

    private void viewWithCoordinators(String... hosts) {
        List<Coordinator> coordinators = List.of(hosts).stream()
                .map(host -> new Coordinator(host, host, 5000))
                .toList();
        view = new View("c", "", 1, 1, 100, List.of(), List.of(), EpochGaps.NONE, coordinators);
    }

    private String next() {
        return String.valueOf(addresses.next());
    }

    @Test
    void addresses_are_tried_round_robin() {
        assertThat(next()).isEqualTo("c1:5000");
        addresses.failed();
        assertThat(next()).isEqualTo("c2:5000");
        addresses.failed();
        assertThat(next()).isEqualTo("c1:5000");
    }

    @Test
    void addresses_from_the_view_are_tried_after_the_configured_ones() {
        viewWithCoordinators("c2", "c3");
        assertThat(addresses.all().toString()).isEqualTo("[c1:5000, c2:5000, c3:5000]");
    }

    @Test
    void a_redirect_target_is_tried_at_once_and_only_once() {
        assertThat(addresses.followRedirection(NOBODY_LEADS.with("addr", "h9:77")))
                .isTrue();
        assertThat(next()).isEqualTo("h9:77");
        addresses.failed();
        assertThat(next()).isEqualTo("c1:5000");
    }

    @Test
    void it_backs_off_without_a_redirect_target_or_in_a_redirect_loop() {
        assertThat(addresses.followRedirection(NOBODY_LEADS)).isFalse();
        Reply redirect = NOBODY_LEADS.with("addr", "[::1]:77");
        for (int i = 0; i < 3; i++) {
            assertThat(addresses.followRedirection(redirect)).isTrue();
            assertThat(addresses.next()).isEqualTo(new Address("::1", 77));
        }
        assertThat(addresses.followRedirection(redirect)).isFalse();
        addresses.leaderFound();
        assertThat(addresses.followRedirection(redirect)).isTrue();
    }

    @Test
    void other_nodes_are_referred_to_the_leader_or_round_robin() {
        assertThat(String.valueOf(addresses.forRedirect(false))).isEqualTo("c1:5000");
        viewWithCoordinators("c3", "c4");
        assertThat(String.valueOf(addresses.forRedirect(false))).isEqualTo("c4:5000");
        assertThat(String.valueOf(addresses.forRedirect(false))).isEqualTo("c3:5000");
        assertThat(next()).isEqualTo("c1:5000");
        assertThat(String.valueOf(addresses.forRedirect(true))).isEqualTo("c1:5000");
    }

    private void failAttempt() {
        addresses.next();
        addresses.failed();
    }

    @Test
    void all_are_unresponsive_once_each_was_tried_without_a_reply() {
        failAttempt();
        assertThat(addresses.allUnresponsive()).isFalse();
        failAttempt();
        assertThat(addresses.allUnresponsive()).isTrue();
        addresses.next();
        addresses.responded();
        assertThat(addresses.allUnresponsive()).isFalse();
        addresses.failed();
        assertThat(addresses.allUnresponsive())
                .as("a coordinator that replied before it disconnected is not unresponsive")
                .isFalse();
    }

    @Test
    void earlier_failures_are_forgotten_once_a_leader_was_found() {
        failAttempt();
        addresses.next();
        addresses.responded();
        addresses.leaderFound();
        addresses.failed();
        failAttempt();
        assertThat(addresses.allUnresponsive()).isFalse();
        failAttempt();
        assertThat(addresses.allUnresponsive()).isTrue();
    }

    @Test
    void a_redirect_is_described_with_its_target_and_whether_that_responds() {
        Reply redirect = NOBODY_LEADS.with("node", "c3").with("addr", "h3:5000");
        addresses.next();
        assertThat(addresses.describeRedirection(NOBODY_LEADS))
                .isEqualTo("no coordinator leads, as far as c1:5000 knows;"
                        + " start the coordinators that are down");
        assertThat(addresses.describeRedirection(NOBODY_LEADS.with("addr", "h3:5000")))
                .isEqualTo("c1:5000 redirects this node to a coordinator at h3:5000");
        assertThat(addresses.describeRedirection(redirect))
                .isEqualTo("c1:5000 redirects this node to coordinator c3 at h3:5000, which leads");
        addresses.followRedirection(redirect);
        failAttempt();
        addresses.next();
        assertThat(addresses.describeRedirection(redirect))
                .endsWith("c3 at h3:5000, which does not answer; start it");
    }

    @Test
    void a_malformed_redirect_address_is_ignored() {
        assertThat(addresses.followRedirection(NOBODY_LEADS.with("addr", "nonsense")))
                .isFalse();
        assertThat(addresses.followRedirection(NOBODY_LEADS.with("addr", ":5000")))
                .isFalse();
        assertThat(addresses.followRedirection(NOBODY_LEADS.with("addr", "h:x")))
                .isFalse();
    }
}
