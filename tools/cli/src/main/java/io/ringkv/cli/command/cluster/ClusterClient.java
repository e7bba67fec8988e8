package io.ringkv.cli.command.cluster;

import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.inline.CallerLoop;
import io.ringkv.client.CannotConnectException;
import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.blocking.BlockingCall;
import io.ringkv.client.blocking.BlockingCalls;
import io.ringkv.client.core.ChangeSubscriber;
import io.ringkv.client.core.ClientCore;
import io.ringkv.client.core.ClientRequest;
import io.ringkv.client.core.ClientSettings;
import io.ringkv.client.core.Route;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.redis.call.CallReplies;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A blocking client for CLI commands: each call sends a request and waits for the reply. All I/O runs on the command's
 * own thread, which avoids the startup cost of a network library.
 */
public final class ClusterClient implements AutoCloseable {
    /** The timeout for a coordinator if a node can serve the request as well. */
    private static final long COORDINATOR_TIMEOUT_NANOS = 1_000_000_000L;

    /**
     * The event loop does not run between commands. After this much idle time, a connection may have broken or a
     * session expired unnoticed, so the client reconnects.
     */
    private static final long IDLE_NANOS_MAX = 60_000_000_000L;

    private final CallerLoop loop;
    private final CommonOptions options;
    private final @Nullable Request login;
    private final Duration timeout;
    private int database;
    private final List<Address> seeds;
    private final ServerCache serverCache;
    private ClientCore core;
    private long lastRequestAt = System.nanoTime();

    private ClusterClient(CommonOptions options, List<Address> others) {
        this.options = options;
        login = options.login();
        timeout = options.requestTimeout();
        database = options.database();
        seeds = union(options.servers(), others);
        serverCache = ServerCache.of(options.streams().env());
        // The heap of the servers limits their replies.
        loop = new CallerLoop(
                Limits.DEFAULT.withValueBytesMax(Limits.BLOCK_BYTES_CEILING), options.tls());
        core = client(seeds);
    }

    /** Connects to the cluster that the options name. */
    public static ClusterClient of(CommonOptions options) {
        return of(options, options.context().knownServers().get());
    }

    /** @param others further servers of the same cluster */
    public static ClusterClient of(CommonOptions options, List<Address> others) {
        return new ClusterClient(options, others);
    }

    /** Returns a client of the Java library. Like this class, it finds a known cluster although the named servers are down. */
    public static RingKvClient connect(CommonOptions options, String name) {
        try (ClusterClient cluster = of(options)) {
            View view = cluster.serverCache.lookup(cluster.seeds) == null
                    ? View.none()
                    : cluster.view();
            List<Address> nodes =
                    Servers.up(view).stream().map(Servers.Server::address).toList();
            return options.connect(name, union(cluster.seeds, nodes));
        }
    }

