package io.ringkv.simulation.client;

import io.ringkv.client.core.ClientCallback;
import io.ringkv.client.core.ClientCore;
import io.ringkv.client.core.ClientRequest;
import io.ringkv.client.core.ClientSettings;
import io.ringkv.client.core.Route;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;

import java.util.SplittableRandom;

/** Sends requests through the client library's core, which knows the view and retries requests where that is safe. */
public final class LibrarySender implements RequestSender {
    private static final long TIMEOUT_NANOS = 8_000_000_000L;

    private final SimHost host;
    private final ClientCore core;

    public LibrarySender(
            SimHost host, SimNetwork network, SimCluster cluster, SplittableRandom random) {
        this.host = host;
        this.core = new ClientCore(
                ClientSettings.of(host.name(), cluster.addresses()), network.of(host), random);
        host.boot(core);
    }

    @Override
    public void submit(Request request, boolean withId, Outcome outcome) {
        ClientRequest clientRequest = new ClientRequest(
                request, request.hasKey() ? Route.PRIMARY : Route.NODE, TIMEOUT_NANOS, withId);
        core.submit(host.clock(), clientRequest, new ClientCallback() {
            @Override
            public void replied(Reply reply) {
                if (reply.status() == Status.ERR) {
                    outcome.failed();
                } else {
                    outcome.replied(reply);
                }
            }

            @Override
            public void unknown(String text) {
                outcome.unknown();
            }

            @Override
            public void unreachable(String text) {
                outcome.failed();
            }
        });
    }
}
