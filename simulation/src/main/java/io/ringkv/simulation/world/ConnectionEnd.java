package io.ringkv.simulation.world;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.model.access.Login;
import io.ringkv.model.actor.ClientInfo;
import io.ringkv.model.actor.ReplyOrder;
import io.ringkv.model.actor.WallClock;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Incoming;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.codec.ClientCodec;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.codec.ReplyDecoder;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.protocol.codec.RequestDecoder;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.RequestParser;
import io.ringkv.redis.RespCodec;
import io.ringkv.redis.Sequencer;
import io.ringkv.redis.TextCodec;
import io.ringkv.redis.request.InvalidRequestException;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.state.CommandMonitor;
import io.ringkv.redis.state.ServerState;
import io.ringkv.simulation.check.Invariants;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/** One end of a simulated connection: delivers bytes to the other end in order, and decodes those that arrive. */
final class ConnectionEnd {
    private static final RequestParser PARSER = new RequestParser(SimNetwork.LIMITS);

    private final SimNetwork network;
    private final World world;
    private final Invariants invariants;
    final long id;
    final SimHost owner;
    private final boolean initiator;
    private final ByteBuf received = Unpooled.buffer();
    final ReplyOrder order = new ReplyOrder();
    final Map<Long, Invariants.TrackedRequest> tracked = new TreeMap<>();
    private final RequestDecoder requests = new RequestDecoder(SimNetwork.LIMITS);
    private final ReplyDecoder replies = new ReplyDecoder(SimNetwork.LIMITS);
    private final List<Runnable> heldByPartition = new ArrayList<>();
    ConnectionEnd other = this;
    boolean open = true;
    final SimAccessControl accessControl;
    long deliverNotBefore;

    /** Whether the server has seen the end of the input, after all requests before it. */
    private boolean isWaitCancelled;

    boolean repliedAfterCancel;

    /** Receives the bytes that arrive at the end of a client that takes its replies in order; null for every other end. */
    @Nullable
    Consumer<ByteBuf> receiver;

    /** Whether that client speaks the text protocol, and not RESP. */
    boolean usesText;

    /** The codec at the server's end of such a client's connection; null for every other end. */
    private @Nullable ClientCodec codec;

    private final Deque<Message> mailbox = new ArrayDeque<>(0);
    private final Sequencer sequencer = new Sequencer();
    private final ServerState server;
    private @Nullable ClientState client;
    private boolean isDraining;
    private boolean isSilent;

    ConnectionEnd(
            SimNetwork network,
            World world,
            Invariants invariants,
            long id,
            SimHost owner,
            boolean initiator,
            SimAccessControl accessControl,
            ServerState server) {
        this.server = server;
        this.network = network;
        this.world = world;
        this.invariants = invariants;
        this.id = id;
        this.owner = owner;
        this.initiator = initiator;
        this.accessControl = accessControl;
    }

    /** Makes this the server's end of a client that takes its replies in order. */
    void useCodec(CommandMonitor monitor, Rules rules) {
        client = new ClientState(id, other.owner.name(), "", false, monitor, true, () -> 0);
        if (rules.isEnabled(Rule.O1)) {
            client.join(server, () -> false);
        }
        client.useRuns(() -> RunAction.KEYS_MAX);
        WallClock clock = () -> world.now() / 1_000_000;
        codec = other.usesText
                ? new TextCodec(client, Login.ofServer(), SimNetwork.LIMITS, any -> true, clock)
                : new RespCodec(client, Login.ofServer(), SimNetwork.LIMITS, any -> true, clock);
    }

    boolean servesRedisClient() {
        return codec instanceof RespCodec;
    }

    @Nullable
    ClientInfo clientInfo() {
        return client == null || !open ? null : client.info(id, Login.ofServer(), 0);
    }

    boolean isReadOnly() {
        return client != null && client.readOnly();
    }

    private boolean isBlocked() {
        return client != null && client.isBlocked();
    }

    /** Ignores further input of a Redis client, and cancels its wait. Returns whether all replies have been sent. */
    boolean drain() {
        if (!isDraining && isBlocked()) {
            world.after(0, () -> owner.deliver(actor -> actor.cancelWait(id)));
        }
        isDraining = true;
        return isSilent
                || (codec != null
                        && codec.acceptsMessages()
                        && !isBlocked()
                        && !received.isReadable());
    }

    void deliver(Message message) {
        mailbox.add(message);
        sendMessages();
    }

    private void sendMessages() {
        while (codec != null && codec.acceptsMessages() && !mailbox.isEmpty()) {
            ByteBuf bytes = Unpooled.buffer();
            codec.write(mailbox.remove(), bytes);
            send(bytes);
        }
    }

    /** Closes this end's output. Its input stays open. */
    void endOutput() {
        // An empty buffer stands for the end, so that it keeps its order among the bytes.
        send(Unpooled.EMPTY_BUFFER);
    }