    private static List<Address> union(List<Address> first, List<Address> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    private ClientSettings settings(List<Address> servers) {
        return ClientSettings.of("kv", servers).withLogin(login);
    }

    private ClientCore client(List<Address> servers) {
        ClientCore client = new ClientCore(settings(servers), loop, new SplittableRandom());
        ServerCache.CachedCluster cached = serverCache.lookup(seeds);
        if (cached != null) {
            client.addCachedServers(cached.cluster(), cached.servers());
        }
        return client;
    }

    /** Closes all connections and starts over, so that no pending request is sent later. */
    private void restart() {
        core.close();
        core = client(core.servers());
    }

    /**
     * Sends a request and returns the reply, even if it is an error. The request's {@code --timeout} overrides the
     * command's. A blocking command waits as long as it says.
     */
    public Reply send(Request request) {
        long nanos = Math.max(
                1,
                request.nanosOption(Option.TIMEOUT, options.timeoutFor(request).toNanos()));
        if (BlockingCalls.blocks(request)) {
            return awaitBlocking(ClientRequest.of(request, Route.NODE, nanos));
        }
        return await(new ClientRequest(request, Route.of(request), nanos, true));
    }

    /**
     * Sends EXPLAIN to a coordinator, or to a node if no coordinator responds, since nodes know the key's placement
     * too.
     */
    public Reply sendWithFallback(Request request) {
        if (request.verb() != Verb.EXPLAIN) {
            return send(request);
        }
        try {
            long nanos = Math.min(timeout.toNanos(), COORDINATOR_TIMEOUT_NANOS);
            Reply reply = await(ClientRequest.of(request, Route.COORDINATOR, nanos));
            if (!reply.isError(ErrorCode.UNAVAILABLE)) {
                return reply;
            }
        } catch (CannotConnectException e) {
            // Fall back to the key's primary.
        }
        return await(ClientRequest.of(request, Route.PRIMARY, timeout.toNanos()));
    }

    public Reply send(Request request, Address to) {
        return send(request, to, timeout);
    }

    /** Sends a request to one server, with the given timeout or the command's, whichever is shorter. */
    public Reply send(Request request, Address to, Duration maxWait) {
        long nanos = Math.min(timeout.toNanos(), maxWait.toNanos());
        return await(ClientRequest.of(request, Route.to(to), nanos));
    }

    /** Sends a request and returns the reply. Throws if the reply is an error. */
    public Reply sendChecked(Request request) {
        return throwIfError(send(request));
    }

    public Reply sendChecked(Request request, Address to) {
        return sendChecked(request, to, timeout);
    }

    public Reply sendChecked(Request request, Address to, Duration maxWait) {
        return throwIfError(send(request, to, maxWait));
    }

    /** Like {@link #sendChecked(Request)}, but sends the request only to a coordinator. */
    public Reply sendToCoordinator(Request request) {
        return throwIfError(await(ClientRequest.of(request, Route.COORDINATOR, timeout.toNanos())));
    }

    public static Reply throwIfError(Reply reply) {
        ErrorClass errorClass = reply.errorClass();
        if (errorClass != null) {
            String code = reply.errorCode();
            throw new KvException(
                    errorClass, code == null ? "" : code, reply.text() + " (" + code + ")");
        }
        return reply;
    }

    Duration timeout() {
        return timeout;
    }

    public int database() {
        return database;
    }

    /** Sets the database of later requests that name none. */
    public void select(int number) {
        database = number;
    }

    public View view() {
        byte[] block = sendChecked(Request.of(Verb.GET_VIEW)).block();
        return block == null ? View.none() : ViewCodec.decode(block);
    }

    /** Tries to discover the cluster's members within this time, so that later requests depend on no single server. */
    public void discoverMembers(Duration maxWait) {
        long end = System.nanoTime() + maxWait.toNanos();
        try {
            await(ClientRequest.of(Request.of(Verb.PING), Route.ANY_SERVER, maxWait.toNanos()));
            loop.runUntil(core, () -> core.view().epoch() > 0 || System.nanoTime() > end);
        } catch (KvException | CommandException e) {
            // The next request reports the problem.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Adds servers that another connection has discovered, unless this client has the cluster's view itself. */
    public void addServers(List<Address> others) {
        if (core.view().epoch() == 0 && !core.servers().containsAll(others)) {
            List<Address> all = union(core.servers(), others);
            core.close();
            core = client(all);
        }
    }

    /** Runs a subscription on the command's thread until the condition holds. Later requests use new connections. */
    void subscribe(
            Request request,
            byte @Nullable [] cursor,
            ChangeSubscriber.Listener listener,
            BooleanSupplier done) {
        ChangeSubscriber subscriber = new ChangeSubscriber(
                settings(core.servers()),
                loop,
                new SplittableRandom(),
                request.in(database),
                cursor,
                listener);
        core.close();
        try {
            loop.runUntil(subscriber, done);
        } catch (InterruptedException e) {
            throw interrupted("interrupted");
        } finally {
            subscriber.close();
            core = client(core.servers());
        }
    }

    private static CommandException interrupted(String text) {
        Thread.currentThread().interrupt();
        return new CommandException(ExitCode.INTERRUPTED, text);
    }

    private void restartIfIdle() {
        if (System.nanoTime() - lastRequestAt > IDLE_NANOS_MAX) {
            restart();
        }
    }

    private Reply awaitBlocking(ClientRequest request) {
        restartIfIdle();
        BlockingCalls calls = new BlockingCalls(core, settings(core.servers()), loop);
        Outcome outcome = new Outcome();
        BlockingCall call = calls.submit(System.nanoTime(), request.in(database), outcome);
        try {
            loop.runUntil(calls, outcome::known);
            return outcome.get();
        } catch (InterruptedException e) {
            return cancel(calls, call, outcome);
        } finally {
            calls.close();
            lastRequestAt = System.nanoTime();
        }
    }

    /**
     * Ends a wait by closing only the output of its connection, and reads on until the node closes it too. An element that
     * was already on its way is returned instead of being lost.
     */
    private Reply cancel(BlockingCalls calls, BlockingCall call, Outcome outcome) {
        long now = System.nanoTime();
        long connection = call.stopRetrying(now);
        if (connection == BlockingCall.NO_CONNECTION) {
            throw interrupted("interrupted");
        }
        loop.finishSending(connection);
        String unconfirmed = "interrupted; the node did not respond, and may have taken an element";
        try {
            loop.runUntil(
                    calls, () -> outcome.known() || System.nanoTime() - now > timeout.toNanos());
        } catch (InterruptedException again) {
            throw interrupted(unconfirmed);
        }
        if (outcome.hasReply() && CallReplies.withStatus(outcome.get()).isOk()) {
            return outcome.get();
        }
        throw interrupted(outcome.known() ? "interrupted" : unconfirmed);
    }

    private Reply await(ClientRequest request) {
        restartIfIdle();
        Outcome outcome = new Outcome();
        core.submit(System.nanoTime(), request.in(database), outcome);
        try {
            loop.runUntil(core, outcome::known);
        } catch (InterruptedException e) {
            restart();
            boolean write = request.request().verb().supports(Option.REQUEST_ID);
            throw interrupted(
                    write ? "interrupted; the write may have been applied" : "interrupted");
        }
        lastRequestAt = System.nanoTime();
        return outcome.get();
    }

    @Override
    public void close() {
        serverCache.save(seeds, core.view());
        core.close();
        loop.close();
    }
}
