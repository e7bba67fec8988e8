package io.ringkv.client.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which server gets a request, also if some are unreachable. */
class ClientRoutingTest extends ClientCoreTestBase {
    @Test
    void sendsARequestToThePrimaryThatTheViewNames() {
        get();
        assertThat(servers.only().address()).isEqualTo("n1:7");
        assertThat(servers.only().request().option(Option.EPOCH)).isEqualTo("5");
        servers.answer(Reply.value(new byte[] {1}));
        assertThat(outcomes).containsExactly("VALUE");
        assertThat(client.pendingCount()).isZero();
    }

    @Test
    void onlyAReadAtLevelOneGoesToTheNearestReplica() {
        client = newClient("n2:7");
        servers.serve(
                client,
                FakeServers.viewOf(5, "n1", Map.of("n1", "eu/a", "n2", "us/a", "n3", "ap/a")));
        Request read = Request.builder(Verb.GET)
                .option(Option.LEVEL, "one")
                .argument("k")
                .build();
        Request write = Request.builder(Verb.DELETE)
                .option(Option.LEVEL, "one")
                .argument("k")
                .build();

        submit(read, Route.PRIMARY, false);
        submit(write, Route.PRIMARY, false);
        get();
        assertThat(servers.sent)
                .extracting(FakeServers.Sent::address)
                .containsExactly("n2:7", "n1:7", "n1:7");

        servers.down.add("n2:7");
        servers.disconnect("n2:7");
        servers.advance(200);
        assertThat(servers.sent)
                .extracting(FakeServers.Sent::address)
                .containsExactly("n1:7", "n1:7", "n1:7");
    }

    @Test
    void aMissingLoginIsReportedAtOnce() {
        servers.getViewOverride = Reply.error(ErrorCode.NOT_LOGGED_IN, "log in first");
        client = newClient("c:1");
        servers.serve(client, View.none());
        put(true);
        assertThat(outcomes).containsExactly("ERR NOT_LOGGED_IN");
        assertThat(client.pendingCount()).isZero();
    }

    @Test
    void cachedServersAreUsedWhenNoSeedResponds() {
        client.addCachedServers("k1", List.of(Address.parse("n2:7")));
        get();
        assertThat(servers.clusterInHello("c:1"))
                .as("a seed may belong to any cluster")
                .isNull();
        servers.answer(Reply.notFound());
        for (Set<String> unavailable : List.of(servers.down, servers.silent)) {
            outcomes.clear();
            unavailable.add("c:1");
            client = newClient("c:1");
            client.addCachedServers("k1", List.of(Address.parse("n2:7")));
            servers.serve(client, FakeServers.viewOf(5, "n1"));
            get();
            while (servers.sent.isEmpty()) {
                servers.advance(100);
            }
            assertThat(servers.only().address())
                    .as("the cached node forwards the request")
                    .isEqualTo("n2:7");
            assertThat(servers.clusterInHello("n2:7")).isEqualTo("k1");
            servers.answer(Reply.notFound());
            assertThat(outcomes).containsExactly("NOT_FOUND");
            unavailable.clear();
        }
    }

    @Test
    void aSeedMayBelongToAnotherClusterThanTheCachedOne() {
        client.addCachedServers("k1", List.of(Address.parse("c:1")));
        get();
        assertThat(servers.clusterInHello("c:1")).isNull();
        servers.answer(Reply.notFound());
        assertThat(outcomes).containsExactly("NOT_FOUND");
    }

    @Test
    void aWriteThatWasNeverSentGoesToAnotherNode() {
        servers.down.add("n1:7");
        put(false);
        assertThat(servers.only().address()).isIn("n2:7", "n3:7");
        servers.answer(Reply.ok());
        assertThat(outcomes).containsExactly("OK");
    }

    @Test
    void followsARedirectAtOnceAndAsksForTheNewView() {
        get();
        servers.view(FakeServers.viewOf(6, "n3"));
        servers.answer(Reply.error(ErrorCode.NOT_PRIMARY, "ask n3")
                .with("addr", "n3:7")
                .with("epoch", 6));
        assertThat(servers.only().address()).isEqualTo("n3:7");
        assertThat(client.view().epoch()).isEqualTo(6);
    }

    @Test
    void aRequestToAnUnresponsiveServerIsRetriedElsewhere() {
        get();
        servers.silent.add("n1:7");
        servers.sent.clear();
        servers.advance(3000);
        assertThat(servers.only().address()).isIn("n2:7", "n3:7");
        servers.answer(Reply.notFound());
        assertThat(outcomes).containsExactly("NOT_FOUND");
    }

    @Test
    void aServerThatHashesAPasswordIsNotMistakenForUnresponsive() {
        Route server = Route.to(Address.parse("c:1"));
        timeout = 30 * SECOND;
        submit(Request.builder(Verb.SET_USER).argument("app").build(), server, false);
        servers.advance(100);
        servers.silent.add("c:1");
        timeout = 3 * SECOND;
        submit(Request.of(Verb.LIST_USERS), server, false);
        servers.advance(5_000);
        assertThat(outcomes).hasSize(1).doesNotContain("unknown");
    }

