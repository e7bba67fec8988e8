package io.ringkv.redis.request;

import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

/**
 * Marks a command as one attempt for a blocked client.
 *
 * @param id that of the client in the wait queues; 0 to run the command without waiting in line
 * @param ticket the position that a primary has given to the client; 0 for none
 * @param since the slot's last cross-slot transaction as the client's node knows it; null if it is unknown
 */
public record WaiterAttempt(long id, long ticket, @Nullable Version since) {}
