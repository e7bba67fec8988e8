package io.ringkv.coordinator.core.connection;

import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** All connections that a coordinator has opened itself. Events go to the component that opened the connection. */
public final class OutboundConnections implements ConnectionOwner {
    private final List<ConnectionOwner> owners = new ArrayList<>();

    public void add(ConnectionOwner... more) {
        owners.addAll(Arrays.asList(more));
    }

    private @Nullable ConnectionOwner owner(long connection) {
        for (ConnectionOwner candidate : owners) {
            if (candidate.owns(connection)) {
                return candidate;
            }
        }
        return null;
    }

    @Override
    public boolean owns(long connection) {
        return owner(connection) != null;
    }

    @Override
    public void connected(long connection) {
        ConnectionOwner owner = owner(connection);
        if (owner != null) {
            owner.connected(connection);
        }
    }

    @Override
    public void reply(long connection, Reply reply) {
        ConnectionOwner owner = owner(connection);
        if (owner != null) {
            owner.reply(connection, reply);
        }
    }

    @Override
    public void disconnected(long connection) {
        ConnectionOwner owner = owner(connection);
        if (owner != null) {
            owner.disconnected(connection);
        }
    }

    @Override
    public void tick(long now) {
        owners.forEach(candidate -> candidate.tick(now));
    }
}