    @Test
    void anUnresponsiveServerIsRetriedUntilTheTimeout() {
        timeout = 40 * SECOND;
        servers.silent.add("c:1");
        get();
        submit(Request.of(Verb.PING), Route.to(Address.parse("c:1")), false);

        servers.advance(39_000);
        assertThat(outcomes).isEmpty();

        servers.advance(1_100);
        assertThat(outcomes).hasSize(2).allMatch(text -> text.contains("c:1 (it does not answer"));
    }

    @Test
    void deadCachedServersNeitherShortenTheWaitForASlowSeedNorHideItsAddress() {
        client.addCachedServers("k0", List.of(Address.parse("old:7")));
        servers.down.add("old:7");
        servers.silent.add("c:1");
        timeout = 20 * SECOND;
        get();

        servers.advance(19_000);
        assertThat(outcomes).isEmpty();

        servers.advance(1_100);
        assertThat(outcomes.get(0))
                .startsWith("cannot reach c:1 (it does not answer")
                .contains(", nor old:7, remembered from an earlier command (it refuses");
    }

    @Test
    void aTimeoutDuringTheFirstAttemptIsReportedAsNoResponse() {
        timeout = SECOND;
        servers.silent.add("c:1");
        get();
        servers.advance(1_100);
        assertThat(outcomes).containsExactly("cannot reach c:1 (it does not answer)");
    }

    @Test
    void failsFastWhenConnectionsAreRefused() {
        servers.down.add("c:1");
        get();
        servers.advance(1000);
        assertThat(outcomes).hasSize(1);
        assertThat(outcomes.get(0)).startsWith("cannot reach c:1 (it refuses connections");
    }

    @Test
    void failsFastWhenTheTargetServerIsDownEvenIfOthersAreUp() {
        client = newClient("c:1", "n1:7", "n2:7", "n3:7");
        servers.serve(client, FakeServers.viewOf(5, "n1"));
        servers.down.add("n3:7");
        for (int attempt = 1; attempt <= 2; attempt++) {
            submit(Request.of(Verb.STATS), Route.to(Address.parse("n3:7")), false);
            servers.advance(1000);
            assertThat(outcomes).hasSize(attempt);
        }
    }

    @Test
    void learnsTheViewFromANodeAsWell() {
        client = newClient("n2:7");
        servers.serve(client, FakeServers.viewOf(5, "n1"));
        get();
        assertThat(servers.only().address()).isEqualTo("n1:7");
    }

    @Test
    void aCoordinatorRequestIsNotSentToANode() {
        client = newClient("n2:7");
        servers.serve(client, FakeServers.viewOf(5, "n1"));
        submit(Request.of(Verb.STATUS), Route.COORDINATOR, false);
        assertThat(servers.sent).isEmpty();
        assertThat(outcomes.get(0)).startsWith("none of the given servers is a coordinator");
    }

    /** The coordinator's address is cached, and it is the only server that responds. */
    @Test
    void aNodeRequestFailsInsteadOfPollingTheCoordinatorForever() {
        client.addCachedServers("k1", List.of(Address.parse("c:1")));
        servers.down.addAll(List.of("n1:7", "n2:7", "n3:7"));
        submit(Request.of(Verb.STATS), Route.NODE, false);
        servers.advance(6_000);
        assertThat(outcomes).hasSize(1);
    }

    @Test
    void theOtherSeedIsTriedForACoordinator() {
        client = newClient("n2:7", "c:1");
        servers.serve(client, FakeServers.viewOf(5, "n1"));
        submit(Request.of(Verb.STATUS), Route.COORDINATOR, false);
        assertThat(servers.only().address()).isEqualTo("c:1");
    }

    @Test
    void findsTheCoordinatorsInANodesView() {
        client = newClient("n2:7");
        servers.coordinators.add("c2:7");
        servers.serve(client, FakeServers.withCoordinator(FakeServers.viewOf(5, "n1"), "c2"));
        submit(Request.builder(Verb.DRAIN).argument("n1").build(), Route.COORDINATOR, false);
        servers.advance(500);
        assertThat(servers.only().address()).isEqualTo("c2:7");
        servers.answer(Reply.ok());
        assertThat(outcomes).containsExactly("OK");
    }

    @Test
    void reportsThatNoViewNamesACoordinator() {
        client = newClient("n2:7");
        servers.serve(client, FakeServers.viewOf(5, "n1"));
        submit(Request.builder(Verb.DRAIN).argument("n1").build(), Route.COORDINATOR, false);
        servers.advance(500);
        assertThat(outcomes.get(0)).contains("none of the given servers is a coordinator");
    }

    /** This happens when all servers advertise addresses that only other servers can reach. */
    @Test
    void aConnectedServerForwardsRequestsForUnreachableAddresses() {
        client = newClient("door:7");
        servers.serve(client, FakeServers.viewOf(5, "n1"));
        servers.silent.addAll(List.of("n1:7", "n2:7", "n3:7"));
        get();
        servers.advance(2_500);
        assertThat(servers.only().address()).isEqualTo("door:7");
        servers.answer(Reply.value(new byte[] {1}));
        assertThat(outcomes).containsExactly("VALUE");
    }
}
