package io.ringkv.transport;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.actor.ClientInfo;
import io.ringkv.protocol.actor.Network;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.CommandMonitor;
import io.ringkv.redis.session.LastCommits;
import io.ringkv.transport.auth.PasswordRequests;
import io.ringkv.transport.auth.PasswordWorker;
import io.ringkv.transport.flow.GlobalInFlightLimit;
import io.ringkv.transport.stats.ClientCounts;
import io.ringkv.transport.stats.Latencies;
import io.ringkv.transport.stats.LoopStats;
import io.ringkv.transport.stats.RequestCounts;
import io.ringkv.transport.stats.RequestTimes;
import io.ringkv.transport.stats.SlowLog;
import io.ringkv.transport.tls.Outgoing;
import io.ringkv.transport.tls.ServerTls;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** All connections of one event loop, by the ids under which its actor knows them. For the event loop thread only. */
final class Connections implements Network {
    /** A client's longest line grows when a node forwards it, to three times its length if it is not UTF-8. */
    private static final int FORWARDED_LINE_FACTOR = 4;

    private final EventLoop loop;
    private final Turns turns;
    private final ShardGroup shards;
    private final ShardLinks links;
    private final SiblingClients siblings = new SiblingClients(this, () -> this.nextId++);
    private final Limits limits;
    private final Limits nodeLimits;
    private final Dialer dialer;
    private final SlowLog slowLog;
    private final GlobalInFlightLimit inFlightLimit = new GlobalInFlightLimit();
    private final ClientCounts clientCounts = new ClientCounts();
    private final Latencies latencies = new Latencies();
    private final RequestCounts counts = new RequestCounts(Verb.GET, Verb.PUT, Verb.DELETE);
    private final LocalReplies localReplies;
    private final OutputBudget outputBudget;
    private final InputBudget inputBudget;
    private final LongObjectMap<Connection> byId = new LongObjectHashMap<>();
    private final Mailboxes mailboxes;
    private final LastCommits lastCommits = new LastCommits();
    private final CommandMonitor monitor = new CommandMonitor(System::currentTimeMillis);

    /** Random, so that client ids are unique in the cluster; small enough that a double holds them exactly. */
    private final long firstClientId = ThreadLocalRandom.current().nextLong(1L << 52);

    private long nextId = 1;
    private final InProcessClients inProcess;
    private final PasswordWorker passwordWorker;
    private final PasswordRequests passwordRequests;
    private Users users = Users.NONE;
    private @Nullable ServerTls tls;

    Connections(
            EventLoop loop,
            Sockets sockets,
            Turns turns,
            ShardGroup shards,
            Limits limits,
            long bytesMax,
            LongSupplier stallClock,
            SlowLog slowLog) {
        this.slowLog = slowLog;
        this.localReplies =
                new LocalReplies(slowLog, latencies, clientCounts, counts, shards.activity());
        this.loop = loop;
        this.turns = turns;
        this.shards = shards;
        this.links = new ShardLinks(loop, turns, shards, () -> nextId++);
        this.outputBudget = new OutputBudget(bytesMax, stallClock);
        this.mailboxes = new Mailboxes(bytesMax, limits);
        this.inputBudget = new InputBudget(bytesMax, stallClock);
        this.limits = limits;
        // A record is longer than the value in it, and a batch is longer than a record.
        this.nodeLimits = limits.withValueBytesMax(2 * Limits.VALUE_BYTES_CEILING)
                .withLineBytesMax(FORWARDED_LINE_FACTOR * limits.lineBytesMax());
        this.dialer = new Dialer(loop, sockets);
        this.passwordWorker = new PasswordWorker(work -> later(actor -> work.run()));
        this.passwordRequests = new PasswordRequests(passwordWorker);
        this.inProcess = new InProcessClients(this, limits, () -> nextId++);
    }

    /** Runs an input after the current one, so that the actor is never called from within itself; callable from any thread. */
    void later(Consumer<Actor> input) {
        loop.execute(() -> turns.input(input));
    }

    Turns turns() {
        return turns;
    }

    EventLoop loop() {
        return loop;
    }

