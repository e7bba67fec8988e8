package io.ringkv.coordinator.core.connection;

import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** All connections that a coordinator has opened itself. Events go to the component that opened the connection. */
public final class OpenedConnections implements OwnConnections {
    private final List<OwnConnections> openers = new ArrayList<>();

    public void add(OwnConnections... more) {
        openers.addAll(Arrays.asList(more));
    }

    private @Nullable OwnConnections opener(long connection) {
        for (OwnConnections one : openers) {
            if (one.owns(connection)) {
                return one;
            }
        }
        return null;
    }

    @Override
    public boolean owns(long connection) {
        return opener(connection) != null;
    }

    @Override
    public void connected(long connection) {
        OwnConnections opener = opener(connection);
        if (opener != null) {
            opener.connected(connection);
        }
    }

    @Override
    public void reply(long connection, Reply reply) {
        OwnConnections opener = opener(connection);
        if (opener != null) {
            opener.reply(connection, reply);
        }
    }

    @Override
    public void disconnected(long connection) {
        OwnConnections opener = opener(connection);
        if (opener != null) {
            opener.disconnected(connection);
        }
    }

    @Override
    public void tick(long now) {
        openers.forEach(one -> one.tick(now));
    }
}
