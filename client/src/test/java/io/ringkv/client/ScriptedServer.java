package io.ringkv.client;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.cluster.ViewReplies;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.tls.ServerTls;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/**
 * A stub cluster on one loopback socket. It replies to HELLO as a coordinator or a node, reports itself as the primary
 * of every slot, records every request in the slow log, and passes all other requests to the test's function. If that
 * function returns null, the server closes the connection.
 */
public final class ScriptedServer implements Actor, AutoCloseable {
    private static final long EPOCH = 3;

    private final ServerLoop loop =
            ServerLoop.create("scripted", Limits.DEFAULT, Duration.ZERO, failure -> {});
    private final boolean coordinator;
    private final Function<Request, @Nullable Reply> handler;
    private final ConcurrentLinkedQueue<Request> requests = new ConcurrentLinkedQueue<>();
    private volatile View view = View.none();

    private ScriptedServer(boolean coordinator, Function<Request, @Nullable Reply> handler) {
        this.coordinator = coordinator;
        this.handler = handler;
    }

    public static ScriptedServer node(Function<Request, @Nullable Reply> handler)
            throws IOException {
        return new ScriptedServer(false, handler).listen();
    }

    public static ScriptedServer coordinator(Function<Request, @Nullable Reply> handler)
            throws IOException {
        return new ScriptedServer(true, handler).listen();
    }

    /** Returns a node whose cluster has a second node, n9, which is unreachable. */
    public static ScriptedServer withUnreachablePeer(Function<Request, @Nullable Reply> handler)
            throws IOException {
        return new ScriptedServer(false, handler).listen(member("n9", 1, MemberState.DOWN));
    }

    private ScriptedServer listen(Member... others) throws IOException {
        loop.bind("127.0.0.1", 0);
        List<Member> members = new ArrayList<>();
        members.add(member("n1", loop.boundPort(), MemberState.UP));
        members.addAll(Arrays.asList(others));
        view = viewOf(EPOCH, members);
        loop.run(this);
        return this;
    }

    /** Enables TLS for new connections. */
    public ScriptedServer with(ServerTls tls) {
        loop.useTls(tls);
        return this;
    }

    /** Replaces the ACL users. */
    public ScriptedServer withUsers(Catalog catalog) {
        loop.execute(actor -> loop.network().enforceCatalog(catalog));
        return this;
    }

    /** Publishes a newer view with these members, which need not include this server. */
    public ScriptedServer withMembers(Member... members) {
        view = viewOf(view.epoch() + 1, Arrays.asList(members));
        return this;
    }

    /** Returns this server as a member of a view. */
    public Member asMember(String id, MemberState state) {
        return member(id, loop.boundPort(), state);
    }

    private static Member member(String id, int port, MemberState state) {
        return new Member(id, "d1", 1, "127.0.0.1", port, "", 1, state, 0, false);
    }

    private static View viewOf(long epoch, List<Member> members) {
        List<Disk> voters = List.of(new Disk("n1", "d1"));
        View.AssignedSlots all = new View.AssignedSlots(
                new Assignment(3, "n1", 1, voters, List.of(), false, List.of()),
                SlotSet.parse("0-16383"));
        return new View("k1", "test", epoch, 1, 100, members, List.of(all), EpochGaps.NONE);
    }

    public Address address() {
        return new Address("127.0.0.1", loop.boundPort());
    }

    /** Returns the requests that were passed to the test's function. */
    public List<Request> requests() {
        return List.copyOf(requests);
    }

    @Override
    public void request(long now, long connection, long sequence, Request request) {
        Reply reply = switch (request.verb()) {
            case HELLO -> hello();
            case GET_VIEW -> ViewReplies.view(view, request.longOption(Option.IF_NEWER, -1));
            case LIST_NODES -> ViewReplies.nodes(view);
            default -> scripted(request);
        };
        if (reply == null) {
            loop.network().close(connection);
        } else {
            loop.network().sendReply(connection, sequence, reply);
        }
    }

    private @Nullable Reply scripted(Request request) {
        requests.add(request);
        return handler.apply(request);
    }

    private Reply hello() {
        Reply reply = Reply.ok().with("proto", "1").with("epoch", EPOCH);
        return coordinator
                ? reply.with("role", "coordinator")
                : reply.with("node", "n1").with("session", "1700-ab");
    }

    @Override
    public void close() {
        loop.close();
    }

    @Override
    public void start(long now) {
        // Nothing to start.
    }

    @Override
    public void accepted(long now, long connection) {
        // Every connection is accepted.
    }

    @Override
    public void connected(long now, long connection) {
        // This actor opens no connections.
    }

    @Override
    public void reply(long now, long connection, Reply reply) {
        // This actor sends no requests.
    }

    @Override
    public void push(long now, long connection, Push push) {
        // This actor subscribes to nothing.
    }

    @Override
    public void disconnected(long now, long connection) {
        // There is no per-connection state.
    }

    @Override
    public void tick(long now) {
        // There are no timers.
    }

    @Override
    public void endTurn(long now) {
        // Nothing is deferred to the end of the turn.
    }
}
