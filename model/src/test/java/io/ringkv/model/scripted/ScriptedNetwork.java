package io.ringkv.model.scripted;

import io.ringkv.model.actor.Network;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.message.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A fake network for tests of one actor, which records all calls. Outbound connections are numbered from 1000. */
public final class ScriptedNetwork implements Network {
    /** A request, a reply or a push, and its connection; the sequence is 0 if there is none. */
    public record Sent<T>(long connection, long sequence, T message) {}

    private final Map<Long, String> connects = new LinkedHashMap<>();
    private final List<Sent<Request>> requests = new ArrayList<>();
    private final List<Sent<Reply>> replies = new ArrayList<>();
    private final List<Sent<Push>> pushes = new ArrayList<>();
    private final List<Long> closed = new ArrayList<>();
    private long next = 1000;
    private long unsent;

    @Override
    public long connect(String host, int port) {
        connects.put(next, host + ":" + port);
        return next++;
    }

    /** Every connection that was opened, with its address. */
    public Map<Long, String> connects() {
        return connects;
    }

    /** The newest connection that was opened. */
    public long opened() {
        return next - 1;
    }

    /** The newest connection that was opened to this address. */
    public long openedTo(String address) {
        long newest = -1;
        for (Map.Entry<Long, String> connect : connects.entrySet()) {
            newest = connect.getValue().equals(address) ? connect.getKey() : newest;
        }
        return newest;
    }

    /** All requests, oldest first. */
    public List<Sent<Request>> requests() {
        return requests;
    }

    /** The requests sent on one outbound connection. */
    public List<Request> requestsOn(long connection) {
        return on(connection, requests);
    }

    public List<Sent<Push>> pushes() {
        return pushes;
    }

    public List<Long> closed() {
        return closed;
    }

    /** The replies sent on one connection, in the order in which they were sent. */
    public List<Reply> repliesOn(long connection) {
        return on(connection, replies);
    }

    /** The newest reply on a connection. */
    public Reply lastReplyOn(long connection) {
        List<Reply> all = repliesOn(connection);
        return all.get(all.size() - 1);
    }

    private static <T> List<T> on(long connection, List<Sent<T>> all) {
        return all.stream()
                .filter(sent -> sent.connection == connection)
                .map(Sent::message)
                .toList();
    }

    @Override
    public void request(long connection, Request request) {
        requests.add(new Sent<>(connection, 0, request));
    }

    @Override
    public void sendReply(long connection, long sequence, Reply reply) {
        replies.add(new Sent<>(connection, sequence, reply));
    }

    @Override
    public void allowOutOfOrderReplies(long connection) {
        // Replies are always recorded in the order in which they are sent.
    }

    @Override
    public void push(long connection, Push push) {
        pushes.add(new Sent<>(connection, 0, push));
    }

    /** From now on, every connection reports this many unsent bytes, as with a slow client. */
    public void setUnsentBytes(long bytes) {
        unsent = bytes;
    }

    @Override
    public long unsentBytes(long connection) {
        return unsent;
    }

    @Override
    public long connectToShard(String host, int port, int shard) {
        return connect(host, port);
    }

    @Override
    public long connectInProcess(int shard) {
        return connect("shard", shard);
    }

    @Override
    public void deliver(long connection, Message message) {
        throw new AssertionError("unexpected message on connection " + connection);
    }

    @Override
    public void disconnect(long connection, @Nullable String reason) {
        close(connection);
    }

    @Override
    public void close(long connection) {
        closed.add(connection);
    }
}
