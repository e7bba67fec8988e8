package io.ringkv.client.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

class ClientCoreTest {
    private static final long SECOND = 1_000_000_000L;
    private final FakeServers servers = new FakeServers();
    private final List<String> outcomes = new ArrayList<>();
    private String whyUnknown = "";
    private long timeout = 5 * SECOND;
    private ClientCore client = newClient("c:1");

    private ClientCore newClient(String... seeds) {
        List<HostAndPort> addresses =
                Arrays.stream(seeds).map(HostAndPort::parse).toList();
        return new ClientCore(
                ClientSettings.of("test", addresses), servers, new SplittableRandom(1));
    }

    @BeforeEach
    void aClusterOfThree() {
        servers.coordinators.add("c:1");
        servers.serve(client, FakeServers.viewOf(5, "n1"));
    }

    private void submit(Request request, Route route, boolean withId) {
        client.submit(
                servers.now,
                new ClientRequest(request, route, timeout, withId),
                new ClientCallback() {
                    @Override
                    public void replied(Reply reply) {
                        outcomes.add(reply.line().words().get(0)
                                + (reply.isError() ? " " + reply.errorCode() : ""));
                    }

                    @Override
                    public void unknown(String text) {
                        outcomes.add("unknown");
                        whyUnknown = text;
                    }

                    @Override
                    public void unreachable(String text) {
                        outcomes.add(text);
                    }
                });
        servers.settle();
    }

    private void get() {
        submit(Request.builder(Verb.GET).argument("k").build(), Route.PRIMARY, false);
    }

    private void put(boolean withId) {
        submit(
                Request.builder(Verb.PUT).argument("k").value(new byte[] {1}).build(),
                Route.PRIMARY,
                withId);
    }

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
    void aMissingLoginIsReportedAtOnce() {
        servers.getViewOverride = Reply.error(ErrorCode.NOT_LOGGED_IN, "log in first");
        client = newClient("c:1");
        servers.serve(client, View.none());
        put(true);
        assertThat(outcomes).containsExactly("ERR NOT_LOGGED_IN");
        assertThat(client.pendingCount()).isZero();
    }

    @Test
    void aWriteKeepsItsRequestIdAcrossRetries() {
        put(true);
        assertThat(servers.only().request().option(Option.REQUEST_ID)).isEqualTo("1700-ab-1");
        servers.answer(Reply.error(ErrorCode.TIMEOUT, "too slow"));
        servers.advance(1000);
        assertThat(servers.only().request().option(Option.REQUEST_ID)).isEqualTo("1700-ab-1");
        servers.answer(Reply.ok());
        assertThat(outcomes).containsExactly("OK");
    }

