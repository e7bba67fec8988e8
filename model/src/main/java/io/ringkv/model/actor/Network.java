package io.ringkv.model.actor;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.settings.Settings;
import io.ringkv.protocol.KeyRequest;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.actor.ClientNetwork;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/** The network of a server, which also accepts connections and knows of shards. */
public interface Network extends ClientNetwork {
    /** Opens a connection to a member of this view. The address alone suffices for a node with one shard. */
    default long connect(Member to, View view) {
        return to.shard() > 0 || view.shardsOf(to.id()).size() > 1
                ? connectToShard(to.host(), to.port(), to.shard())
                : connect(to.host(), to.port());
    }

    /** Opens a connection to one shard of the node at this address. */
    long connectToShard(String host, int port, int shard);

    /** Opens a connection to another shard of this process. */
    long connectInProcess(int shard);

    /** Sends the reply to the request of this connection and sequence, exactly once, with the request's tag. */
    void sendReply(long connection, long sequence, Reply reply);

    /**
     * Allows out-of-order replies on this accepted connection from now on. Each tagged reply is sent as soon as it is
     * ready, without waiting for the replies to earlier requests.
     */
    void allowOutOfOrderReplies(long connection);

    /** Adds a request that came in a frame, and so was not timed by its connection, to the latencies and the slow log. */
    default void recordForwarded(long connection, long arrivedAt, KeyRequest request, Reply reply) {
        // Only a real server measures time.
    }

    /** Sends a push on a connection that subscribed to it. */
    void push(long connection, Push push);

    /** Queues a message for a client. It is sent after the replies to the client's earlier requests, except for a wait. */
    void deliver(long connection, Message message);

    /** Returns the connections of clients. */
    default List<ClientInfo> clients() {
        return List.of();
    }

    /** Returns the connection on which a client of this process gets messages; -1 if there is no such client. */
    default long connectionOf(long clientId) {
        return clients().stream()
                .filter(client -> client.id() == clientId)
                .mapToLong(ClientInfo::connection)
                .findAny()
                .orElse(-1);
    }

    /** Returns null unless this is an open connection of a client. */
    default @Nullable ClientInfo client(long connection) {
        return null;
    }

    /** Sets the receiver of a line for each command of a client, for {@code MONITOR}; null removes it. */
    default void monitor(@Nullable Consumer<byte[]> receiver) {
        // A process that accepts no connections has no commands to report.
    }

    /**
     * Closes a client's connection. Unlike after {@link #close}, {@link Actor#disconnected} follows.
     *
     * @param reason for the log; null to send the pending replies first, and log nothing
     */
    void disconnect(long connection, @Nullable String reason);

    /** Returns the open connections that speak RESP, with or without those that have sent {@code READONLY}. */
    default List<Long> redisClients(boolean includeReadOnly) {
        return List.of();
    }

    default boolean isRedisClient(long connection) {
        return false;
    }

    /** Like {@link #disconnect}, but without the pending replies, and without a log entry. */
    default void abort(long connection) {
        disconnect(connection, null);
    }

    /**
     * From the first call on, reads no more from Redis clients, and closes each once it has the replies to what was read. A
     * blocked client gets no reply. Returns whether that has finished.
     */
    default boolean drainRedisClients() {
        return true;
    }

    /** Returns the approximate number of bytes that are buffered for sending on an accepted connection. */
    default long unsentBytes(long connection) {
        return 0;
    }

    /** From now on, clients are authenticated and authorized against these users. */
    default void enforceCatalog(Catalog catalog) {
        // A process that accepts no connections does not need the users.
    }

    /** Applies the settings that concern connections, and reports all of them to clients. */
    default void useSettings(Settings settings) {
        // A process that accepts no connections has nothing to configure.
    }

    /** Returns the highest {@code maxclients} that this process can honor; 0 if it has no limit. */
    default int clientCapacity() {
        return 0;
    }

    /** Reports the format that the cluster has enabled. */
    default void useFormat(int format) {
        // A process that accepts no connections has no use for it.
    }

    /** Holds the requests of clients, or only their writes, for this long. A time of 0 ends the pause. */
    default void pauseClients(long nanos, boolean onlyWrites) {
        // A process that accepts no connections has nothing to hold.
    }

    /** From now on, the Redis clients in a database are refused because of this script; null ends that. */
    default void setBusy(int database, @Nullable BusyScript script) {
        // A process that accepts no connections refuses nobody.
    }

    /** Returns the CPU time that this event loop has used; a constant if that cannot be measured. */
    default long cpuNanos() {
        return 0;
    }
}
