package io.ringkv.coordinator.server;

import io.ringkv.coordinator.core.CoordinatorCore;
import io.ringkv.coordinator.log.LocalLog;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.runtime.ServerLoop;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The only coordinator of a cluster that lives in one JVM. It listens on a free loopback port. */
public final class LocalCoordinator implements AutoCloseable {
    private static final Logger JOURNAL = LoggerFactory.getLogger("io.ringkv.coordinator");

    private final ServerLoop loop;

    /**
     * @param replicas of each key, in a new cluster
     * @param metadata the file of the {@link LocalLog}; null for none
     */
    public LocalCoordinator(
            int replicas, @Nullable Path metadata, String secret, Consumer<Throwable> onFailure)
            throws IOException {
        loop = ServerLoop.create("coordinator", Limits.DEFAULT, onFailure);
        try {
            loop.bind(Address.LOOPBACK, 0);
            LocalLog log =
                    new LocalLog(loop, new Coordinator("c1", Address.LOOPBACK, port()), metadata);
            loop.run(new CoordinatorCore(
                    CoordinatorSettings.configFor(
                            CoordinatorOptions.defaults(replicas),
                            CoordinatorDirectory.randomId(),
                            secret),
                    loop.network(),
                    log,
                    System::currentTimeMillis,
                    JOURNAL::info));
            log.start();
        } catch (IOException e) {
            loop.close();
            throw e;
        }
    }

    public int port() {
        return loop.boundPort();
    }

    /** See {@link ServerLoop#submit(Request)}. */
    public CompletableFuture<Reply> submit(Request request) {
        return loop.submit(request);
    }

    @Override
    public void close() {
        loop.close();
    }
}
