package io.ringkv.runtime;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.Network;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.runtime.stats.Activity;
import io.ringkv.runtime.stats.LoopStats;
import io.ringkv.runtime.stats.SlowLog;
import io.ringkv.runtime.tls.ServerTls;
import io.ringkv.transport.ActorLoop;
import io.ringkv.transport.tls.Outgoing;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The {@link ActorLoop} of a server, which also accepts connections and requests from within the process.
 * {@link Listeners} owns the listening sockets, and {@link Connections} is the actor's network.
 */
public final class ServerLoop implements AutoCloseable {
    private final ActorLoop loop;
    private final Connections connections;
    private final Listeners listeners;
    private final ProcessShards shards;
    private final int shard;

    private ServerLoop(
            String name,
            ProcessShards shards,
            int shard,
            Limits limits,
            @Nullable LongSupplier stallClock,
            SlowLog slowLog,
            Consumer<Throwable> onFailure) {
        this.shards = shards;
        this.shard = shard;
        loop = ActorLoop.create(name, limits, onFailure);
        LongSupplier clock = stallClock == null ? loop.turns().clock()::now : stallClock;
        connections = new Connections(loop, shards, limits, clock, slowLog);
        listeners = new Listeners(loop.sockets(), connections);
    }

    /** @param onFailure receives the exception that the actor threw, once; the actor gets no events afterwards */
    public static ServerLoop create(String name, Limits limits, Consumer<Throwable> onFailure) {
        return create(name, limits, SlowLog.SLOW_AFTER, onFailure);
    }

    /** @param slowAfter {@code SLOWLOG} records requests that take at least this long; zero records every request */
    public static ServerLoop create(
            String name, Limits limits, Duration slowAfter, Consumer<Throwable> onFailure) {
        return create(name, new ProcessShards(budgetOfHeap()), 0, limits, slowAfter, onFailure);
    }

    /** Returns a new budget for a server that has the whole heap. */
    public static MemoryBudget budgetOfHeap() {
        return new MemoryBudget(MemoryBudget.bytesIn(Runtime.getRuntime().maxMemory()));
    }

    /** Creates the loop of a shard, which joins its group when it runs. Only the first shard's loop may listen. */
    public static ServerLoop create(
            String name,
            ProcessShards shards,
            int shard,
            Limits limits,
            Duration slowAfter,
            Consumer<Throwable> onFailure) {

        return new ServerLoop(name, shards, shard, limits, null, new SlowLog(slowAfter), onFailure);
    }

    /**
     * For tests of the memory limits.
     *
     * @param stallClock the clock by which a client counts as stalled, in nanoseconds
     */
    static ServerLoop create(
            MemoryBudget memory, LongSupplier stallClock, Consumer<Throwable> onFailure) {
        SlowLog slowLog = new SlowLog(SlowLog.SLOW_AFTER);
        return new ServerLoop(
                "test",
                new ProcessShards(memory),
                0,
                Limits.DEFAULT,
                stallClock,
                slowLog,
                onFailure);
    }

    Connections connections() {
        return connections;
    }

    /** Returns the network through which the actor sends; for the event loop thread only. */
    public Network network() {
        return connections;
    }

    /**
     * Starts the actor and its ticks. From now on, connections to a bound port are accepted, including those in the
     * backlog.
     */
    public void run(Actor actor) {
        loop.eventLoop().execute(() -> {
            shards.started(shard, this);
            loop.begin(actor, connections::tick);
            listeners.acceptIfRunning();
        });
    }

    /**
     * Sets the TLS policy for the connections that the actor opens; call it before {@link #run}. The default is
     * plaintext.
     */
    public void useTls(Outgoing outgoing) {
        loop.useTls(outgoing);
    }

    /** Enables TLS for a server's inbound and outbound connections; call it before {@link #run}. */
    public void useTls(ServerTls tls) {
        loop.eventLoop().execute(() -> connections.useTls(tls));
    }

    /** Listens on the main port; 0 picks a free one. Connections are not accepted before {@link #run}. */
    public void bind(String host, int port) throws IOException {
        bind(host, port, PortKind.MAIN);
    }

    /** Listens on one more port; 0 picks a free one. Returns the port. */
    public int bind(String host, int port, PortKind kind) throws IOException {
        return bind(host, port, false, ClientPort.of(kind, null));
    }

    /** @param onlyIpv4 without it, the wildcard address also accepts IPv6 */
    public int bind(String host, int port, boolean onlyIpv4, ClientPort offered)
            throws IOException {
        return listeners.bind(host, port, onlyIpv4, offered);
    }

    public void bind(UnixSocket socket, PortKind kind) throws IOException {
        listeners.bind(socket, kind);
    }

    /** Returns the first port that the loop listens on, or -1 before {@link #bind}. */
    public int boundPort() {
        return listeners.firstPort();
    }

