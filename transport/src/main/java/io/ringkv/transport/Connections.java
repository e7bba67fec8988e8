package io.ringkv.transport;

import com.sun.management.UnixOperatingSystemMXBean;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.EventLoop;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.actor.ClientInfo;
import io.ringkv.protocol.actor.Network;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.CommandMonitor;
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

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** All connections of one process, by the ids under which its actor knows them. For the event loop thread only. */
final class Connections implements Network {
    /**
     * Ten thousand for clients, and some for other servers. The limit covers inbound and outbound connections together,
     * because each costs a file descriptor.
     */
    static final int CONNECTIONS_MAX = (int) Math.min(10_240, filesForConnections());

    /**
     * Above the limit only other servers are accepted, so clients that keep connections open cannot partition a
     * cluster.
     */
    static final int RESERVED_FOR_SERVERS = 256;

    /**
     * The remaining file descriptors are for the store, the log and libraries. Also, a process may have two loops that
     * accept connections.
     */
    private static long filesForConnections() {
        long files = ManagementFactory.getOperatingSystemMXBean()
                        instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount()
                : Long.MAX_VALUE / 2;
        return Math.max(64, files / 4 * 3 - 512);
    }

    /** A client's longest line grows when a node forwards it, to three times its length if it is not UTF-8. */
    private static final int FORWARDED_LINE_FACTOR = 4;

    private final Turns turns;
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
    private final Map<Long, Connection> byId = new HashMap<>();
    private final Mailboxes mailboxes;
    private final CommandMonitor monitor = new CommandMonitor(System::currentTimeMillis);

    /** Random, so that client ids are unique in the cluster; small enough that a double holds them exactly. */
    private final long firstClientId = ThreadLocalRandom.current().nextLong(1L << 52);

    private long nextId = 1;
    private final InProcessRequests inProcessRequests;
    private final InProcessSubscriptions subscriptions;
    private final PasswordWorker passwordWorker;
    private final PasswordRequests passwordRequests;
    private Users users = Users.NONE;
    private @Nullable ServerTls tls;

    Connections(
            EventLoop loop,
            Sockets sockets,
            Turns turns,
            Limits limits,
            long bytesMax,
            LongSupplier stallClock,
            SlowLog slowLog) {
        this.slowLog = slowLog;
        this.localReplies = new LocalReplies(slowLog, latencies, clientCounts, counts);
        this.turns = turns;
        this.outputBudget = new OutputBudget(bytesMax, stallClock);
        this.mailboxes = new Mailboxes(bytesMax, limits);
        this.inputBudget = new InputBudget(bytesMax, stallClock);
        this.limits = limits;
        // A record is longer than the value in it, and a batch is longer than a record.
        this.nodeLimits = limits.withValueBytesMax(2 * Limits.VALUE_BYTES_CEILING)
                .withLineBytesMax(FORWARDED_LINE_FACTOR * limits.lineBytesMax());
        this.dialer = new Dialer(loop, sockets);
        this.passwordWorker =
                new PasswordWorker(work -> loop.execute(() -> turns.input(actor -> work.run())));
        this.passwordRequests = new PasswordRequests(passwordWorker);
        this.subscriptions =
                new InProcessSubscriptions(input -> loop.execute(() -> turns.input(input)));
        this.inProcessRequests = new InProcessRequests(
                nextId++, localReplies, requestTimes("the HTTP port"), passwordRequests);
    }

    Turns turns() {
        return turns;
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
        return new ClientState(
                firstClientId + connection,
                Sockets.text(channel.remoteAddress()),
                Sockets.text(channel.localAddress()),
                clusterMode,
                monitor,
                System::currentTimeMillis);
    }

    InputBudget inputBudget() {
        return inputBudget;
    }

