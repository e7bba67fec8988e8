package io.ringkv.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.ringkv.protocol.Port;
import io.ringkv.transport.IoThread;
import io.ringkv.transport.process.Address;
import io.ringkv.transport.process.ListenOptions.Listen;
import io.ringkv.transport.tls.ServerTls;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The HTTP port of one process, unless it has none. One thread of its own serves it, so that no request of it holds up
 * those for keys.
 */
public final class HttpPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpPort.class);
    private static final int CONNECTIONS_MAX = 1_000;
    private static final int LINE_BYTES_MAX = 4 << 10;
    /** A browser sends the cursor of {@link FollowEndpoint} in a header. */
    private static final int HEADER_BYTES_MAX = 64 << 10;

    private static final int CHUNK_BYTES_MAX = 8 << 10;
    /** The bodies of all requests together; a single one may always be as long as a value. */
    private static final long BODIES_BYTES_MAX = 32 << 20;

    private final HealthEndpoint health;
    private final List<Endpoint> endpoints = new ArrayList<>();
    private final AllowedHosts hosts;
    private final int bodyBytesMax;
    private final BodyRoom bodies;
    private final ServerTls tls;
    private final IoThread thread =
            new IoThread(new DefaultThreadFactory("http"), NioIoHandler.newFactory());
    /** Connections without a request, the longest idle one first. All of them run on the port's one thread. */
    private final Set<Channel> idle = new LinkedHashSet<>();

    private int connections;

    private HttpPort(
            HealthEndpoint health,
            List<MetricSource> metrics,
            List<Endpoint> others,
            AllowedHosts hosts,
            int bodyBytesMax,
            ServerTls tls) {
        this.tls = tls;
        this.bodyBytesMax = bodyBytesMax;
        this.bodies = new BodyRoom(Math.max(BODIES_BYTES_MAX, bodyBytesMax));
        this.health = health;
        this.hosts = hosts;
        List<MetricSource> sources = new ArrayList<>(metrics);
        sources.add(this::readMetrics);
        endpoints.add(health);
        endpoints.add(new MetricsEndpoint(sources));
        endpoints.add(new DashboardEndpoint());
        endpoints.addAll(others);
    }

    /**
     * Opens the port that the options of the process name. A process does not stay away because its default port is
     * taken: it says so and goes on without one.
     *
     * @param processPort where the process listens for its other clients
     * @param bodyBytesMax the longest body of a request
     */
    public static HttpPort open(
            Listen listen,
            ServerTls tls,
            int processPort,
            int bodyBytesMax,
            HealthEndpoint health,
            List<MetricSource> metrics,
            List<Endpoint> others)
            throws IOException {
        AllowedHosts hosts = new AllowedHosts(
                listen.reachedAt(processPort).host(), listen.http().names());
        HttpPort http = new HttpPort(health, metrics, others, hosts, bodyBytesMax, tls);
        Integer given = listen.http().port();
        int port = given == null ? Port.forHttp(processPort) : given;
        Address address = new Address(listen.http().host(), port);
        String problem = port == 0 ? "" : http.bind(address);
        if (!problem.isEmpty() && given != null) {
            http.close();
            throw new IOException("cannot listen for HTTP on " + address + ": " + problem
                    + "; choose another --http-port, or 0 for none");
        } else if (!problem.isEmpty()) {
            LOG.warn("no HTTP port: {} for {}; --http-port chooses one", problem, address);
        } else if (port != 0) {
            LOG.info("HTTP on {}", address);
        }
        return http;
    }

    /** Returns what is wrong with the address; empty if nothing is. */
    private String bind(Address address) {
        ChannelFuture bound = new ServerBootstrap()
                .group(thread)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept(channel);
                    }
                })
                .bind(address.host(), address.port())
                .awaitUninterruptibly();
        return bound.isSuccess() ? "" : String.valueOf(bound.cause().getMessage());
    }

    /** Serves the connection. If there are too many, the one that has been idle for longest ends, if any is. */
    private void accept(Channel channel) {
        if (connections >= CONNECTIONS_MAX) {
            Channel ends = idle.isEmpty() ? channel : idle.iterator().next();
            LOG.debug("closes an HTTP connection, because {} are open", connections);
            var unused = ends.close();
            if (ends == channel) {
                return;
            }
        }
        connections++;
        channel.closeFuture().addListener(closed -> {
            connections--;
            idle.remove(channel);
        });
        channel.pipeline()
                .addLast(tls.door())
                .addLast(new HttpServerCodec(LINE_BYTES_MAX, HEADER_BYTES_MAX, CHUNK_BYTES_MAX))
                .addLast(new FlowControlHandler())
                .addLast(new HttpConnection(this));
    }

    void idle(Channel connection) {
        idle.add(connection);
    }

    void busy(Channel connection) {
        idle.remove(connection);
    }

    /** Whether the path tells probes how the process is, which is no secret. */
    boolean isForProbes(String path) {
        return health.serves(path);
    }

    AllowedHosts hosts() {
        return hosts;
    }

    int bodyBytesMax() {
        return bodyBytesMax;
    }

    RequestBody newBody() {
        return new RequestBody(bodies, bodyBytesMax);
    }

    /** Returns null if nothing serves the path. */
    @Nullable
    Endpoint endpointOf(String path) {
        for (Endpoint endpoint : endpoints) {
            if (endpoint.serves(path)) {
                return endpoint;
            }
        }
        return null;
    }

    private CompletionStage<Metrics> readMetrics() {
        return CompletableFuture.completedStage(new Metrics()
                .gauge("http_connections", "Open connections to this HTTP port.", connections)
                .gauge("http_connections_limit", "More are not served.", CONNECTIONS_MAX));
    }

    /** Tells those who ask that requests should go to other processes, because this one stops. */
    public void stopping() {
        health.stopping();
    }

    @Override
    public void close() {
        thread.stop();
    }
}
