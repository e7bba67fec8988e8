package io.ringkv.node.core.cluster.peer;

import io.ringkv.model.actor.Network;
import io.ringkv.model.cluster.Port;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;

/** Handles {@code PROBE}: checks an address on behalf of another process, with a separate connection and one PING. */
public final class Probes {
    private record Probe(long callerConnection, long callerSequence, long deadline) {}

    private static final long TIMEOUT_NANOS_MAX = 1_000_000_000L;

    private final Network network;
    private final Map<Long, Probe> inFlight = new LinkedHashMap<>();

    public Probes(Network network) {
        this.network = network;
    }

    /** Replies when the address has responded or the probe has timed out. */
    public void request(
            long now, long connection, long sequence, boolean authorized, Request request) {
        Reply refusal = refusal(authorized, request);
        if (refusal == null) {
            start(now, connection, sequence, request);
        } else {
            network.sendReply(connection, sequence, refusal);
        }
    }

    /** Returns null if the probe is allowed. */
    private static @Nullable Reply refusal(boolean authorized, Request request) {
        if (!authorized) {
            return Reply.error(
                    ErrorCode.NOT_AUTHORIZED,
                    "PROBE is for nodes and coordinators: the connection must open with HELLO --role=");
        }
        return Port.isPort(request.argument(1))
                ? null
                : Reply.error(
                        ErrorCode.BAD_ARGUMENT,
                        "PROBE takes a host, and a port from 1 to " + Port.MAX);
    }

    private void start(long now, long connection, long sequence, Request request) {
        long nanos =
                Math.min(TIMEOUT_NANOS_MAX, request.nanosOption(Option.TIMEOUT, TIMEOUT_NANOS_MAX));
        int port = Integer.parseInt(request.argument(1));
        inFlight.put(
                network.connect(request.argument(0), port),
                new Probe(connection, sequence, now + nanos));
    }

    public boolean owns(long connection) {
        return inFlight.containsKey(connection);
    }

    public void connected(long connection) {
        network.request(connection, Request.of(Verb.PING));
    }

    public void complete(long connection, boolean reachable) {
        Probe probe = inFlight.remove(connection);
        if (probe != null) {
            network.close(connection);
            network.sendReply(
                    probe.callerConnection,
                    probe.callerSequence,
                    Reply.ok().with("reachable", reachable ? "1" : "0"));
        }
    }

    public void tick(long now) {
        for (Map.Entry<Long, Probe> entry : new LinkedHashMap<>(inFlight).entrySet()) {
            if (entry.getValue().deadline <= now) {
                complete(entry.getKey(), false);
            }
        }
    }
}
