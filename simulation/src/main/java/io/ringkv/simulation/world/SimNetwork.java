package io.ringkv.simulation.world;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.hashing.Shards;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.ClientInfo;
import io.ringkv.model.actor.Network;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.KeyRequest;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.PushEncoder;
import io.ringkv.protocol.codec.RequestEncoder;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.state.CommandMonitor;
import io.ringkv.redis.state.ServerState;
import io.ringkv.simulation.check.Invariants;
import io.ringkv.simulation.settings.NetworkSettings;
import io.ringkv.simulation.settings.SimSettings;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The simulated network: connections between hosts, with the real codec on both ends. A connection delivers its bytes
 * in order, with delays, and in random fragments. If it breaks, the bytes in flight are lost. A cut is a one-way
 * partition: it holds back all traffic from one host to another until it is healed, without notifying the processes.
 */
public final class SimNetwork {
    static final Limits LIMITS = Limits.DEFAULT.withValueBytesMax(Limits.VALUE_BYTES_CEILING);

    private final World world;
    private final SimSettings settings;
    private final Invariants invariants;
    private final Map<String, SimHost> byAddress = new TreeMap<>();
    private final Map<Long, ConnectionEnd> endpoints = new TreeMap<>();
    /** The user list that each running process enforces, by host name. */
    private final Map<String, Catalog> catalog = new TreeMap<>();

    private final Map<String, ServerState> servers = new TreeMap<>();
    private final Partitions cuts;
    private final Map<String, Supplier<List<SimHost>>> servingShards = new TreeMap<>();

    /** The last run of each host that has stopped taking Redis clients. */
    private final Map<String, Long> drainingGenerations = new TreeMap<>();

    private final Map<String, CommandMonitor> monitors = new LinkedHashMap<>();
    private final Map<SimHost, Predicate<Request>> lastRequests = new LinkedHashMap<>();
    private final Set<SimHost> silenced = new LinkedHashSet<>();
    private final Set<SimHost> withoutViews = new LinkedHashSet<>();
    private long nextEndpointId = 1;
    private boolean isHealed;
    private int formatMax = Formats.CURRENT;

    public SimNetwork(World world, SimSettings settings, Invariants invariants) {
        this.invariants = invariants;
        this.world = world;
        this.settings = settings;
        this.cuts = new Partitions(action ->
                world.after(world.network().nextLong(settings.network().delayNanosMax()), action));
    }

    /** Makes the nodes' heartbeats report this format at most. */
    public void limitFormat(int format) {
        formatMax = format;
    }

    private Request withLimitedFormat(Request request) {
        return request.verb() == Verb.HEARTBEAT && request.longOption(Option.FORMAT, 0) > formatMax
                ? request.toBuilder().option(Option.FORMAT, formatMax).build()
                : request;
    }

    public Partitions cuts() {
        return cuts;
    }

    public void add(SimHost host) {
        byAddress.put(host.name() + ":" + host.port(), host);
    }

    /** Distributes the connections to a node's address among some of its shards, round-robin. */
    public void distribute(SimHost node, Supplier<List<SimHost>> shards) {
        servingShards.put(node.name(), shards);
    }

    /** Returns the network as one process sees it. */
    public Network of(SimHost host) {
        return new HostNetwork(host);
    }

    /** Opens the connection of a client that takes its replies in order. The receiver consumes as many of the arriving bytes as it can parse. */
    public long connectInOrder(
            SimHost from, SimHost to, boolean usesText, Consumer<ByteBuf> receiver) {
        long connection = of(from).connect(to.name(), to.port());
        ConnectionEnd end = Objects.requireNonNull(endpoints.get(connection));
        end.receiver = receiver;
        end.usesText = usesText;
        return connection;
    }

    /** Sends bytes on a connection from {@link #connectInOrder}. */
    public void send(long connection, ByteBuf bytes) {
        ConnectionEnd end = endpoints.get(connection);
        if (end != null && end.other != end) {
            end.send(bytes);
        }
    }

    /** Closes the output of a connection from {@link #connectInOrder}, which can still receive. */
    public void endOutput(long connection) {
        ConnectionEnd end = endpoints.get(connection);
        if (end != null && end.other != end) {
            end.endOutput();
        }
    }

    /** Whether the server had seen {@link #endOutput} when it sent its last reply. */
    public boolean repliedAfterEndOfOutput(long connection) {
        ConnectionEnd end = endpoints.get(connection);
        return end != null && end.other.repliedAfterCancel;
    }

    // ---- faults

    /** Drops a process' requests and replies after the first request that matches, as a crash within a turn would. */
    public void silenceAfter(SimHost host, Predicate<Request> isLast) {
        lastRequests.put(host, isLast);
    }

    /** While this is on, the process gets no view from its peers, as if each fetch came too early. */
    public void withholdViews(SimHost host, boolean on) {
        if (on) {
            withoutViews.add(host);
        } else {
            withoutViews.remove(host);
        }
    }

    public boolean isSilenced(SimHost host) {
        return silenced.contains(host);
    }

