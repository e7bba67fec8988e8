package io.ringkv.integration.faults;

import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;
import io.ringkv.simulation.history.Operation.Status;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** Uses a raw socket to a random node, and reconnects to a random node after each error. It never retries a request. */
final class WireCaller implements Caller {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int RECONNECT_EVERY = 200;

    private final List<RealServer> nodes;
    private final Random random;
    private Wire wire;
    private int requestCount;

    WireCaller(List<RealServer> nodes, long seed) {
        this.nodes = nodes;
        random = new Random(seed);
    }

    @Override
    public CallResult get(String key) {
        return send("GET " + key, null);
    }

    @Override
    public CallResult put(String key, String value) {
        return send("PUT " + key + " " + value, value);
    }

    @Override
    public CallResult delete(String key) {
        return send("DELETE " + key, null);
    }

    @Override
    public CallResult compareAndSet(String key, Version expected, String value) {
        String condition = expected.isNone() ? "absent" : expected.toString();
        return send("PUT --if=" + condition + " " + key + " " + value, value);
    }

    private CallResult send(String line, String written) {
        if (++requestCount % RECONNECT_EVERY == 0) {
            close();
        }
        try {
            if (wire == null) {
                RealServer node = nodes.get(random.nextInt(nodes.size()));
                wire = Wire.open(node.host(), node.port(), TIMEOUT);
            }
        } catch (IOException e) {
            return CallResult.of(Status.FAIL);
        }
        try {
            return toResult(wire.call(line), written);
        } catch (IOException e) {
            close();
            return CallResult.of(Status.UNKNOWN);
        }
    }

    private CallResult toResult(Reply reply, String written) {
        Version version = Version.parse(String.valueOf(reply.field("v")));
        return switch (reply.status()) {
            case VALUE ->
                new CallResult(
                        Status.OK, new String(reply.block(), StandardCharsets.UTF_8), version);
            case NOT_FOUND -> CallResult.of(Status.OK);
            case OK ->
                written == null
                        ? CallResult.of(Status.OK)
                        : new CallResult(Status.OK, written, version);
            case CONFLICT -> CallResult.of(Status.CONFLICT);
            default -> onError(reply);
        };
    }

    private CallResult onError(Reply reply) {
        close();
        return CallResult.of(
                reply.errorClass() == ErrorClass.UNKNOWN ? Status.UNKNOWN : Status.FAIL);
    }

    @Override
    public void close() {
        if (wire != null) {
            try {
                wire.close();
            } catch (IOException e) {
                // The connection is being discarded anyway.
            }
            wire = null;
        }
    }
}