    RequestTimes requestTimes(String from) {
        return new RequestTimes(slowLog, latencies, counts, from);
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
        inProcessRequests.updateUsers(changed);
        subscriptions.updateUsers(changed);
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

    /** Returns the handler for requests that originate in this process. */
    InProcessRequests inProcessRequests() {
        return inProcessRequests;
    }

    /** Authorizes an HTTP client's subscription request, and then opens the subscription. */
    void subscribe(Actor actor, Request request, HttpCaller caller, Subscriber subscriber) {
        long connection = nextId++;
        inProcessRequests.authorize(
                request,
                caller,
                login -> subscriptions.open(actor, connection, request, login, subscriber),
                subscriber::replied);
    }

    InProcessSubscriptions subscriptions() {
        return subscriptions;
    }

    /** @param cpuNanos the CPU time of the event loop thread */
    LoopStats stats(long cpuNanos) {
        int clients = clientCounts.clients();
        return new LoopStats(
                clients,
                byId.size() - clients,
                CONNECTIONS_MAX,
                cpuNanos,
                counts.read(),
                passwordRequests.failures());
    }

    void accept(Channel channel, PortKind port) {
        int connections = byId.size();
        int reserve = port == PortKind.MAIN ? RESERVED_FOR_SERVERS : 0;
        if (connections >= CONNECTIONS_MAX + reserve) {
            refuse(channel, port);
            return;
        }
        AcceptedConnection accepted =
                new AcceptedConnection(nextId++, this, channel, limits, nodeLimits);
        if (port != PortKind.MAIN) {
            accepted.forceResp(port == PortKind.REDIS_CLUSTER);
        }
        if (connections >= CONNECTIONS_MAX) {
            accepted.admitServersOnly();
        }
        byId.put(accepted.id(), accepted);
        if (tls != null) {
            channel.pipeline().addLast(tls.newDetector());
        }
        channel.pipeline().addLast(accepted);
    }

    private static void refuse(Channel channel, PortKind port) {
        ByteBuf bytes = channel.alloc().ioBuffer();
        if (port == PortKind.MAIN) {
            ReplyEncoder.encode(tooManyConnections(), bytes);
        } else {
            ByteBufUtil.writeAscii(bytes, "-ERR max number of clients reached\r\n");
        }
        channel.eventLoop()
                .execute(() ->
                        channel.writeAndFlush(bytes).addListener(ChannelFutureListener.CLOSE));
    }

    static Reply tooManyConnections() {
        return Reply.error(
                        ErrorCode.OVERLOADED,
                        "this process has " + CONNECTIONS_MAX
                                + " connections; close some, or share them")
                .with("retry-after", "1s");
    }

    /** Returns false if the connection was removed before. */
    boolean remove(Connection connection) {
        return byId.remove(connection.id(), connection);
    }

    @Override
    public long connect(String host, int port) {
        OutboundConnection outbound =
                new OutboundConnection(nextId++, this, host, port, nodeLimits);
        byId.put(outbound.id(), outbound);
        dialer.dial(host, port, outbound);
        return outbound.id();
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
        }
    }

    @Override
    public void sendReply(long connection, long sequence, Reply reply) {
        if (byId.get(connection) instanceof AcceptedConnection accepted) {
            accepted.sendReply(sequence, reply);
        } else {
            inProcessRequests.onReply(connection, sequence, reply);
            subscriptions.sendReply(connection, reply);
        }
    }

    @Override
    public void allowOutOfOrderReplies(long connection) {
        if (byId.get(connection) instanceof AcceptedConnection accepted) {
            accepted.allowOutOfOrderReplies();
        }
    }

    @Override
    public void push(long connection, Push push) {
        if (byId.get(connection) instanceof AcceptedConnection accepted) {
            accepted.push(push);
        } else {
            subscriptions.push(connection, push);
        }
    }

    @Override
    public void deliver(long connection, Message message) {
        if (byId.get(connection) instanceof AcceptedConnection accepted) {
            accepted.deliver(message);
        }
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
                ? accepted.unsentBytes()
                : subscriptions.unsentBytes(connection);
    }

    @Override
    public void close(long connection) {
        Connection known = byId.remove(connection);
        if (known != null) {
            known.closeByActor();
        } else {
            subscriptions.close(connection);
        }
    }

    /** Frees the remaining resources after the loop has stopped. */
    void close() {
        passwordWorker.close();
        dialer.close();
    }
}
