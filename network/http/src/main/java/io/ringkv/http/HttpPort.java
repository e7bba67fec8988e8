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
import io.ringkv.http.metrics.MetricSource;
import io.ringkv.http.metrics.Metrics;
import io.ringkv.model.cluster.Port;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.ListenOptions.Listen;
import io.ringkv.runtime.tls.ServerTls;
import io.ringkv.transport.IoThread;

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

/** The optional HTTP port of a process. It has its own thread, so that HTTP requests never delay the event loop. */
public final class HttpPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpPort.class);
    private static final int CONNECTIONS_MAX = 1_000;
    /** Enough for the longest prefix and cursor, with every byte escaped. */
    private static final int LINE_BYTES_MAX = 64 << 10;
    /** A browser sends the cursor of {@link FollowEndpoint} in a header. */
    private static final int HEADER_BYTES_MAX = 64 << 10;

    private static final int CHUNK_BYTES_MAX = 8 << 10;
    private final HealthEndpoint health;
    private final List<Endpoint> endpoints = new ArrayList<>();
    private final AllowedHosts hosts;
    private final int bodyBytesMax;
    private final Reservation bodyMemory;
    private final ServerTls tls;
    private final IoThread thread =
            new IoThread(new DefaultThreadFactory("http"), NioIoHandler.newFactory());
    /** Idle connections, the longest idle first. Accessed only on the HTTP thread. */
    private final Set<Channel> idle = new LinkedHashSet<>();

    private int connections;

    private HttpPort(
            HealthEndpoint health,
            AllowedHosts hosts,
            int bodyBytesMax,
            MemoryAccount memory,
            ServerTls tls) {
        this.tls = tls;
        this.bodyBytesMax = bodyBytesMax;
        this.bodyMemory = memory.reservation(Purpose.INPUT);
        this.health = health;
        this.hosts = hosts;
    }

    private void addEndpoints(List<MetricSource> metrics, List<Endpoint> others) {
        List<MetricSource> sources = new ArrayList<>(metrics);
        sources.add(this::readMetrics);
        endpoints.add(health);
        endpoints.add(new MetricsEndpoint(sources));
        endpoints.add(new DashboardEndpoint());
        endpoints.addAll(others);
    }

    /**
     * Opens the port that the process's options name. If the default port is taken, logs a warning and continues
     * without HTTP.
     *
     * @param processPort the main port of the process
     * @param bodyBytesMax the maximum size of a request body
     */
    public static HttpPort open(
            Listen listen,
            ServerTls tls,
            int processPort,
            int bodyBytesMax,
            MemoryAccount memory,
            HealthEndpoint health,
            List<MetricSource> metrics,
            List<Endpoint> others)
            throws IOException {
        AllowedHosts hosts = new AllowedHosts(
                listen.advertisedAddress(processPort).host(), listen.http().names());
        HttpPort http = new HttpPort(health, hosts, bodyBytesMax, memory, tls);
        Integer configuredPort = listen.http().port();
        int port = configuredPort == null ? Port.forHttp(processPort) : configuredPort;
        if (port == 0) {
            return http;
        }
        http.addEndpoints(metrics, others);
        Address address = new Address(listen.http().host(), port);
        String problem = http.bind(address);
        if (!problem.isEmpty() && configuredPort != null) {
            http.close();
            throw new IOException("cannot listen for HTTP on " + address + ": " + problem
                    + "; choose another --http-port, or 0 for none");
        } else if (!problem.isEmpty()) {
            LOG.warn("no HTTP port: {} for {}; --http-port chooses one", problem, address);
        } else {
            LOG.info("HTTP on {}", address);
        }
        return http;
    }

    /** Returns why binding failed; empty on success. */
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

    /** Accepts a connection. At the limit, closes the longest idle connection, or the new one if none is idle. */
    private void accept(Channel channel) {
        if (connections >= CONNECTIONS_MAX) {
            Channel victim = idle.isEmpty() ? channel : idle.iterator().next();
            LOG.debug("closing an HTTP connection, because {} are open", connections);
            var unused = victim.close();
            if (victim == channel) {
                return;
            }
        }
        connections++;
        channel.closeFuture().addListener(closed -> {
            connections--;
            idle.remove(channel);
        });
        channel.pipeline()
                .addLast(tls.newDetector())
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

    /** Whether the path is a health probe, which is served without TLS. */
    boolean isProbePath(String path) {
        return health.serves(path);
    }

    AllowedHosts hosts() {
        return hosts;
    }

    int bodyBytesMax() {
        return bodyBytesMax;
    }

    RequestBody newBody() {
        return new RequestBody(bodyMemory, bodyBytesMax);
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
                .gauge(
                        "http_connections_limit",
                        "The maximum number of HTTP connections.",
                        CONNECTIONS_MAX));
    }

    /** Makes the readiness probe fail, because this process is stopping. */
    public void stopping() {
        health.stopping();
    }

    /** See {@link HealthEndpoint#noticeNanos}. */
    public long noticeNanos() {
        return health.noticeNanos();
    }

    @Override
    public void close() {
        thread.stop();
        endpoints.forEach(Endpoint::close);
    }
}
