package io.ringkv.simulation.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Lets {@link SimTransferClient} work as a Redis client: over RESP, through any node, with pipelines. A batch that only reads becomes
 * {@code WATCH} and {@code MGET}, one that writes becomes {@code MULTI} and {@code EXEC} on the same connection, and a script
 * becomes {@code EVAL}. Like a Redis client, it never retries.
 */
public final class RespRequestSender implements RequestSender {
    private static final long TIMEOUT_NANOS = 8_000_000_000L;

    private final SimHost host;
    private final List<SimHost> nodes;
    private final SplittableRandom random;
    private final List<RespValue> replies = new ArrayList<>();
    private final ByteBuf pipeline = Unpooled.buffer();
    private final SimRedisConnection connection;
    private boolean watching;
    private int commands;
    private long deadline;
    private @Nullable Request request;
    private @Nullable Outcome outcome;

    public RespRequestSender(
            SimHost host, SimNetwork network, List<SimHost> nodes, SplittableRandom random) {
        this.host = host;
        this.nodes = nodes;
        this.random = random;
        this.connection = new SimRedisConnection(host, network, this::received, this::closed);
        connection.onTick(this::checkTimeout);
    }

    @Override
    public void submit(Request next, boolean withId, Outcome callback) {
        boolean isTransaction = next.verb() == Verb.BATCH && next.changes();
        if (next.verb() == Verb.SCRIPT || isTransaction && !watching) {
            callback.failed();
            return;
        }
        request = next;
        outcome = callback;
        deadline = host.world().now() + TIMEOUT_NANOS;
        watching = false;
        if (!isTransaction) {
            add("UNWATCH");
            add("SELECT", Integer.toString(next.database()));
        }
        if (isTransaction) {
            addTransaction(next.parts());
        } else if (next.verb() == Verb.BATCH) {
            List<byte[]> keys = next.parts().stream()
                    .filter(part -> part.verb() == Verb.GET)
                    .map(Request::key)
                    .toList();
            add("WATCH", keys);
            add("MGET", keys);
        } else {
            commands++;
            pipeline.writeBytes(next.requiredValue());
        }
        connection.ensureOpen(nodes, random);
        connection.send(ByteBufUtil.getBytes(pipeline));
    }

    private void addTransaction(List<Request> parts) {
        add("MULTI");
        for (Request part : parts) {
            if (part.verb() == Verb.PUT) {
                add("SET", List.of(part.key(), part.requiredValue()));
            } else if (part.verb() == Verb.DELETE) {
                add("DEL", part.keys());
            }
        }
        add("EXEC");
    }

    private void add(String name, String... arguments) {
        add(
                name,
                Stream.of(arguments)
                        .map(word -> word.getBytes(StandardCharsets.UTF_8))
                        .toList());
    }

    private void add(String name, List<byte[]> arguments) {
        List<byte[]> words = new ArrayList<>(arguments);
        words.add(0, name.getBytes(StandardCharsets.UTF_8));
        RespArray.write(words, pipeline);
        commands++;
    }

    private void received(RespValue reply) {
        replies.add(reply);
        if (replies.size() == commands) {
            complete(Objects.requireNonNull(request));
        }
    }

    private void complete(Request sent) {
        RespValue last = replies.get(commands - 1);
        String error = replies.stream()
                .map(RespValue::firstError)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        Outcome callback = finish();
        if (error != null && error.startsWith("UNKNOWN") && sent.changes()) {
            callback.unknown();
        } else if (error != null) {
            callback.failed();
        } else if (sent.verb() == Verb.EVAL) {
            callback.replied(Reply.ok()
                    .withBlock((":" + last.text() + "\r\n").getBytes(StandardCharsets.UTF_8)));
        } else if (sent.changes()) {
            callback.replied(last.type() == RespValue.Type.NIL ? Reply.conflict() : Reply.ok());
        } else {
            watching = true;
            // The server's end of the connection keeps the real log position.
            List<Item> items = new ArrayList<>(List.of(Item.of("OK").with("place", "1.1")));
            for (RespValue value : last.elements()) {
                items.add(
                        value.type() == RespValue.Type.NIL
                                ? Item.of("NOT_FOUND")
                                : Item.of("VALUE").withBlock(value.bytes()));
            }
            callback.replied(Reply.ok().withItems(items));
        }
    }

    private Outcome finish() {
        Outcome callback = Objects.requireNonNull(outcome);
        request = null;
        outcome = null;
        commands = 0;
        replies.clear();
        pipeline.clear();
        return callback;
    }

    private void closed() {
        watching = false;
        if (request != null && request.changes() && connection.isSent()) {
            finish().unknown();
        } else if (request != null) {
            finish().failed();
        }
    }

    private void checkTimeout() {
        if (request != null && host.world().now() >= deadline) {
            connection.close();
            closed();
        }
    }
}
