package io.ringkv.coordinator.core.connection;

import io.ringkv.model.actor.Network;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A component that queries other processes over short-lived connections. Each inquiry sends a few requests, and ends with the reply
 * to the last one, with an error, with the loss of its connection, or at its deadline.
 */
public abstract class Inquirer implements ConnectionOwner {
    private record Inquiry(long deadline, List<Request> requests, Consumer<@Nullable Reply> onEnd) {
        boolean endsWith(Reply reply) {
            String lastTag = requests.get(requests.size() - 1).tag();
            return lastTag == null || lastTag.equals(reply.tag()) || !reply.isOk();
        }
    }

    protected final Network network;
    private final Map<Long, Inquiry> inFlight = new LinkedHashMap<>();

    protected Inquirer(Network network) {
        this.network = network;
    }

    /**
     * @param connection a connection that is being opened
     * @param requests of several, the last one needs a tag
     * @param onEnd receives the reply that has ended the inquiry, or null if there was none
     */
    protected final void inquire(
            long connection,
            long deadline,
            List<Request> requests,
            Consumer<@Nullable Reply> onEnd) {
        inFlight.put(connection, new Inquiry(deadline, requests, onEnd));
    }

    protected final boolean isInquiring() {
        return !inFlight.isEmpty();
    }

    @Override
    public final boolean owns(long connection) {
        return inFlight.containsKey(connection);
    }

    @Override
    public final void connected(long connection) {
        Inquiry inquiry = inFlight.get(connection);
        if (inquiry != null) {
            inquiry.requests.forEach(request -> network.request(connection, request));
        }
    }

    @Override
    public void reply(long connection, Reply reply) {
        Inquiry inquiry = inFlight.get(connection);
        if (inquiry != null && inquiry.endsWith(reply)) {
            inFlight.remove(connection);
            network.close(connection);
            inquiry.onEnd.accept(reply);
        }
    }

    @Override
    public final void disconnected(long connection) {
        Inquiry inquiry = inFlight.remove(connection);
        if (inquiry != null) {
            inquiry.onEnd.accept(null);
        }
    }

    @Override
    public void tick(long now) {
        new LinkedHashMap<>(inFlight).forEach((connection, inquiry) -> {
            if (inquiry.deadline <= now) {
                network.close(connection);
                disconnected(connection);
            }
        });
    }
}
