package io.ringkv.simulation.scenario.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.access.Login;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.SimCoordinators;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Every node enforces the ACL users, whichever servers are down. */
class UsersScenarioTest {
    private final Script script = new Script(Script.fewSlots(Rules.ALL).coordinators(3));
    private final SimHost node = script.cluster().nodes().get(0);
    private final SimHost other = script.cluster().nodes().get(1);

    @AfterEach
    void noInvariantIsBroken() {
        assertThat(script.broken()).isEmpty();
    }

    private Reply set(String... words) {
        Request.Builder request = Request.builder(Verb.SET_USER);
        for (String word : words) {
            request.argument(word);
        }
        return script.call(node, request.build());
    }

    private Reply disableAnonymousAccess() {
        assertThat(set("admin", "on", "nopass", "~*", "+@all").isOk()).isTrue();
        return set("default", "off");
    }

    @Test
    void a_change_that_locks_out_all_users_is_rejected() {
        assertThat(set("default", "off").isError(ErrorCode.BAD_ARGUMENT)).isTrue();
        assertThat(requiresLogin(other)).isFalse();
        assertThat(disableAnonymousAccess().isOk()).isTrue();
    }

    private boolean requiresLogin(SimHost from) {
        return script.get(from, Scenario.KEY).isError(ErrorCode.NOT_LOGGED_IN);
    }

    @Test
    void the_reply_to_a_change_comes_once_every_node_enforces_it() {
        assertThat(requiresLogin(other)).isFalse();
        double before = script.now();
        Reply reply = disableAnonymousAccess();
        assertThat(script.now() - before).as("two changes").isLessThan(2);
        assertThat(reply.isOk()).isTrue();
        assertThat(reply.field("missing")).isNull();
        assertThat(script.cluster().nodes()).allMatch(this::requiresLogin);
    }

    @Test
    void a_node_that_is_down_is_reported_and_catches_up() {
        script.cluster().kill(other);
        script.waitFor("the failover", () -> !script.memberOf(other).isUp());
        assertThat(disableAnonymousAccess().field("missing")).isEqualTo(other.name());
        script.cluster().startNode(other, StoreHealth.INTACT);
        script.waitFor("the node to enforce it", () -> requiresLogin(other));
    }

    @Test
    void a_change_fails_if_a_node_that_was_up_does_not_confirm_it() {
        assertThat(set("former", "on").isOk()).isTrue();
        script.cluster().pause(other);

        assertThat(script.redis(node, "ACL DELUSER former"))
                .contains("have not confirmed it yet: " + other.name());
    }

    @Test
    void a_node_that_has_missed_a_change_gets_it_from_its_peers() {
        script.cluster().pause(other);
        script.waitFor("the failover", () -> !script.memberOf(other).isUp());
        script.cluster().coordinators().all().forEach(each -> script.cut(each, other));
        assertThat(disableAnonymousAccess().isOk()).isTrue();
        script.cluster().coordinators().all().forEach(script.cluster().coordinators()::kill);

        script.cluster().resume(other);

        script.waitFor("the node to enforce it", () -> requiresLogin(other));
    }

    @Test
    void a_restarted_node_enforces_it_without_a_coordinator() {
        assertThat(disableAnonymousAccess().isOk()).isTrue();
        script.cluster().coordinators().all().forEach(script.cluster().coordinators()::kill);
        script.cluster().kill(other);
        script.cluster().startNode(other, StoreHealth.INTACT);
        assertThat(requiresLogin(other)).isTrue();
    }

    @Test
    void a_restarted_coordinator_still_has_the_users() {
        assertThat(disableAnonymousAccess().isOk()).isTrue();
        SimHost coordinator = script.cluster().coordinators().first();
        script.cluster().coordinators().kill(coordinator);
        script.cluster().coordinators().start(coordinator);
        script.seconds(5);
        Request drain = Request.builder(Verb.DRAIN).argument("n1").build();
        assertThat(script.call(coordinator, drain).isError(ErrorCode.NOT_LOGGED_IN))
                .isTrue();
    }

    /** Sends the request without a login from the moment that the server starts, until the server demands a login. */
    private void assertNeverServesAnonymously(SimHost server, Request request) {
        Reply reply = script.call(server, request);
        for (int i = 0; i < 1_000 && reply.isError(ErrorCode.STARTING); i++) {
            assertThat(reply.text()).isEqualTo(Login.USERS_UNKNOWN);
            script.seconds(0.01);
            reply = script.call(server, request);
        }
        assertThat(reply.errorCode()).isEqualTo("NOT_LOGGED_IN");
    }

    private void replaceDisk(SimHost host) {
        script.cluster().kill(host);
        script.cluster().disks().wipe(host);
        script.cluster().startNode(host, StoreHealth.EMPTY);
    }

    @Test
    void a_node_with_an_empty_disk_serves_no_anonymous_request() {
        assertThat(disableAnonymousAccess().isOk()).isTrue();
        replaceDisk(other);
        assertNeverServesAnonymously(
                other, Request.builder(Verb.GET).argument(Scenario.KEY).build());
    }

    @Test
    void a_node_with_an_empty_disk_serves_once_it_has_heard_that_there_are_no_users() {
        replaceDisk(other);
        script.waitFor("it to serve", () -> script.serves(other));
        script.seconds(1);
        assertThat(script.call(other, Request.of(Verb.LIST_NODES)).isOk()).isTrue();
    }

    @Test
    void a_coordinator_with_an_empty_log_serves_no_anonymous_request() {
        assertThat(disableAnonymousAccess().isOk()).isTrue();
        SimCoordinators coordinators = script.cluster().coordinators();
        SimHost follower = coordinators.all().stream()
                .filter(candidate -> !coordinators.member(candidate).isLeading())
                .findFirst()
                .orElseThrow();
        coordinators.kill(follower);
        coordinators.member(follower).loseDisk();
        coordinators.start(follower);
        assertNeverServesAnonymously(follower, Request.of(Verb.LIST_USERS));
    }
}