    /**
     * Breaks the connections of a process that has died. The peers notice soon, or much later if the machine is off.
     */
    public void died(SimHost host, boolean silently) {
        catalog.remove(host.name());
        lastRequests.remove(host);
        silenced.remove(host);
        for (ConnectionEnd end : List.copyOf(endpoints.values())) {
            if (end.owner == host) {
                end.open = false;
                endpoints.remove(end.id);
                if (!silently) {
                    disconnectLater(end.other);
                } else {
                    world.after(settings.network().silentBreakNanos(), () -> breakEnd(end.other));
                }
            }
        }
    }

    /**
     * Heals all cuts. A slow link also stops stalling for longer than the peers' timeout, because each broken connection
     * restarts a staged slot transfer.
     */
    public void heal() {
        isHealed = true;
        cuts.healAll();
    }

    /** Breaks a random connection. */
    public void breakRandomConnection(SplittableRandom random) {
        if (!endpoints.isEmpty()) {
            List<ConnectionEnd> all = List.copyOf(endpoints.values());
            ConnectionEnd end = all.get(random.nextInt(all.size()));
            breakEnd(end);
            breakEnd(end.other);
        }
    }

    private void disconnectLater(ConnectionEnd end) {
        route(end.other.owner, end.owner, () -> breakEnd(end));
    }

    private void breakEnd(ConnectionEnd end) {
        if (end.open) {
            end.open = false;
            endpoints.remove(end.id);
            end.owner.deliver(actor -> actor.disconnected(end.owner.clock(), end.id));
        }
    }

    long delay(SimHost one, SimHost other) {
        NetworkSettings network = settings.network();
        long base = world.network().nextLong(network.delayNanosMax());
        boolean lost = world.network().nextInt(100) < network.lostPercent();
        long retransmitDelay = lost ? world.network().nextLong(network.delayNanosMax() * 20) : 0;
        long factor = isSlow(one) || isSlow(other) ? network.slowFactor() : 1;
        return (20_000 + base) * factor + retransmitDelay * (isHealed ? 1 : factor);
    }

    private boolean isSlow(SimHost host) {
        return host.machine().equals("n" + settings.network().slowNode());
    }

    /** Runs the action at the destination after a network delay, or when the cut is healed. */
    private void route(SimHost from, SimHost to, Runnable action) {
        route(from, to, delay(from, to), action);
    }

    private void route(SimHost from, SimHost to, long delay, Runnable action) {
        world.after(delay, () -> {
            if (cuts.isCut(from, to)) {
                cuts.hold(from, to, action);
            } else {
                action.run();
            }
        });
    }

    private ConnectionEnd newEnd(SimHost owner, boolean initiator) {
        SimAccessControl accessControl =
                new SimAccessControl(catalog.getOrDefault(owner.name(), Catalog.NONE));
        return new ConnectionEnd(
                this,
                world,
                invariants,
                nextEndpointId++,
                owner,
                initiator,
                accessControl,
                serverOf(owner));
    }

    /** A real node serves no client before it has the settings, so this starts with those of the new cluster. */
    private ServerState serverOf(SimHost host) {
        return servers.computeIfAbsent(host.name(), any -> {
            ServerState server = new ServerState(0);
            server.use(Settings.NONE.with(
                    Setting.CROSS_SLOT, settings.layout().crossSlot().toString()));
            return server;
        });
    }

    private CommandMonitor monitorOf(SimHost host) {
        return monitors.computeIfAbsent(host.name(), any -> new CommandMonitor(() -> 0));
    }

    private final class HostNetwork implements Network {
        private final SimHost host;

        HostNetwork(SimHost host) {
            this.host = host;
        }

        @Override
        public long connect(String toHost, int port) {
            List<SimHost> shards = servingShards.getOrDefault(toHost, List::of).get();
            // The id of a connection grows by two, because it has two ends.
            return connectTo(
                    shards.isEmpty()
                            ? toHost
                            : shards.get((int) (nextEndpointId / 2 % shards.size()))
                                    .name(),
                    port);
        }

        @Override
        public long connectToShard(String toHost, int port, int shard) {
            return connectTo(Shards.id(toHost, shard), port);
        }

        @Override
        public long connectInProcess(int shard) {
            return connectToShard(host.machine(), host.port(), shard);
        }

        private long connectTo(String toHost, int port) {
            ConnectionEnd local = newEnd(host, true);
            endpoints.put(local.id, local);
            SimHost to = byAddress.get(toHost + ":" + port);
            long generation = host.generation();
            if (to == null) {
                world.after(delay(host, host), () -> breakEnd(local));
                return local.id;
            }
            route(host, to, () -> accept(local, to, generation));
            return local.id;
        }

