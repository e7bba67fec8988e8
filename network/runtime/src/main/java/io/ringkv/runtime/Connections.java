package io.ringkv.runtime;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.ringkv.hashing.Slots;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.BusyScript;
import io.ringkv.model.actor.ClientInfo;
import io.ringkv.model.actor.Network;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.protocol.KeyRequest;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.state.CommandMonitor;
import io.ringkv.runtime.auth.PasswordRequests;
import io.ringkv.runtime.auth.PasswordWorker;
import io.ringkv.runtime.flow.GlobalInFlightLimit;
import io.ringkv.runtime.stats.ClientCounts;
import io.ringkv.runtime.stats.CommandCounts;
import io.ringkv.runtime.stats.Latencies;
import io.ringkv.runtime.stats.LoopStats;
import io.ringkv.runtime.stats.RequestCounts;
import io.ringkv.runtime.stats.RequestTimes;
import io.ringkv.runtime.stats.SlowLog;
import io.ringkv.runtime.tls.ServerTls;
import io.ringkv.transport.ActorLoop;
import io.ringkv.transport.Connection;
import io.ringkv.transport.ConnectionTable;
import io.ringkv.transport.OutboundConnection;
import io.ringkv.transport.Turns;

import org.jspecify.annotations.Nullable;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The network of a server's actor: the sockets in its loop's {@link ConnectionTable}, the links to other shards, and the
 * clients within the process. It also holds what these connections share. For the event loop thread only.
 */
final class Connections implements Network {
    private final EventLoop loop;
    private final Turns turns;
    private final ConnectionTable table;
    private final ProcessShards shards;
    private final ShardLinks links;
    private final SiblingClients siblings;
    private final Limits limits;
    private final SlowLog slowLog;
    private final GlobalInFlightLimit inFlightLimit = new GlobalInFlightLimit();
    private final ClientCounts clientCounts = new ClientCounts();
    private final Latencies latencies = new Latencies();
    private final RequestCounts counts = new RequestCounts(Verb.GET, Verb.PUT, Verb.DELETE);
    private final CommandCounts commandCounts = new CommandCounts();
    private final LocalReplies localReplies;
    private final MemoryAccount memory;
    private final Reservation connectionMemory;
    private final OutputBudget outputBudget;
    private final InputBudget inputBudget;
    private final Mailboxes mailboxes;
    private final CommandMonitor monitor = new CommandMonitor(System::currentTimeMillis);

    /** Random, so that client ids are unique in the cluster; small enough that a double holds them exactly. */
    private final long firstClientId = ThreadLocalRandom.current().nextLong(1L << 52);

    private final InProcessClients inProcess;
    private final PasswordWorker passwordWorker;
    private final PasswordRequests passwordRequests;
    private final ClientPause pause = new ClientPause();
    private final @Nullable BusyScript[] busyScripts = new BusyScript[Slots.DATABASES];
    private int format;
    private long idleNanosMax;
    private long idleCheckedAt = System.nanoTime();
    private boolean isDraining;

    /** Other loops read this and the users. */
    private volatile boolean isDrained;

    private volatile Catalog catalog;
    private volatile Catalog receivedCatalog = Catalog.UNKNOWN;
    private @Nullable ServerTls tls;

    Connections(
            ActorLoop actorLoop,
            ProcessShards shards,
            Limits limits,
            LongSupplier stallClock,
            SlowLog slowLog) {
        this.slowLog = slowLog;
        this.localReplies = new LocalReplies(
                slowLog,
                latencies,
                clientCounts,
                counts,
                commandCounts,
                shards.activity(),
                shards.connectionLimit());
        this.loop = actorLoop.eventLoop();
        this.turns = actorLoop.turns();
        this.table = actorLoop.network();
        this.siblings = new SiblingClients(this, table::newId);
        this.shards = shards;
        this.catalog = shards.access().catalogGate().filter(Catalog.NONE);
        this.links = new ShardLinks(loop, turns, shards, table::newId);
        this.memory = shards.memory().openAccount();
        this.connectionMemory = memory.reservation(Purpose.CONNECTIONS);
        this.outputBudget = new OutputBudget(memory, stallClock);
        this.mailboxes = new Mailboxes(memory, limits);
        this.inputBudget = new InputBudget(memory, stallClock);
        this.limits = limits;
        this.passwordWorker = new PasswordWorker(work -> later(actor -> work.run()));
        this.passwordRequests =
                new PasswordRequests(passwordWorker, shards.access().secret());
        this.inProcess = new InProcessClients(this, limits, table::newId);
        table.onRemoval(this::removed);
        table.onIncompleteReplies(memory.reservation(Purpose.REPLIES)::add);
    }

    /** Runs an input after the current one, so that the actor is never called from within itself; callable from any thread. */
    void later(Consumer<Actor> input) {
        loop.execute(() -> turns.input(input));
    }

    Turns turns() {
        return turns;
    }

    ConnectionTable table() {
        return table;
    }

    EventLoop loop() {
        return loop;
    }

    ProcessShards shards() {
        return shards;
    }

