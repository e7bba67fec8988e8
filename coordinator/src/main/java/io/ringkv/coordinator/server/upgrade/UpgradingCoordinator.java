package io.ringkv.coordinator.server.upgrade;

import io.ringkv.coordinator.log.RatisLogConfig;
import io.ringkv.coordinator.server.CoordinatorProcess;
import io.ringkv.coordinator.server.CoordinatorSettings;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.AccessPolicy;
import io.ringkv.runtime.CatalogGate;
import io.ringkv.runtime.MemberClient;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.legacy.OpenServers;
import io.ringkv.runtime.process.AtomicFile;
import io.ringkv.runtime.process.DaemonThreads;
import io.ringkv.runtime.process.ListenOptions.Listen;
import io.ringkv.runtime.process.ServerCommand;
import io.ringkv.runtime.process.ServerDirectory;
import io.ringkv.runtime.tls.ServerTls;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs a coordinator whose directory may be of format 5. Without {@code --secret-file}, the coordinators of that format
 * replicate their log in plaintext, and Ratis cannot switch to TLS while it runs. So this one does the same until format 6
 * is enabled, and then starts again within its process.
 */
public final class UpgradingCoordinator implements ServerCommand.Running {
    private static final Logger LOG = LoggerFactory.getLogger(UpgradingCoordinator.class);
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final CoordinatorSettings settings;
    private final Listen listen;
    private final MemoryBudget memory;
    private final CatalogGate catalogGate;
    private final Consumer<Throwable> onFailure;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile CoordinatorProcess process;

    public UpgradingCoordinator(
            CoordinatorSettings settings,
            MemoryBudget memory,
            CatalogGate catalogGate,
            Consumer<Throwable> onFailure)
            throws IOException, InterruptedException {
        this.settings = settings;
        this.listen = settings.listen();
        this.memory = memory;
        this.catalogGate = catalogGate;
        this.onFailure = onFailure;
        if (!Files.isDirectory(RatisLogConfig.directoryIn(listen.dataDir()))) {
            // The marker precedes the log, because the first start may fail after it has created
            // that.
            ServerDirectory.prepareForCoordinator(listen.dataDir());
            mark();
        }
        boolean isOlder = !Files.exists(marker());
        AccessPolicy access = AccessPolicy.of(listen, catalogGate);
        access.olderServers()
                .useFormat(isOlder ? Formats.SAFE_DEFAULTS - 1 : Formats.SAFE_DEFAULTS);
        process = CoordinatorProcess.start(settings, memory, access, onFailure);
        if (isOlder) {
            DaemonThreads.create("upgrade", this::awaitUpgrade).start();
        }
    }

    private Path marker() {
        return listen.dataDir().resolve("format-6");
    }

    private void mark() throws IOException {
        AtomicFile.write(marker(), new byte[0]);
    }

    private void awaitUpgrade() {
        try (ServerTls tls = ServerTls.forDialing(false, listen.secret());
                MemberClient client = new MemberClient(listen.secret(), tls)) {
            boolean isChecked = false;
            do {
                Catalog catalog = process.loop().catalog();
                if (!isChecked && catalog.isKnown()) {
                    OpenServers.refuseIfOpen(listen, List.of(), catalog);
                    isChecked = true;
                }
                // One of several may be cut off from the log, and so never learn the users.
                if ((isChecked || process.coordinators().size() > 1) && isEnabled(client)) {
                    finish();
                    return;
                }
            } while (!stopped.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
        } catch (IOException | InterruptedException | RuntimeException e) {
            if (stopped.getCount() > 0) {
                onFailure.accept(e);
            }
        }
    }

    /** Asks every coordinator, because this one's log is cut off once the others have switched. */
    private boolean isEnabled(MemberClient client) {
        return process.coordinators().stream()
                .map(each -> client.send(
                                new MemberClient.Target(
                                        process.cluster(), each.host(), each.port(), INTERVAL),
                                Request.of(Verb.INFO))
                        .join())
                .anyMatch(reply -> reply.longField("enabled-format", 0) >= Formats.SAFE_DEFAULTS);
    }

    private synchronized void finish() throws IOException, InterruptedException {
        if (stopped.getCount() == 0) {
            return;
        }
        mark();
        if (listen.serverSecret().isShared()) {
            process.stop();
            process = CoordinatorProcess.start(
                    settings, memory, AccessPolicy.of(listen, catalogGate), onFailure);
            LOG.info("the coordinator has started again, and its log requires the cluster secret");
        }
    }

    public ServerLoop loop() {
        return process.loop();
    }

    @Override
    public String ready() {
        return process.ready();
    }

    @Override
    public synchronized void stop() {
        stopped.countDown();
        process.stop();
    }
}
