package io.ringkv.coordinator.core.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.model.scripted.ScriptedNetwork;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class ProbingTest {
    private static final long SECOND = 1_000_000_000L;

    private final ScriptedNetwork network = new ScriptedNetwork();
    private final Probing probing = new Probing(network, "secret", View::none);
    private final Cluster cluster = Cluster.formed(3, 3);
    private final Member n1 = cluster.member("n1");
    private final Member n2 = cluster.member("n2");
    private final List<String> results = new ArrayList<>();

    private long ping() {
        probing.ping(0, n1, (id, result) -> results.add(id + " " + result));
        return network.opened();
    }

    private long probe() {
        probing.probe(0, n2, n1, (id, result) -> results.add(id + " " + result));
        return network.opened();
    }

    private static Reply tagged(Reply reply, Request request) {
        return reply.withTag(request.tag());
    }

    private Request lastRequest(long connection) {
        List<Request> requests = network.requestsOn(connection);
        return requests.get(requests.size() - 1);
    }

    @Test
    void a_ping_goes_to_the_advertised_address_with_the_target_id_and_the_secret() {
        long connection = ping();
        assertThat(network.connects().get(connection)).isEqualTo("host-n1:5000");
        assertThat(network.requestsOn(connection)).isEmpty();
        probing.connected(connection);
        Request hello = network.requestsOn(connection).get(0);
        assertThat(hello.verb()).isEqualTo(Verb.HELLO);
        assertThat(hello.option(Option.TO)).isEqualTo("n1");
        assertThat(hello.option(Option.TOKEN)).isEqualTo("secret");
        assertThat(lastRequest(connection).verb()).isEqualTo(Verb.PING);
    }

    @Test
    void a_node_that_replies_is_reached_and_the_connection_is_closed() {
        long connection = ping();
        probing.connected(connection);
        probing.reply(connection, Reply.ok());
        assertThat(results).isEmpty();
        probing.reply(connection, tagged(Reply.pong(), lastRequest(connection)));
        assertThat(results).containsExactly("n1 REACHED");
        assertThat(network.closed()).containsExactly(connection);
        assertThat(probing.owns(connection)).isFalse();
    }

    @Test
    void another_node_at_that_address_counts_as_not_reached() {
        long connection = ping();
        probing.connected(connection);
        probing.reply(connection, Reply.error(ErrorCode.WRONG_CLUSTER, "this is node n7"));
        assertThat(results).containsExactly("n1 NOT_REACHED");
    }

    @Test
    void a_broken_connection_counts_as_not_reached() {
        probing.disconnected(ping());
        assertThat(results).containsExactly("n1 NOT_REACHED");
    }

    @Test
    void a_ping_times_out_after_a_second_and_a_half_and_a_late_reply_is_ignored() {
        long connection = ping();
        probing.connected(connection);
        probing.tick(SECOND);
        assertThat(results).isEmpty();
        probing.tick(3 * SECOND / 2);
        assertThat(results).containsExactly("n1 NOT_REACHED");
        assertThat(network.closed()).containsExactly(connection);
        probing.reply(connection, tagged(Reply.pong(), lastRequest(connection)));
        probing.disconnected(connection);
        assertThat(results).hasSize(1);
    }

    @Test
    void an_indirect_probe_is_sent_to_another_node() {
        long connection = probe();
        assertThat(network.connects().get(connection)).isEqualTo("host-n2:5000");
        probing.connected(connection);
        assertThat(network.requestsOn(connection).get(0).option(Option.TO)).isEqualTo("n2");
        Request lastRequest = lastRequest(connection);
        assertThat(lastRequest.verb()).isEqualTo(Verb.PROBE);
        assertThat(lastRequest.argument(0)).isEqualTo("host-n1");
        assertThat(lastRequest.argument(1)).isEqualTo("5000");
    }

    @Test
    void both_results_of_an_indirect_probe_are_reported() {
        for (String result : List.of("0", "1")) {
            long connection = probe();
            probing.connected(connection);
            probing.reply(
                    connection,
                    tagged(Reply.ok().with("reachable", result), lastRequest(connection)));
        }
        assertThat(results).containsExactly("n1 NOT_REACHED", "n1 REACHED");
    }

    @Test
    void a_prober_that_fails_gives_no_result() {
        probing.disconnected(probe());
        long refused = probe();
        probing.connected(refused);
        probing.reply(refused, Reply.error(ErrorCode.NOT_AUTHORIZED, "no"));
        probe();
        probing.tick(10 * SECOND);
        assertThat(results).containsExactly("n1 NONE", "n1 NONE", "n1 NONE");
        assertThat(network.closed()).hasSize(2);
    }
}