        private void accept(ConnectionEnd local, SimHost to, long generation) {
            if (!local.open || host.generation() != generation) {
                return;
            }
            boolean isRefused = local.receiver != null
                    && !local.usesText
                    && drainingGenerations.getOrDefault(to.name(), -1L) == to.generation();
            if (!to.running() || isRefused) {
                route(to, host, () -> breakEnd(local));
                return;
            }
            ConnectionEnd remote = newEnd(to, false);
            remote.other = local;
            if (local.receiver != null) {
                remote.useCodec(monitorOf(remote.owner), settings.rules());
            }
            local.other = remote;
            endpoints.put(remote.id, remote);
            to.deliver(actor -> actor.accepted(to.clock(), remote.id));
            route(to, host, () -> {
                if (local.open) {
                    host.deliver(actor -> actor.connected(host.clock(), local.id));
                }
            });
        }

        @Override
        public void request(long connection, Request request) {
            if (isSilenced(host)) {
                return;
            }
            if (lastRequests.getOrDefault(host, any -> false).test(request)) {
                silenced.add(host);
            }
            if (request.verb() == Verb.ACTIVE) {
                invariants.activated(host.name(), SlotTerms.decode(request.requiredValue()));
            }
            ConnectionEnd end = endpoints.get(connection);
            if (end != null && end.other != end) {
                ByteBuf bytes = Unpooled.buffer();
                Request sent = request.verb() == Verb.GET_VIEW && withoutViews.contains(host)
                        ? request.toBuilder()
                                .option(Option.IF_NEWER, Integer.MAX_VALUE)
                                .build()
                        : request;
                RequestEncoder.encode(withLimitedFormat(sent), bytes);
                end.send(bytes);
            }
        }

        @Override
        public void sendReply(long connection, long sequence, Reply reply) {
            ConnectionEnd end = endpoints.get(connection);
            if (end != null && !isSilenced(host)) {
                Invariants.TrackedRequest trackedRequest = end.tracked.remove(sequence);
                if (trackedRequest != null) {
                    invariants.replied(host.name(), trackedRequest, reply);
                }
                end.answer(sequence, reply);
            }
        }

        @Override
        public void allowOutOfOrderReplies(long connection) {
            ConnectionEnd end = endpoints.get(connection);
            if (end != null) {
                end.order.allowOutOfOrder();
            }
        }

        @Override
        public void push(long connection, Push push) {
            ConnectionEnd end = endpoints.get(connection);
            if (end != null) {
                ByteBuf bytes = Unpooled.buffer();
                PushEncoder.encode(push, bytes);
                end.send(bytes);
            }
        }

        @Override
        public void deliver(long connection, Message message) {
            ConnectionEnd end = endpoints.get(connection);
            if (end != null) {
                end.deliver(message);
            }
        }

        @Override
        public List<ClientInfo> clients() {
            return endpoints.values().stream()
                    .filter(end -> end.owner == host)
                    .map(ConnectionEnd::clientInfo)
                    .filter(Objects::nonNull)
                    .toList();
        }

        @Override
        public @Nullable ClientInfo client(long connection) {
            ConnectionEnd end = endpoints.get(connection);
            return end == null ? null : end.clientInfo();
        }

        @Override
        public void disconnect(long connection, @Nullable String reason) {
            if (endpoints.containsKey(connection)) {
                close(connection);
                host.later(
                        0,
                        () -> host.deliver(actor -> actor.disconnected(host.clock(), connection)));
            }
        }

        @Override
        public boolean isRedisClient(long connection) {
            ConnectionEnd end = endpoints.get(connection);
            return end != null && end.servesRedisClient();
        }

        @Override
        public List<Long> redisClients(boolean includeReadOnly) {
            return endpoints.values().stream()
                    .filter(end -> end.owner == host && end.open && end.servesRedisClient())
                    .filter(end -> includeReadOnly || !end.isReadOnly())
                    .map(end -> end.id)
                    .toList();
        }

        @Override
        public boolean drainRedisClients() {
            drainingGenerations.put(host.name(), host.generation());
            for (long connection : redisClients(true)) {
                if (Objects.requireNonNull(endpoints.get(connection)).drain()) {
                    abort(connection);
                }
            }
            return redisClients(true).isEmpty();
        }

        @Override
        public void monitor(@Nullable Consumer<byte[]> receiver) {
            monitorOf(host).sendTo(receiver);
        }

        @Override
        public void recordForwarded(
                long connection, long arrivedAt, KeyRequest request, Reply reply) {
            // A server converts the request only if it was slow, so a failure would be rare.
            Request unused = request.toText();
        }

        @Override
        public void enforceCatalog(Catalog changed) {
            catalog.put(host.name(), changed);
            if (changed.version() > 0) {
                serverOf(host).use(changed.settings());
            }
            for (ConnectionEnd end : endpoints.values()) {
                if (end.owner == host) {
                    end.accessControl.updateCatalog(changed);
                }
            }
        }

        /** Bytes that were sent before the close still arrive. */
        @Override
        public void close(long connection) {
            ConnectionEnd end = endpoints.remove(connection);
            if (end != null && end.open) {
                end.open = false;
                ConnectionEnd other = end.other;
                if (other != end) {
                    long at =
                            Math.max(end.deliverNotBefore, world.now() + delay(host, other.owner));
                    route(host, other.owner, at - world.now(), () -> breakEnd(other));
                }
            }
        }
    }
}
