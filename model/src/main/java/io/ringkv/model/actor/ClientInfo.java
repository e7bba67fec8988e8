package io.ringkv.model.actor;

import io.ringkv.model.access.User;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a client's connection.
 *
 * @param connection the number by which the actor knows the connection
 * @param id the client id, which is unique in the cluster
 * @param user null if the connection is not authenticated
 * @param line the connection's line of {@code CLIENT LIST}
 */
public record ClientInfo(
        long connection,
        long id,
        String address,
        String localAddress,
        @Nullable User user,
        boolean isSubscriber,
        boolean isReplica,
        long ageSeconds,
        String line) {}