    ShardLinks links() {
        return links;
    }

    GlobalInFlightLimit inFlightLimit() {
        return inFlightLimit;
    }

    ClientCounts clientCounts() {
        return clientCounts;
    }

    MemoryAccount memory() {
        return memory;
    }

    OutputBudget outputBudget() {
        return outputBudget;
    }

    Mailboxes mailboxes() {
        return mailboxes;
    }

    ClientState newClient(long connection, String remote, String local, boolean clusterMode) {
        ClientState client = new ClientState(
                firstClientId + connection,
                remote,
                local,
                clusterMode,
                monitor,
                true,
                System::currentTimeMillis);
        client.join(shards.activity().server(), inFlightLimit::isFarExceeded);
        client.useBusyScripts(database -> busyScripts[database]);
        return client;
    }

    InputBudget inputBudget() {
        return inputBudget;
    }

    RequestTimes requestTimes(String from) {
        return new RequestTimes(slowLog, latencies, counts, commandCounts, shards.activity(), from);
    }

    LocalReplies localReplies() {
        return localReplies;
    }

    PasswordRequests passwordRequests() {
        return passwordRequests;
    }

    Catalog catalog() {
        return catalog;
    }

    Catalog receivedCatalog() {
        return receivedCatalog;
    }

    @Override
    public void enforceCatalog(Catalog received) {
        receivedCatalog = received;
        Catalog changed = shards.access().catalogGate().filter(received);
        catalog = changed;
        inProcess.updateCatalog(changed);
        accepted().forEach(connection -> connection.updateCatalog(changed));
    }

    @Override
    public void useSettings(Settings settings) {
        slowLog.use(settings);
        localReplies.use(settings);
        shards.connectionLimit().use(settings);
        shards.activity().server().use(settings);
        idleNanosMax = TimeUnit.SECONDS.toNanos(settings.number(Setting.TIMEOUT));
    }

    @Override
    public int clientCapacity() {
        return shards.connectionLimit().capacity();
    }

    @Override
    public void useFormat(int format) {
        shards.activity().server().useFormat(format);
        if (format != this.format) {
            this.format = format;
            shards.access().olderServers().useFormat(format);
            later(actor -> accepted().forEach(AcceptedConnection::closeIfSecretIsOverdue));
        }
    }

    @Override
    public void setBusy(int database, @Nullable BusyScript script) {
        busyScripts[database] = script;
    }

    ClientPause pause() {
        return pause;
    }

    @Override
    public void pauseClients(long nanos, boolean onlyWrites) {
        long now = System.nanoTime();
        pause.start(now, nanos, onlyWrites);
        resumeIfDue(now);
    }

    private void resumeIfDue(long now) {
        if (pause.endIfDue(now)) {
            accepted().forEach(AcceptedConnection::checkResume);
        }
    }

    void tick() {
        long now = System.nanoTime();
        inputBudget.tick();
        outputBudget.tick();
        mailboxes.tick();
        clientCounts.tick(now);
        connectionMemory.resize((long) clientCounts.clients() * ClientState.IDLE_BYTES);
        resumeIfDue(now);
        if (!catalog.isKnown()
                && shards.access().catalogGate().filter(receivedCatalog).isKnown()) {
            later(actor -> enforceCatalog(receivedCatalog));
        }
        if (idleNanosMax > 0 && now - idleCheckedAt >= TimeUnit.SECONDS.toNanos(1)) {
            idleCheckedAt = now;
            accepted().forEach(connection -> connection.closeIfIdleSince(now - idleNanosMax));
        }
    }

    private List<AcceptedConnection> accepted() {
        return table.all().stream()
                .filter(AcceptedConnection.class::isInstance)
                .map(AcceptedConnection.class::cast)
                .toList();
    }

    /** Enables TLS for all new connections. */
    void useTls(ServerTls serverTls) {
        tls = serverTls;
        table.useTls(serverTls.outgoing());
    }

    InProcessClients inProcess() {
        return inProcess;
    }

    @Override
    public long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    LoopStats stats() {
        int clients = clientCounts.clients();
        return new LoopStats(
                clients,
                table.all().size() - clients,
                shards.connectionLimit().capacity(),
                1,
                cpuNanos(),
                counts.read(),
                passwordRequests.failures());
    }

    /** Returns null if the connection is refused. */
    @Nullable
    AcceptedConnection accept(Channel channel, ClientPort port) {
        if (shards.connectionLimit().refuses(channel, port.kind())) {
            return null;
        }
        AcceptedConnection accepted = new AcceptedConnection(
                table.newId(), this, channel, port, limits, table.nodeLimits());
        if (port.kind() != PortKind.MAIN) {
            accepted.forceResp(port.kind());
        }
        if (isDraining) {
            accepted.refuseResp();
        }
        long clients = shards.loops().stream()
                .mapToLong(each -> each.connections().clientCounts.clients())
                .sum();
        if (!shards.connectionLimit().admitsClient(clients)) {
            accepted.admitServersOnly();
        }
        table.add(accepted);
        shards.connectionLimit().add(1);
        siblings.opened(firstClientId + accepted.id(), accepted.id());
        ServerTls ofPort = port.tls() == null ? tls : port.tls();
        if (ofPort != null && port.socketFile() == null) {
            channel.pipeline().addLast(ofPort.newDetector());
        }
        channel.pipeline().addLast(accepted);
        return accepted;
    }

