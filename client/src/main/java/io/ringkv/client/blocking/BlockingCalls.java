package io.ringkv.client.blocking;

import io.ringkv.client.blocking.BlockingCall.State;
import io.ringkv.client.core.ClientCallback;
import io.ringkv.client.core.ClientCore;
import io.ringkv.client.core.ClientRequest;
import io.ringkv.client.core.ClientSettings;
import io.ringkv.client.core.Route;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Invocation;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.ClientActor;
import io.ringkv.protocol.actor.ClientNetwork;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.redis.call.ClientCall;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Gives each blocking command a connection of its own, because a node serves nothing else on it meanwhile. It wraps a
 * {@link ClientCore}, which gets the events of all other connections.
 */
public final class BlockingCalls implements ClientActor {
    static final int CALLS_MAX = 1_024;

    private static final String HELLO_TAG = "hello";
    private static final long SECOND = 1_000_000_000L;
    private static final long RETRY_DELAY_NANOS = SECOND / 5;
    private static final long HANDSHAKE_NANOS = 5 * SECOND;
    private static final long IDLE_NANOS_MAX = 60 * SECOND;
    private static final long PROBE_NANOS = 5 * SECOND;
    private static final int UNANSWERED_PROBES_MAX = 4;

    private record Idle(long connection, @Nullable Address address, long since) {}

    private final ClientCore core;
    private final ClientSettings settings;
    private final ClientNetwork network;
    private final Set<BlockingCall> calls = new LinkedHashSet<>();
    private final Map<Long, BlockingCall> byConnection = new HashMap<>();

    /** The connections of completed calls, the most recent first. */
    private final Deque<Idle> idle = new ArrayDeque<>();

    private long nextProbeAt = Long.MIN_VALUE;

    /** The time of the current event, for the callbacks of the core. */
    private long eventTime;

    public BlockingCalls(ClientCore core, ClientSettings settings, ClientNetwork network) {
        this.core = core;
        this.settings = settings;
        this.network = network;
    }

    /** Whether the request is a Redis command that may wait. */
    public static boolean blocks(Request request) {
        Invocation command = request.invocation();
        return command != null && ClientCall.blocks(command);
    }

    /**
     * Starts a command. Its callback runs once, unless it is cancelled.
     *
     * @param request its timeout limits finding a node, and how much later than the command's own timeout the reply may be
     */
    public BlockingCall submit(long now, ClientRequest request, ClientCallback callback) {
        eventTime = now;
        BlockingCall call =
                new BlockingCall(now, request.request(), request.timeoutNanos(), callback);
        if (calls.size() >= CALLS_MAX) {
            callback.replied(
                    Reply.error(
                            ErrorCode.OVERLOADED,
                            "this client already waits in " + CALLS_MAX
                                    + " blocking commands; nothing was"
                                    + " applied. Wait for several keys in one command, or use another client"));
            return call;
        }
        calls.add(call);
        Idle reused = idle.poll();
        if (reused == null) {
            attempt(now, call);
        } else {
            attach(call, reused.connection, reused.address);
            send(now, call);
        }
        return call;
    }

    /** Ends a call without an outcome. Closing its connection ends the wait on the node. */
    public void cancel(BlockingCall call) {
        calls.remove(call);
        disconnect(call);
    }

    /** Completes every call with the outcome known so far, and closes the dedicated connections. */
    public void close() {
        List.copyOf(calls).forEach(call -> fail(call, "the client was closed"));
        idle.forEach(unused -> network.close(unused.connection));
        idle.clear();
    }

    private void attempt(long now, BlockingCall call) {
        if (call.nanosToSend(now) <= 0) {
            fail(call, call.problem);
        } else if (call.untried.isEmpty()) {
            call.state = State.LOCATING;
            core.submit(
                    now,
                    ClientRequest.of(
                            Request.of(Verb.GET_VIEW), Route.ANY_SERVER, call.nanosToSend(now)),
                    new Outcome(reply -> located(call, reply), why -> fail(call, why)));
        } else {
            Address to = call.untried.remove();
            call.state = State.CONNECTING;
            call.dueAt = now + Math.min(settings.connectTimeoutNanos(), call.nanosToSend(now));
            attach(call, network.connect(to.host(), to.port()), to);
        }
    }

    private void located(BlockingCall call, Reply reply) {
        byte[] block = reply.block();
        if (!calls.contains(call)) {
            return;
        }
        if (reply.isError() || block == null) {
            complete(call, call.refusal == null ? reply : call.refusal);
            return;
        }
        View view = ViewCodec.decode(block);
        // The primary saves a hop. The seeds are next, because advertised addresses may be
        // unreachable from here.
        Set<Address> servers = new LinkedHashSet<>();
        Member primary = call.request.hasKey() ? view.primaryOf(call.request.slot()) : null;
        if (primary != null && primary.isUp()) {
            servers.add(addressOf(primary));
        }
        servers.addAll(settings.seeds());
        view.members().stream().filter(Member::isUp).forEach(up -> servers.add(addressOf(up)));
        call.untried.addAll(servers);
        call.clusterId = view.clusterId();
        attempt(eventTime, call);
    }

    private static Address addressOf(Member member) {
        return new Address(member.host(), member.port());
    }

    private void attach(BlockingCall call, long connection, @Nullable Address address) {
        call.connection = connection;
        call.address = address;
        byConnection.put(connection, call);
    }