    @Test
    void cachedServersAreUsedWhenNoSeedResponds() {
        client.addCachedServers("k1", List.of(HostAndPort.parse("n2:7")));
        get();
        assertThat(servers.clusterInHello("c:1"))
                .as("a seed may belong to any cluster")
                .isNull();
        servers.answer(Reply.notFound());
        for (Set<String> unavailable : List.of(servers.down, servers.silent)) {
            outcomes.clear();
            unavailable.add("c:1");
            client = newClient("c:1");
            client.addCachedServers("k1", List.of(HostAndPort.parse("n2:7")));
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
        client.addCachedServers("k1", List.of(HostAndPort.parse("c:1")));
        get();
        assertThat(servers.clusterInHello("c:1")).isNull();
        servers.answer(Reply.notFound());
        assertThat(outcomes).containsExactly("NOT_FOUND");
    }

    private @Nullable String settledInTheNextPut() {
        put(true);
        return servers.sent.get(servers.sent.size() - 1).request().option(Option.SETTLED);
    }

    @Test
    void eachWriteAcknowledgesTheCompletedRequestIdsBeforeIt() {
        assertThat(settledInTheNextPut()).isNull();
        assertThat(settledInTheNextPut())
                .as("the first write is still in flight")
                .isNull();
        servers.answer(Reply.ok());
        assertThat(settledInTheNextPut()).isEqualTo("1");
        servers.answer(Reply.ok());
        servers.answer(Reply.conflict());
        assertThat(settledInTheNextPut()).isEqualTo("3");
    }

    @Test
    void aWriteWithATimedOutAttemptAndLaterWritesOfItsSessionAreNotAcknowledged() {
        put(true);
        servers.answer(Reply.ok());
        put(true);
        servers.answer(Reply.error(ErrorCode.TIMEOUT, "too slow"));
        servers.advance(200);
        servers.answer(Reply.ok());
        put(true);
        servers.answer(Reply.ok());
        assertThat(outcomes).containsExactly("OK", "OK", "OK");
        assertThat(settledInTheNextPut()).isEqualTo("1");
        servers.answer(Reply.ok());
        servers.advance(200_000);
        assertThat(settledInTheNextPut())
                .as("a new session is not held back by the unknown write")
                .isEqualTo("4");
    }

    @Test
    void renewsItsSessionWellBeforeItExpires() {
        put(true);
        servers.answer(Reply.ok());
        servers.advance(200_000);
        put(true);
        String id = servers.only().request().option(Option.REQUEST_ID);
        assertThat(id).isNotNull().doesNotStartWith("1700-ab").endsWith("-2");
    }

    @Test
    void assignsNoRequestIdIfTheSessionCouldNotBeRenewed() {
        put(true);
        servers.answer(Reply.ok());
        servers.issuesSessions = false;
        servers.advance(400_000);
        put(true);
        assertThat(servers.only().request().option(Option.REQUEST_ID)).isNull();
    }

    @Test
    void neverRetriesAnUnknownWriteWithoutAnId() {
        put(false);
        servers.answer(Reply.error(ErrorCode.TIMEOUT, "too slow"));
        assertThat(outcomes).containsExactly("unknown");
        servers.advance(6000);
        assertThat(servers.sent).isEmpty();
    }

    @Test
    void aConnectionLostAfterSendingAWriteWithoutIdIsUnknown() {
        put(false);
        servers.disconnect("n1:7");
        assertThat(outcomes).containsExactly("unknown");
    }

    @Test
    void aWriteWithIdIsRetriedElsewhereAfterALostConnection() {
        put(true);
        servers.down.add("n1:7");
        servers.disconnect("n1:7");
        servers.advance(200);
        assertThat(servers.only().address()).isIn("n2:7", "n3:7");
        assertThat(servers.only().request().option(Option.REQUEST_ID)).isEqualTo("1700-ab-1");
        servers.answer(Reply.ok());
        assertThat(outcomes).containsExactly("OK");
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
    void anUnknownWriteStaysUnknownWhenTheRetryConflicts() {
        put(true);
        servers.answer(Reply.error(ErrorCode.TIMEOUT, "too slow"));
        servers.advance(200);
        servers.answer(Reply.conflict());
        assertThat(outcomes).containsExactly("unknown");
        assertThat(whyUnknown).contains("no reply, and the last one changed nothing; read");
    }

    @Test
    void anUnknownExpiryChangeStaysUnknownWhenTheRetryChangesNothing() {
        Reply alreadyGone = Reply.ok().with("changed", "0");
        for (Reply repeat : List.of(Reply.notFound(), alreadyGone)) {
            submit(Request.builder(Verb.PERSIST).argument("k").build(), Route.PRIMARY, true);
            servers.answer(Reply.error(ErrorCode.TIMEOUT, "too slow"));
            servers.advance(1000);
            servers.answer(repeat);
        }
        assertThat(outcomes).containsExactly("unknown", "unknown");
    }

    @Test
    void anUnknownWriteWithIdEndsUnknownAtItsDeadline() {
        put(true);
        servers.answer(Reply.error(ErrorCode.TIMEOUT, "too slow"));
        servers.advance(200);
        servers.answer(Reply.error(ErrorCode.UNAVAILABLE, "nobody"));
        servers.advance(5000);
        assertThat(outcomes).containsExactly("unknown");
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
    void retriesARefusedRequestUntilTheDeadlineAndThenReportsTheError() {
        get();
        int tries = 0;
        for (; outcomes.isEmpty(); tries++) {
            if (!servers.sent.isEmpty()) {
                servers.answer(Reply.error(ErrorCode.UNAVAILABLE, "nobody"));
            }
            servers.advance(100);
        }
        assertThat(outcomes).containsExactly("ERR UNAVAILABLE");
        assertThat(tries).isBetween(8, 51);
    }

    @Test
    void honoursTheRetryAfterOfABusyServer() {
        get();
        servers.answer(Reply.error(ErrorCode.OVERLOADED, "busy").with("retry-after", "2s"));
        servers.advance(1900);
        assertThat(servers.sent).isEmpty();
        servers.advance(200);
        assertThat(servers.sent).hasSize(1);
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
        Route server = Route.to(HostAndPort.parse("c:1"));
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
        submit(Request.of(Verb.PING), Route.to(HostAndPort.parse("c:1")), false);

        servers.advance(39_000);
        assertThat(outcomes).isEmpty();

        servers.advance(1_100);
        assertThat(outcomes).hasSize(2).allMatch(text -> text.contains("c:1 (it does not answer"));
    }

    @Test
    void deadCachedServersNeitherShortenTheWaitForASlowSeedNorHideItsAddress() {
        client.addCachedServers("k0", List.of(HostAndPort.parse("old:7")));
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
            submit(Request.of(Verb.STATS), Route.to(HostAndPort.parse("n3:7")), false);
            servers.advance(1000);
            assertThat(outcomes).hasSize(attempt);
        }
    }

    @Test
    void anOversizedKeyIsRejectedWithoutBeingSent() {
        submit(Request.builder(Verb.GET).argument("k".repeat(1025)).build(), Route.PRIMARY, false);
        assertThat(outcomes).containsExactly("ERR TOO_LARGE");
        assertThat(servers.sent).isEmpty();
    }

    @Test
    void nonIdempotentAdminRequestsCountAsWrites() {
        for (Verb verb :
                List.of(Verb.ACCEPT_LOSS, Verb.ACKNOWLEDGE_LOSS, Verb.REMOVE_COORDINATOR)) {
            assertThat(Verdict.isWrite(Request.builder(verb).argument("5").build()))
                    .as(verb.name())
                    .isTrue();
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
        client.addCachedServers("k1", List.of(HostAndPort.parse("c:1")));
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
    void aLateReplyToAnAbandonedAttemptIsIgnored() {
        put(true);
        FakeServers.Sent first = servers.only();
        servers.sent.clear();
        servers.advance(3000);
        assertThat(servers.sent).hasSize(1);
        client.reply(
                servers.now,
                first.connection(),
                Reply.ok().withTag(first.request().tag()));
        assertThat(outcomes).isEmpty();
        servers.answer(Reply.ok());
        assertThat(outcomes).containsExactly("OK");
    }

    @Test
    void closingCompletesEveryRequestOnce() {
        put(false);
        get();
        client.close();
        assertThat(outcomes).hasSize(2).contains("unknown");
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