    private void removed(Connection connection) {
        shards.connectionLimit().add(-1);
        siblings.closed(firstClientId + connection.id());
    }

    @Override
    public long connect(String host, int port) {
        shards.connectionLimit().add(1);
        return table.connect(host, port);
    }

    @Override
    public long connectToShard(String host, int port, int shard) {
        shards.connectionLimit().add(1);
        return table.connectToShard(host, port, shard);
    }

    @Override
    public long connectInProcess(int shard) {
        return links.connect(shard);
    }

    @Override
    public void request(long connection, Request request) {
        if (table.get(connection) instanceof OutboundConnection outbound) {
            outbound.request(request);
        } else {
            links.request(connection, request);
        }
    }

    @Override
    public void sendReply(long connection, long sequence, Reply reply) {
        if (table.get(connection) instanceof AcceptedConnection accepted) {
            accepted.sendReply(sequence, reply);
        } else {
            links.reply(connection, sequence, reply);
            inProcess.onReply(connection, sequence, reply);
        }
    }

    @Override
    public void recordForwarded(long connection, long arrivedAt, KeyRequest request, Reply reply) {
        if (table.get(connection) instanceof AcceptedConnection accepted) {
            accepted.responder().recordForwarded(arrivedAt, request, reply);
        }
    }

    @Override
    public void allowOutOfOrderReplies(long connection) {
        if (table.get(connection) instanceof AcceptedConnection accepted) {
            accepted.responder().pipeline().allowOutOfOrderReplies();
        } else {
            links.allowOutOfOrderReplies(connection);
        }
    }

    @Override
    public void push(long connection, Push push) {
        if (table.get(connection) instanceof AcceptedConnection accepted) {
            accepted.responder().push(push);
        } else {
            links.push(connection, push);
            inProcess.subscriptions().push(connection, push);
        }
    }

    @Override
    public void deliver(long connection, Message message) {
        if (table.get(connection) instanceof AcceptedConnection accepted) {
            accepted.responder().deliver(message);
        } else {
            siblings.deliver(connection, message);
        }
    }

    @Override
    public long connectionOf(long clientId) {
        long connection = clientId - firstClientId;
        return client(connection) == null ? siblings.connectionOf(clientId) : connection;
    }

    @Override
    public List<ClientInfo> clients() {
        return table.all().stream()
                .map(Connection::id)
                .sorted()
                .map(this::client)
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public @Nullable ClientInfo client(long connection) {
        return table.get(connection) instanceof AcceptedConnection accepted
                ? accepted.info()
                : null;
    }

    @Override
    public void monitor(@Nullable Consumer<byte[]> receiver) {
        monitor.sendTo(receiver);
    }

    @Override
    public void disconnect(long connection, @Nullable String reason) {
        if (!(table.get(connection) instanceof AcceptedConnection accepted)) {
            return;
        }
        if (reason == null) {
            accepted.closeGracefully();
        } else {
            accepted.closeNow(reason);
        }
    }

    @Override
    public boolean isRedisClient(long connection) {
        return table.get(connection) instanceof AcceptedConnection accepted
                && accepted.isRedisClient(true);
    }

    @Override
    public List<Long> redisClients(boolean includeReadOnly) {
        return accepted().stream()
                .filter(connection -> connection.isRedisClient(includeReadOnly))
                .map(Connection::id)
                .toList();
    }

    @Override
    public void abort(long connection) {
        if (table.get(connection) instanceof AcceptedConnection accepted) {
            accepted.close();
            // The socket lingers, but its client may already repeat the commands elsewhere.
            later(actor -> {
                actor.abandoned(connection);
                actor.cancelWait(connection);
            });
        }
    }

    /** Waits for the clients of the other shards too, because their requests may need this one. */
    @Override
    public boolean drainRedisClients() {
        if (!isDraining) {
            isDraining = true;
            later(actor -> accepted().forEach(AcceptedConnection::drainIfResp));
            return false;
        }
        isDrained = accepted().stream().noneMatch(AcceptedConnection::owesRedisReplies);
        return shards.loops().stream().allMatch(each -> each.connections().isDrained);
    }

    @Override
    public long unsentBytes(long connection) {
        return table.get(connection) instanceof AcceptedConnection accepted
                ? accepted.responder().unsentBytes()
                : links.unsentBytes(connection) + inProcess.subscriptions().unsentBytes(connection);
    }

    @Override
    public void close(long connection) {
        if (table.get(connection) != null) {
            table.close(connection);
        } else {
            links.close(connection);
            inProcess.subscriptions().close(connection);
        }
    }

    /** Frees the remaining resources after the loop has stopped. */
    void close() {
        links.closeAll();
        passwordWorker.close();
        memory.close();
    }
}
