package io.ringkv.runtime;

import io.ringkv.model.actor.Network;
import io.ringkv.protocol.KeyRequest;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.request.DataRequest;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Replies to every GET with its key, delays the replies for keys that start with "later", and counts its events. */
final class TestActor implements Actor {
    final AtomicLong requests = new AtomicLong();
    final AtomicLong turns = new AtomicLong();
    final AtomicLong ticks = new AtomicLong();
    final AtomicLong cancelledWaits = new AtomicLong();
    final AtomicLong disconnects = new AtomicLong();
    final AtomicLong abandonments = new AtomicLong();
    final AtomicLong replies = new AtomicLong();
    final AtomicLong accepts = new AtomicLong();
    final AtomicLong connects = new AtomicLong();
    final AtomicLong peakDelayed = new AtomicLong();
    volatile long lastAccepted;

    /** Whether the actor reports work for another event loop turn. */
    volatile boolean isBusy;

    /** Why a connection could not be opened; empty if all could. */
    volatile String connectFailure = "";
    /** The request that a new outbound connection sends at once; null for none. */
    volatile @Nullable Request firstRequest;
    /** The text of the last error reply that was received; empty if there was none. */
    volatile String error = "";

    private final List<Runnable> delayedReplies = new ArrayList<>();

    /** The replies for the key {@code held}, which are sent once a client has abandoned its requests. */
    private final List<Runnable> heldReplies = new ArrayList<>();

    private volatile Runnable onTurnEnd = () -> {};
    private final Network network;
    private final int valueBytes;

    /** @param valueBytes the size of the value that a GET returns; 0 to return the key */
    TestActor(Network network, int valueBytes) {
        this.network = network;
        this.valueBytes = valueBytes;
    }

    /** Runs this at the end of each turn from now on. */
    void eachTurn(Runnable what) {
        onTurnEnd = what;
    }

    /** Waits until the loop has read what was sent to it so far: it polls its sockets between two ticks. */
    void awaitReads() {
        for (int i = 0; i < 2; i++) {
            long before = ticks.get();
            Wait.until(() -> ticks.get() > before);
        }
    }

    @Override
    public void start(long now) {}

    @Override
    public void accepted(long now, long connection) {
        accepts.incrementAndGet();
        lastAccepted = connection;
    }

    @Override
    public void request(long now, long connection, long sequence, Request request) {
        requests.incrementAndGet();
        if (request.name().equals("BLPOP")) {
            if (Arrays.equals(request.key(), "ready".getBytes(StandardCharsets.US_ASCII))) {
                String element = "$" + valueBytes + "\r\n" + "v".repeat(valueBytes) + "\r\n";
                network.sendReply(
                        connection,
                        sequence,
                        Reply.ok().withBlock(element.getBytes(StandardCharsets.US_ASCII)));
            }
            return;
        }

        if (request.verb() == Verb.PUT && request.argument(0).equals("held")) {
            heldReplies.add(() -> network.sendReply(connection, sequence, Reply.ok()));
            return;
        }
        switch (request.has(Option.GET) ? Verb.GET : request.verb()) {
            case GET -> get(connection, sequence, request, Reply::value);
            case HELLO -> {
                if (request.has(Option.OOO)) {
                    network.allowOutOfOrderReplies(connection);
                }
                network.sendReply(connection, sequence, Reply.ok());
            }
            case CONFIRM -> throw new IllegalArgumentException("a malformed message");
            case DELETE -> throw new IllegalStateException("a bug");
            default -> network.sendReply(connection, sequence, Reply.pong());
        }
    }

    /** Redis commands get their replies in RESP. */
    @Override
    public void keyRequest(long now, long connection, long sequence, KeyRequest typed) {
        Request request = typed.toText();
        String name = request.verb() == Verb.CALL ? request.name() : "";
        if (((DataRequest) typed).isSplit() && !request.writes()) {
            requests.incrementAndGet();
            mget(connection, sequence, request);
        } else if (name.equals("GET")) {
            requests.incrementAndGet();
            get(connection, sequence, request, TestActor::bulk);
        } else if (name.equals("SET")) {
            requests.incrementAndGet();
            Reply ok = Reply.ok().withBlock("+OK\r\n".getBytes(StandardCharsets.US_ASCII));
            if (Arrays.equals(request.key(), "held".getBytes(StandardCharsets.US_ASCII))) {
                heldReplies.add(() -> network.sendReply(connection, sequence, ok));
            } else {
                network.sendReply(connection, sequence, ok);
            }
        } else {
            request(now, connection, sequence, request);
        }
    }

    private static Reply bulk(byte[] value) {
        byte[] array = RespArray.encode(List.of(value));
        return Reply.ok().withBlock(Arrays.copyOfRange(array, "*1\r\n".length(), array.length));
    }

    @Override
    public void cancelWait(long connection) {
        cancelledWaits.incrementAndGet();
    }

    /** Replies with the keys as their values. The first key decides when. */
    private void mget(long connection, long sequence, Request request) {
        Reply values = Reply.ok().withBlock(RespArray.encode(request.keys()));
        String first = new String(request.key(), StandardCharsets.US_ASCII);
        if (first.equals("held")) {
            heldReplies.add(() -> network.sendReply(connection, sequence, values));
        } else if (!first.equals("never")) {
            network.sendReply(connection, sequence, values);
        }
    }

    private void get(
            long connection, long sequence, Request request, Function<byte[], Reply> encode) {
        String key = new String(request.key(), StandardCharsets.UTF_8);
        byte[] value = valueBytes == 0 ? request.key() : new byte[valueBytes];
        Runnable respond = () -> network.sendReply(connection, sequence, encode.apply(value));
        if (key.equals("never")) {
            return;
        }
        if (key.equals("held")) {
            heldReplies.add(respond);
        } else if (key.startsWith("later")) {
            delayedReplies.add(respond);
            peakDelayed.accumulateAndGet(delayedReplies.size(), Math::max);
        } else {
            respond.run();
        }
    }

    @Override
    public void connected(long now, long connection) {
        connects.incrementAndGet();
        Request initial = firstRequest;
        if (initial != null) {
            network.request(connection, initial);
        }
    }

    @Override
    public void notConnected(long now, long connection, String why) {
        connectFailure = why;
        disconnected(now, connection);
    }

    @Override
    public void reply(long now, long connection, Reply reply) {
        replies.incrementAndGet();
        error = reply.isError() ? reply.text() : error;
    }

    @Override
    public void push(long now, long connection, Push push) {}

    @Override
    public void disconnected(long now, long connection) {
        disconnects.incrementAndGet();
    }

    @Override
    public boolean hasPendingWork() {
        return isBusy;
    }

    @Override
    public void abandoned(long connection) {
        abandonments.incrementAndGet();
        delayedReplies.addAll(heldReplies);
        heldReplies.clear();
    }

    /** Sends the delayed replies on every second tick. */
    @Override
    public void tick(long now) {
        if (ticks.incrementAndGet() % 2 == 0) {
            delayedReplies.forEach(Runnable::run);
            delayedReplies.clear();
        }
    }

    @Override
    public void endTurn(long now) {
        turns.incrementAndGet();
        onTurnEnd.run();
    }
}
