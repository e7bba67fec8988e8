package io.ringkv.runtime;

import io.ringkv.model.access.AnonymousAccess;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.access.Login;
import io.ringkv.model.actor.ClusterSecret;
import io.ringkv.runtime.process.ListenOptions.Listen;
import io.ringkv.runtime.process.ServerSecret;
import io.ringkv.runtime.upgrade.ServersWithoutSecret;

import org.jspecify.annotations.Nullable;

/**
 * Whom a server admits. The clients of all its listeners, HTTP included, get their {@link Login} here.
 *
 * @param anonymous applies to each port that has no rule of its own
 */
public record AccessPolicy(
        AnonymousAccess anonymous,
        ClusterSecret secret,
        CatalogGate catalogGate,
        ServersWithoutSecret olderServers) {

    public static AccessPolicy of(Listen listen, CatalogGate catalogGate) {
        return of(listen.anonymous(), listen.serverSecret(), catalogGate);
    }

    /** Returns the policy of a loop that belongs to no configured server. */
    static AccessPolicy byDefault() {
        return of(AnonymousAccess.LOCAL, ServerSecret.random(), CatalogGate.open());
    }

    private static AccessPolicy of(
            AnonymousAccess anonymous, ServerSecret secret, CatalogGate catalogGate) {
        return new AccessPolicy(
                anonymous,
                new ClusterSecret(secret.text()),
                catalogGate,
                new ServersWithoutSecret(secret));
    }

    AccessPolicy withOpenGate() {
        return new AccessPolicy(anonymous, secret, CatalogGate.open(), olderServers);
    }

    /** @param ofPort null if the port has no rule of its own */
    Login newLogin(Catalog catalog, @Nullable AnonymousAccess ofPort, boolean isLocal) {
        return new Login(catalog, ofPort == null ? anonymous : ofPort, isLocal);
    }
}