    @Override
    public void connected(long now, long connection) {
        eventTime = now;
        BlockingCall call = byConnection.get(connection);
        if (call == null) {
            core.connected(now, connection);
            return;
        }
        call.dueAt = now + Math.min(HANDSHAKE_NANOS, call.nanosToSend(now));
        Request login = settings.login();
        if (login != null) {
            network.request(connection, login);
        }
        Request.Builder hello =
                Request.builder(Verb.HELLO).tag(HELLO_TAG).option(Option.CLIENT, settings.name());
        if (!call.clusterId.isEmpty()) {
            hello.option(Option.CLUSTER, call.clusterId);
        }
        network.request(connection, hello.argument("1").build());
    }

    private void send(long now, BlockingCall call) {
        call.sent(now);
        network.request(call.connection, call.request);
    }

    @Override
    public void reply(long now, long connection, Reply reply) {
        eventTime = now;
        BlockingCall call = byConnection.get(connection);
        if (call == null) {
            core.reply(now, connection, reply);
        } else if (reply.isError()) {
            refused(now, call, reply);
        } else if (call.state == State.SENT) {
            byConnection.remove(connection);
            idle.push(new Idle(connection, call.address, now));
            call.connection = BlockingCall.NO_CONNECTION;
            complete(call, reply);
        } else if ("coordinator".equals(reply.field("role"))) {
            retry(now, call);
        } else if (HELLO_TAG.equals(reply.tag())) {
            send(now, call);
        }
    }

    private void refused(long now, BlockingCall call, Reply error) {
        ErrorClass errorClass = error.errorClass();
        boolean isSent = call.state == State.SENT;
        if (errorClass == ErrorClass.UNKNOWN) {
            broken(now, call, error.text());
        } else if (errorClass == ErrorClass.AUTH || errorClass == ErrorClass.FATAL && isSent) {
            complete(call, error);
        } else {
            call.refusal = error;
            retry(now, call);
        }
    }

    @Override
    public void disconnected(long now, long connection) {
        eventTime = now;
        BlockingCall call = byConnection.get(connection);
        if (call != null) {
            broken(now, call, "the connection broke");
        } else if (!idle.removeIf(unused -> unused.connection == connection)) {
            core.disconnected(now, connection);
        }
    }

    @Override
    public void notConnected(long now, long connection, String why) {
        eventTime = now;
        BlockingCall call = byConnection.get(connection);
        if (call == null) {
            core.notConnected(now, connection, why);
        } else {
            broken(now, call, why);
        }
    }

    private void broken(long now, BlockingCall call, String why) {
        String problem = call.address + " (" + why + ")";
        if (call.state == State.SENT && !call.isRepeatable()) {
            fail(call, "no reply came from " + problem);
            return;
        }
        if (call.state == State.SENT) {
            call.extendSendDeadline(now);
        }
        call.problem = "cannot reach " + problem;
        retry(now, call);
    }

    /** Continues with the next server, or after the last one with a new view. */
    private void retry(long now, BlockingCall call) {
        disconnect(call);
        call.state = State.PAUSED;
        call.dueAt = now + RETRY_DELAY_NANOS;
        if (!call.untried.isEmpty()) {
            attempt(now, call);
        }
    }

    @Override
    public void tick(long now) {
        eventTime = now;
        core.tick(now);
        for (BlockingCall call : List.copyOf(calls)) {
            if (call.state == State.PAUSED && call.dueAt <= now) {
                attempt(now, call);
            } else if (call.state != State.LOCATING && call.dueAt <= now) {
                broken(now, call, ClientNetwork.TIMEOUT_REASON);
            }
        }
        while (!idle.isEmpty() && now - idle.getLast().since > IDLE_NANOS_MAX) {
            network.close(idle.removeLast().connection);
        }
        if (now >= nextProbeAt) {
            nextProbeAt = now + PROBE_NANOS;
            probe(now);
        }
    }

    /** A waiting connection is silent, also if its machine is gone. So the core pings the nodes on its own connections. */
    private void probe(long now) {
        Set<Address> nodes = new LinkedHashSet<>();
        for (BlockingCall call : List.copyOf(calls)) {
            if (call.state == State.SENT && call.unansweredProbes++ >= UNANSWERED_PROBES_MAX) {
                broken(now, call, ClientNetwork.TIMEOUT_REASON);
            } else if (call.state == State.SENT) {
                nodes.add(Objects.requireNonNull(call.address));
            }
        }
        for (Address node : nodes) {
            core.submit(
                    now,
                    ClientRequest.of(
                            Request.of(Verb.PING),
                            Route.to(node),
                            UNANSWERED_PROBES_MAX * PROBE_NANOS),
                    new Outcome(
                            reply -> probed(
                                    node,
                                    !reply.isError() || reply.isError(ErrorCode.NOT_AUTHORIZED)),
                            why -> probed(node, false)));
        }
    }

    private void probed(Address node, boolean isAlive) {
        for (BlockingCall call : calls) {
            if (isAlive && node.equals(call.address)) {
                call.unansweredProbes = 0;
            }
        }
    }

    private void complete(BlockingCall call, Reply reply) {
        cancel(call);
        call.callback.replied(reply.withTag(null));
    }

    private void fail(BlockingCall call, String why) {
        if (calls.contains(call)) {
            cancel(call);
            call.fail(why);
        }
    }

    private void disconnect(BlockingCall call) {
        if (byConnection.remove(call.connection) != null) {
            network.close(call.connection);
            call.connection = BlockingCall.NO_CONNECTION;
        }
    }

    /** The outcome of a read that the core sends. */
    private record Outcome(Consumer<Reply> onReply, Consumer<String> onFailure)
            implements ClientCallback {
        @Override
        public void replied(Reply reply) {
            onReply.accept(reply);
        }

        @Override
        public void unknown(String text) {
            onFailure.accept(text);
        }

        @Override
        public void unreachable(String text) {
            onFailure.accept(text);
        }
    }
}
