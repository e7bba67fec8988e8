package io.ringkv.client.core;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.actor.ClientActor;
import io.ringkv.protocol.actor.ClientNetwork;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.View;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A cluster-aware client. It sends each data request to the primary of its key, over one pipelined connection per
 * server. Every request gets exactly one outcome within its deadline. Callbacks run inside this class's methods, and
 * may submit more requests.
 */
public final class ClientCore implements ClientActor {
    private final Calls calls;

    public ClientCore(ClientSettings settings, ClientNetwork network, RandomGenerator random) {
        calls = new Calls(settings, network, random);
    }

    /** Accepts a request. Its callback runs once, at the latest one tick after its timeout. */
    public void submit(long now, ClientRequest request, ClientCallback callback) {
        calls.submit(now, request, callback);
    }

    /** Returns the newest known view, which has no members before the first reply. */
    public View view() {
        return calls.view();
    }

    /** Returns the seed servers, and those discovered since. */
    public List<Address> servers() {
        return calls.servers();
    }

    /**
     * Adds servers that were discovered earlier, as a fallback for the seeds. Each must still belong to the named
     * cluster.
     */
    public void addCachedServers(String cluster, List<Address> servers) {
        calls.addCachedServers(cluster, servers);
    }

    /** Returns the number of pending requests, including the client's own view requests. */
    public int pendingCount() {
        return calls.pendingCount();
    }

    /** Completes every pending request with the outcome known so far, and closes the connections. */
    public void close() {
        calls.close();
    }

    @Override
    public void connected(long now, long connection) {
        calls.links().connected(now, connection);
    }

    @Override
    public void reply(long now, long connection, Reply reply) {
        calls.onReply(now, connection, reply);
    }

    @Override
    public void disconnected(long now, long connection) {
        calls.links().disconnected(now, connection);
        calls.refreshAndResume(now);
    }

    @Override
    public void notConnected(long now, long connection, String why) {
        calls.links().notConnected(now, connection, why);
        calls.refreshAndResume(now);
    }

    @Override
    public void tick(long now) {
        calls.tick(now);
    }
}