    ShardGroup shards() {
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

    OutputBudget outputBudget() {
        return outputBudget;
    }

    Mailboxes mailboxes() {
        return mailboxes;
    }

    ClientState newClient(long connection, Channel channel, boolean clusterMode) {
        return newClient(
                connection,
                Sockets.text(channel.remoteAddress()),
                Sockets.text(channel.localAddress()),
                clusterMode);
    }

    ClientState newClient(long connection, String remote, String local, boolean clusterMode) {
        return new ClientState(
                firstClientId + connection,
                remote,
                local,
                clusterMode,
                monitor,
                lastCommits,
                System::currentTimeMillis);
    }

    InputBudget inputBudget() {
        return inputBudget;
    }

    RequestTimes requestTimes(String from) {
        return new RequestTimes(slowLog, latencies, counts, shards.activity().hotKeys(), from);
    }

    LocalReplies localReplies() {
        return localReplies;
    }

    PasswordRequests passwordRequests() {
        return passwordRequests;
    }

    Users users() {
        return users;
    }

    @Override
    public void enforceUsers(Users changed) {
        users = changed;
        inProcess.updateUsers(changed);
        for (Connection connection : byId.values()) {
            if (connection instanceof AcceptedConnection accepted) {
                accepted.updateUsers(changed);
            }
        }
    }

    /** Enables TLS for all new connections. */
    void useTls(ServerTls serverTls) {
        tls = serverTls;
        dialer.useTls(serverTls.outgoing());
    }

    /** Sets the TLS policy for new connections that the actor opens. */
    void useTls(Outgoing outgoing) {
        dialer.useTls(outgoing);
    }

    InProcessClients inProcess() {
        return inProcess;
    }

    /** @param cpuNanos the CPU time of the event loop thread */
    LoopStats stats(long cpuNanos) {
        int clients = clientCounts.clients();
        return new LoopStats(
                clients,
                byId.size() - clients,
                ConnectionLimit.MAX,
                1,
                cpuNanos,
                counts.read(),
                passwordRequests.failures());
    }

    /** Returns null if the connection is refused. */
    @Nullable
    AcceptedConnection accept(Channel channel, PortKind port) {
        if (shards.connectionLimit().refuses(channel, port)) {
            return null;
        }
        AcceptedConnection accepted =
                new AcceptedConnection(nextId++, this, channel, limits, nodeLimits);
        if (port != PortKind.MAIN) {
            accepted.forceResp(port == PortKind.REDIS_CLUSTER);
        }
        if (!shards.connectionLimit().admitsClients()) {
            accepted.admitServersOnly();
        }
        add(accepted);
        siblings.opened(firstClientId + accepted.id(), accepted.id());
        if (tls != null) {
            channel.pipeline().addLast(tls.newDetector());
        }
        channel.pipeline().addLast(accepted);
        return accepted;
    }

    private void add(Connection connection) {
        byId.put(connection.id(), connection);
        shards.connectionLimit().add(1);
    }

    /** Returns false if the connection was removed before. */
    boolean remove(Connection connection) {
        boolean isRemoved = byId.remove(connection.id()) != null;
        shards.connectionLimit().add(isRemoved ? -1 : 0);
        siblings.closed(firstClientId + connection.id());
        return isRemoved;
    }

    @Override
    public long connect(String host, int port) {
        return connectToShard(host, port, OutboundConnection.ANY_SHARD);
    }

    @Override
    public long connectToShard(String host, int port, int shard) {
        OutboundConnection outbound =
                new OutboundConnection(nextId++, this, host, port, shard, nodeLimits);
        add(outbound);
        dialer.dial(host, port, outbound);
        return outbound.id();
    }

    @Override
    public long connectInProcess(int shard) {
        return links.connect(shard);
    }

    /** Reconnects with TLS after a plaintext connection was rejected. Returns false if this process cannot use TLS. */
    boolean dialWithTls(String host, int port, OutboundConnection outbound) {
        boolean usesTls = dialer.tlsPolicy().refusedPlain(host, port);
        if (usesTls) {
            outbound.detachChannel();
            dialer.dial(host, port, outbound);
        }
        return usesTls;
    }

    @Override
    public void request(long connection, Request request) {
        if (byId.get(connection) instanceof OutboundConnection outbound) {
            outbound.request(request);
        } else {
            links.request(connection, request);
        }
    }

    @Override
    public void sendReply(long connection, long sequence, Reply reply) {
        if (byId.get(connection) instanceof AcceptedConnection accepted) {
            accepted.sendReply(sequence, reply);
        } else {
            links.reply(connection, sequence, reply);
            inProcess.onReply(connection, sequence, reply);
        }
    }

    @Override
    public void allowOutOfOrderReplies(long connection) {
        if (byId.get(connection) instanceof AcceptedConnection accepted) {
            accepted.responder().pipeline().allowOutOfOrderReplies();
        } else {
            links.allowOutOfOrderReplies(connection);
        }
    }

    @Override
    public void push(long connection, Push push) {
        if (byId.get(connection) instanceof AcceptedConnection accepted) {
            accepted.responder().push(push);
        } else {
            links.push(connection, push);
            inProcess.subscriptions().push(connection, push);
        }
    }

    @Override
    public void deliver(long connection, Message message) {
        if (byId.get(connection) instanceof AcceptedConnection accepted) {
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
        return byId.keySet().stream()
                .sorted()
                .map(this::client)
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public @Nullable ClientInfo client(long connection) {
        return byId.get(connection) instanceof AcceptedConnection accepted ? accepted.info() : null;
    }

    @Override
    public void monitor(@Nullable Consumer<byte[]> receiver) {
        monitor.sendTo(receiver);
    }

    @Override
    public void disconnect(long connection, @Nullable String reason) {
        if (!(byId.get(connection) instanceof AcceptedConnection accepted)) {
            return;
        }
        if (reason == null) {
            accepted.closeGracefully();
        } else {
            accepted.closeNow(reason);
        }
    }

    @Override
    public long unsentBytes(long connection) {
        return byId.get(connection) instanceof AcceptedConnection accepted
                ? accepted.responder().unsentBytes()
                : links.unsentBytes(connection) + inProcess.subscriptions().unsentBytes(connection);
    }

    @Override
    public void close(long connection) {
        Connection known = byId.get(connection);
        if (known != null) {
            remove(known);
            known.closeByActor();
        } else {
            links.close(connection);
            inProcess.subscriptions().close(connection);
        }
    }

    /** Frees the remaining resources after the loop has stopped. */
    void close() {
        links.closeAll();
        passwordWorker.close();
        dialer.close();
    }
}
