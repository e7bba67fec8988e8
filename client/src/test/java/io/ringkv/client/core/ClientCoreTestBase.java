package io.ringkv.client.core;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;

import org.junit.jupiter.api.BeforeEach;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** A client of a fake cluster of three nodes. It records the outcome of each request. */
abstract class ClientCoreTestBase {
    static final long SECOND = 1_000_000_000L;
    final FakeServers servers = new FakeServers();
    final List<String> outcomes = new ArrayList<>();
    String whyUnknown = "";
    long timeout = 5 * SECOND;
    ClientCore client = newClient("c:1");

    ClientCore newClient(String... seeds) {
        List<Address> addresses = Arrays.stream(seeds).map(Address::parse).toList();
        return new ClientCore(
                ClientSettings.of("test", addresses), servers, new SplittableRandom(1));
    }

    @BeforeEach
    void aClusterOfThree() {
        servers.coordinators.add("c:1");
        servers.serve(client, FakeServers.viewOf(5, "n1"));
    }

    void submit(Request request, Route route, boolean withId) {
        client.submit(servers.now, new ClientRequest(request, route, timeout, withId), callback());
        servers.settle();
    }

    ClientCallback callback() {
        return new ClientCallback() {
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
        };
    }

    void get() {
        submit(Request.builder(Verb.GET).argument("k").build(), Route.PRIMARY, false);
    }

    void put(boolean withId) {
        submit(
                Request.builder(Verb.PUT).argument("k").value(new byte[] {1}).build(),
                Route.PRIMARY,
                withId);
    }
}
