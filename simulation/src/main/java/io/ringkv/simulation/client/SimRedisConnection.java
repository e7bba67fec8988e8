package io.ringkv.simulation.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.actor.ClientActor;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.codec.ReplyDecoder;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.wire.RespCursor;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One connection of a Redis client, or of one that pipelines untagged lines of the text protocol, on a host of its own. It passes on each reply and each message. */
public final class SimRedisConnection implements ClientActor {
    private final SimHost host;
    private final SimNetwork network;
    private final ByteBuf unsent = Unpooled.buffer();
    private final Consumer<RespValue> onValue;
    private final Runnable onClosed;
    private long connection = -1;
    private boolean isConnected;
    private boolean isSent;
    private boolean isCollecting;
    private Runnable onTick = () -> {};

    /** Null in RESP. */
    private @Nullable Consumer<Reply> onTextReply;

    private ReplyDecoder decoder = new ReplyDecoder(Limits.DEFAULT);

    public SimRedisConnection(
            World world,
            SimNetwork network,
            String name,
            Consumer<RespValue> onValue,
            Runnable onClosed) {
        this(new SimHost(world, name, 1, 0), network, onValue, onClosed);
    }

    SimRedisConnection(
            SimHost host, SimNetwork network, Consumer<RespValue> onValue, Runnable onClosed) {
        this.host = host;
        this.network = network;
        this.onValue = onValue;
        this.onClosed = onClosed;
        host.boot(this);
    }

    public static SimRedisConnection ofText(
            World world,
            SimNetwork network,
            String name,
            Consumer<Reply> onReply,
            Runnable onClosed) {
        SimRedisConnection text =
                new SimRedisConnection(world, network, name, value -> {}, onClosed);
        text.onTextReply = onReply;
        return text;
    }

    /** Lets the owner of the connection check its timeouts. */
    void onTick(Runnable action) {
        onTick = action;
    }

    /** Whether the connection is open, or is being opened. */
    public boolean isOpen() {
        return connection >= 0;
    }

    public void open(SimHost node) {
        Consumer<Reply> onReply = onTextReply;
        decoder = new ReplyDecoder(Limits.DEFAULT);
        connection = network.connectInOrder(
                host,
                node,
                onReply != null,
                onReply == null ? this::receive : bytes -> receiveText(bytes, onReply));
    }

    /** Opens the connection to a random node, unless it is open. */
    public void ensureOpen(List<SimHost> nodes, SplittableRandom random) {
        if (!isOpen()) {
            open(nodes.get(random.nextInt(nodes.size())));
        }
    }

    /** Sends a command whose words are separated by spaces, followed by words that may contain spaces. */
    public void send(String command, String... more) {
        List<String> words =
                Stream.concat(Stream.of(command.split(" ")), Stream.of(more)).toList();
        send(
                onTextReply == null
                        ? RespArray.encode(words.stream()
                                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                                .toList())
                        : (String.join(" ", words) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Puts the commands that the action sends into one packet, so that the node may form a run of them. */
    public void together(Runnable sends) {
        isCollecting = true;
        sends.run();
        isCollecting = false;
        flush();
    }

    void send(byte[] commands) {
        unsent.writeBytes(commands);
        isSent = false;
        flush();
    }

    /** Whether the last commands have left this client, even if the connection has closed since. */
    boolean isSent() {
        return isSent;
    }

    /** Cancels a wait as a client that disconnects does, but still receives the reply. */
    public void endOutput() {
        if (isConnected) {
            network.endOutput(connection);
        }
    }

    /** Whether the server knew of {@link #endOutput} when it sent the last reply. */
    public boolean repliedAfterEndOfOutput() {
        return network.repliedAfterEndOfOutput(connection);
    }

    /** Closes the connection without a callback. */
    public void close() {
        network.of(host).close(connection);
        connection = -1;
        isConnected = false;
        unsent.clear();
    }

    private void flush() {
        if (isConnected && !isCollecting && unsent.isReadable()) {
            network.send(connection, unsent.copy());
            unsent.clear();
            isSent = true;
        }
    }

    private void receive(ByteBuf bytes) {
        for (long from = connection; from == connection && bytes.isReadable(); ) {
            RespCursor cursor = new RespCursor(ByteBufUtil.getBytes(bytes));
            RespValue value;
            try {
                value = cursor.read();
            } catch (IllegalArgumentException incomplete) {
                return;
            }
            bytes.skipBytes(cursor.position());
            onValue.accept(value);
        }
    }

    private void receiveText(ByteBuf bytes, Consumer<Reply> onReply) {
        try {
            while (decoder.next(bytes) instanceof Reply reply) {
                onReply.accept(reply);
            }
        } catch (ProtocolException e) {
            throw new IllegalStateException("a node sent a malformed reply", e);
        }
    }

    @Override
    public void connected(long now, long opened) {
        isConnected |= opened == connection;
        flush();
    }

    @Override
    public void reply(long now, long from, Reply reply) {
        throw new IllegalStateException(
                "a Redis client got a reply of the text protocol: " + reply);
    }

    @Override
    public void disconnected(long now, long closed) {
        if (closed == connection) {
            close();
            onClosed.run();
        }
    }

    @Override
    public void tick(long now) {
        onTick.run();
    }
}