    void send(ByteBuf bytes) {
        ConnectionEnd to = other;
        if (!open || !to.open || isSilent) {
            return;
        }
        long at = Math.max(deliverNotBefore, world.now() + network.delay(owner, to.owner));
        deliverNotBefore = at;
        world.after(at - world.now(), () -> arrive(to, bytes));
    }

    /** Preserves the order across a cut: once some bytes are held back, later bytes are held back too. */
    private void arrive(ConnectionEnd to, ByteBuf bytes) {
        if (network.cuts().isCut(owner, to.owner) || !to.heldByPartition.isEmpty()) {
            Runnable later = () -> to.read(bytes);
            to.heldByPartition.add(later);
            network.cuts().hold(owner, to.owner, () -> release(to));
            return;
        }
        to.read(bytes);
    }

    private void release(ConnectionEnd to) {
        List<Runnable> all = List.copyOf(to.heldByPartition);
        to.heldByPartition.clear();
        all.forEach(Runnable::run);
    }

    void read(ByteBuf bytes) {
        if (!open || isDraining) {
            return;
        }
        owner.deliver(actor -> {
            if (bytes.capacity() == 0) {
                isWaitCancelled = !received.isReadable();
                actor.cancelWait(id);
            }
            while (open && bytes.isReadable()) {
                int fragmentBytes =
                        1 + world.network().nextInt(Math.min(bytes.readableBytes(), 4096));
                received.writeBytes(bytes, fragmentBytes);
                decode(actor);
            }
        });
    }

    void answer(long sequence, Reply reply) {
        order.complete(sequence, reply, (which, ready) -> {
            ByteBuf bytes = Unpooled.buffer();
            if (codec == null) {
                ReplyEncoder.encode(ready, bytes);
            } else {
                isSilent |= isDraining && isBlocked() && ready.isError();
                codec.write(ready, bytes);
                repliedAfterCancel = isWaitCancelled;
            }
            send(bytes);
        });
        if (codec != null) {
            sequencer.replied(sequence);
            sendMessages();
            // The reply may allow the codec to resume decoding, or to send the rest of a
            // transaction.
            world.after(0, () -> owner.deliver(this::decode));
        }
    }

    private @Nullable Incoming nextReply() {
        try {
            return replies.next(received);
        } catch (ProtocolException e) {
            throw new IllegalStateException("a simulated process sent a malformed reply", e);
        }
    }

    private void decodeInOrder(ClientCodec from, Actor actor) {
        sequencer.startDeferred(owner.clock(), actor, id);
        while (open && !mustPause(from)) {
            Inbound in = sequencer.hasWaitingRequest() ? sequencer.release() : from.next(received);
            if (in == null) {
                return;
            }
            if (!(in instanceof AnyRequest request)) {
                answer(
                        order.register(null),
                        Objects.requireNonNullElse(((Refusal) in).reply(), Reply.ok()));
            } else if (sequencer.tryAdmit(
                    actor, request, order.pending() > 0, server.isStrict() && !isReadOnly())) {
                sequencer.start(owner.clock(), actor, id, order.register(null), request, true);
            }
        }
    }

    private boolean mustPause(ClientCodec from) {
        return sequencer.hasWaitingRequest()
                ? order.pending() > 0
                : from.isPaused() || !mailbox.isEmpty() && from.isBetweenCommands();
    }

    /** The clients of the text protocol accept replies out of order, so no request waits for another. */
    private void start(Actor actor, long sequence, Request text) {
        try {
            AnyRequest request = RequestParser.accepts(text) ? PARSER.parse(text, null) : text;
            if (sequencer.tryAdmit(
                    actor, request, false, server.isStrict() && !accessControl.isServer())) {
                sequencer.start(owner.clock(), actor, id, sequence, request, false);
            }
        } catch (InvalidRequestException e) {
            answer(sequence, e.reply());
        }
    }

    private void decode(Actor actor) {
        if (receiver != null) {
            receiver.accept(received);
        } else if (codec != null) {
            decodeInOrder(codec, actor);
        } else if (initiator) {
            for (Incoming in = nextReply(); in != null && open; in = nextReply()) {
                if (in instanceof Reply reply) {
                    actor.reply(owner.clock(), id, reply);
                } else if (in instanceof Push push) {
                    actor.push(owner.clock(), id, push);
                }
            }
        } else {
            for (Inbound in = requests.next(received);
                    in != null && open;
                    in = requests.next(received)) {
                if (in instanceof Request request) {
                    long sequence = order.register(request.tag());
                    Reply refusal = accessControl.intercept(request);
                    if (refusal != null) {
                        answer(sequence, refusal);
                        continue;
                    }
                    if (request.verb().isData() && request.hasKey()) {
                        tracked.put(sequence, invariants.requested(request));
                    }
                    start(actor, sequence, request);
                } else if (in instanceof Refusal refusal) {
                    throw new IllegalStateException(
                            "a simulated process sent a malformed request: " + refusal);
                }
            }
        }
        received.discardReadBytes();
    }
}
