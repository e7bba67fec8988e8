package io.ringkv.coordinator.core.catalog;

import io.ringkv.coordinator.core.connection.ConnectionOwner;
import io.ringkv.coordinator.core.connection.CoordinatorHello;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.Network;
import io.ringkv.model.legacy.ImpliedRules;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Coordinator;

import java.util.function.Supplier;

/**
 * The users that this coordinator enforces. After a start its log may be empty or partly replayed, and so seem to allow
 * unrestricted access. It therefore admits nobody until it leads, or has fetched the users from the leader.
 */
public final class EnforcedCatalog implements ConnectionOwner {
    private static final long RETRY_NANOS = 1_000_000_000L;
    private static final String TAG = "users";

    private final Network network;
    private final String secret;
    private final Metadata metadata;
    private final Supplier<LogGroup> group;
    private Catalog catalog = Catalog.UNKNOWN;
    private long leaderConnection = -1;
    private long retryAt = Long.MIN_VALUE;

    public EnforcedCatalog(
            Network network, String secret, Metadata metadata, Supplier<LogGroup> group) {
        this.network = network;
        this.secret = secret;
        this.metadata = metadata;
        this.group = group;
    }

    public Catalog catalog() {
        return catalog;
    }

    public void start() {
        network.enforceCatalog(catalog);
    }

    /** @param upToDate whether the metadata is known to have every committed change */
    public void metadataChanged(boolean upToDate) {
        if (upToDate || catalog.isKnown()) {
            enforce(metadata.catalog());
        }
    }

    private void enforce(Catalog next) {
        if (next.version() > catalog.version()) {
            catalog = next;
            network.enforceCatalog(ImpliedRules.addTo(next));
        }
    }

    @Override
    public void tick(long now) {
        if (catalog.isKnown() || now < retryAt) {
            return;
        }
        Coordinator leader = group.get().remoteLeader();
        if (leader != null) {
            close();
            retryAt = now + RETRY_NANOS;
            leaderConnection = network.connect(leader.host(), leader.port());
        }
    }

    @Override
    public boolean owns(long connection) {
        return leaderConnection >= 0 && connection == leaderConnection;
    }

    @Override
    public void connected(long connection) {
        network.request(
                leaderConnection,
                CoordinatorHello.with(secret, metadata).tag("hello").build());
        network.request(
                leaderConnection, Request.builder(Verb.GET_USERS).tag(TAG).build());
    }

    @Override
    public void reply(long connection, Reply reply) {
        if (!TAG.equals(reply.tag())) {
            return;
        }
        close();
        byte[] block = reply.block();
        if (block != null) {
            enforce(Catalog.decode(block));
        }
        metadataChanged(false);
    }

    @Override
    public void disconnected(long connection) {
        leaderConnection = -1;
    }

    private void close() {
        if (leaderConnection >= 0) {
            network.close(leaderConnection);
            leaderConnection = -1;
        }
    }
}