    /** Returns the account of this loop and its actor, which is closed with the loop; callable from any thread. */
    public MemoryAccount memory() {
        return connections.memory();
    }

    /** Returns the users that the actor enforces; callable from any thread. */
    public Catalog catalog() {
        return connections.catalog();
    }

    /** Like {@link #catalog}, but also while the {@link CatalogGate} is closed. */
    public Catalog receivedCatalog() {
        return connections.receivedCatalog();
    }

    /** Whether the caller runs on the loop, and so must not wait for it. */
    public boolean isCurrentThread() {
        return loop.isCurrentThread();
    }

    /**
     * Runs an input on the loop, as part of a turn; callable from any thread. The input is dropped if the actor has
     * failed or the loop has stopped.
     */
    public void execute(Consumer<Actor> input) {
        loop.execute(input);
    }

    /** Returns how many inputs the actor has had; for the event loop thread only. */
    public long inputCount() {
        return loop.turns().inputCount();
    }

    /** Runs an input once the sockets have been polled again; for the event loop thread only. */
    public void executeAfterPoll(Consumer<Actor> input) {
        loop.executeAfterPoll(input);
    }

    /**
     * Sends a request to the actor, as a local client would; callable from any thread. The future never completes if
     * the actor has failed or the loop has stopped, so the caller must set a timeout.
     */
    public CompletableFuture<Reply> submit(Request request) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        execute(actor -> connections.inProcess().requests().submit(actor, request, reply));
        return reply;
    }

    /** Like {@link #submit}, but this shard answers alone, even a request that is {@link NodeWideRequests node-wide}. */
    public CompletableFuture<Reply> submitToShard(Request request) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        execute(actor -> connections.inProcess().requests().submitToShard(actor, request, reply));
        return reply;
    }

    /** Sends a request on behalf of an HTTP client. The reply is an error if that user lacks the permission. */
    public CompletableFuture<Reply> submit(Request request, HttpCaller caller) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        execute(actor -> connections.inProcess().requests().submit(actor, request, caller, reply));
        return reply;
    }

    /** Checks the credentials of an HTTP client. The reply has the fields {@code user} and {@code users-version}, or is an error. */
    public CompletableFuture<Reply> authenticate(HttpCaller caller) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        execute(actor -> connections.inProcess().authenticate(caller, reply::complete));
        return reply;
    }

    /** Executes a {@code RUN_AS}. Completes with the replies to its lines as a block, or with an error. */
    public CompletableFuture<Reply> runAs(Request request) {
        CompletableFuture<Reply> replies = new CompletableFuture<>();
        execute(actor -> connections.inProcess().runAs(request, replies::complete));
        return replies;
    }

    /** Returns the recent activity of the whole process. */
    public Activity activity() {
        return shards.activity();
    }

    /**
     * Sends a request on behalf of an HTTP client, and delivers pushes to it until either side cancels the
     * subscription.
     */
    public void subscribe(Request request, HttpCaller caller, Subscriber subscriber) {
        execute(actor -> connections.inProcess().subscribe(actor, request, caller, subscriber));
    }

    /** Cancels the subscriber's subscription; callable from any thread. */
    public void unsubscribe(Subscriber subscriber) {
        execute(actor -> connections.inProcess().subscriptions().unsubscribe(actor, subscriber));
    }

    /** Returns the metrics of all loops of the group; callable from any thread. The caller must set a timeout, as for {@link #submit}. */
    public CompletableFuture<LoopStats> stats() {
        CompletableFuture<LoopStats> sum = ownStats();
        for (ServerLoop other : shards.loops()) {
            if (other.shard != shard) {
                sum = sum.thenCombine(other.ownStats(), LoopStats::plus);
            }
        }
        return sum;
    }

    private CompletableFuture<LoopStats> ownStats() {
        CompletableFuture<LoopStats> stats = new CompletableFuture<>();
        execute(actor -> stats.complete(connections.stats()));
        return stats;
    }

    /** Returns the monotonic clock that drives the actor, in nanoseconds. */
    public long now() {
        return loop.now();
    }

    /**
     * Returns the time since the last turn finished; callable from any thread. It exceeds a tick only while the loop is
     * blocked.
     */
    public long turnAgeNanos() {
        // Read this before the clock. Otherwise a turn that finishes in between would have a
        // negative age.
        long ended = loop.turns().endedAt();
        return ended == 0 ? 0 : System.nanoTime() - ended;
    }

    /** Returns the highest {@link #turnAgeNanos} of the loops of the group. */
    public long longestTurnAgeNanos() {
        return shards.longestTurnAgeNanos();
    }

    /** Stops the loop and closes every connection. Must not be called on the event loop thread. */
    @Override
    public void close() {
        shards.stopped(shard);
        loop.close();
        connections.close();
        listeners.deleteSocketFiles();
    }
}
