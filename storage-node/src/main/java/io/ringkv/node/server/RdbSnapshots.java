package io.ringkv.node.server;

import io.ringkv.protocol.access.Setting;
import io.ringkv.protocol.view.View;
import io.ringkv.runtime.RawReply;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.SnapshotSender;
import io.ringkv.runtime.process.FileProblem;
import io.ringkv.runtime.process.NodeAccess;
import io.ringkv.runtime.process.ToolProcess;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.BufferedReader;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Sends RDB files to clients of {@code SYNC}. As for a backup, a process of its own reads the snapshot and encodes it. A thread
 * passes its output on as fast as the client reads.
 */
final class RdbSnapshots implements SnapshotSender {
    private static final Logger LOG = LoggerFactory.getLogger(RdbSnapshots.class);

    /** It is part of the command line, which every package has beside the server. */
    private static final String MAIN_CLASS = "io.ringkv.client.command.backup.SnapshotStream";

    /** All but one of them wait. */
    private static final int CLIENTS_MAX = 4;

    /** The nodes discard a snapshot that is idle for this long. */
    private static final Duration STALL_MAX = Duration.ofMinutes(1);

    private final NodeSettings settings;
    private final String node;
    private final ServerLoop loop;
    private final Supplier<View> view;

    /** Each process may take {@code --backup-memory-mib}. */
    private final Semaphore turn = new Semaphore(1, true);

    private final AtomicInteger clients = new AtomicInteger();

    RdbSnapshots(NodeSettings settings, String node, ServerLoop loop, Supplier<View> view) {
        this.settings = settings;
        this.node = node;
        this.loop = loop;
        this.view = view;
    }

    @Override
    public boolean tryStart(String options, RawReply client) {
        if (clients.incrementAndGet() > CLIENTS_MAX) {
            clients.decrementAndGet();
            return false;
        }
        Thread thread = new Thread(() -> run(options, client), "snapshot");
        thread.setDaemon(true);
        thread.start();
        return true;
    }

    private void run(String options, RawReply client) {
        turn.acquireUninterruptibly();
        try {
            send(options, client);
        } catch (IOException e) {
            LOG.warn("the snapshot for {} is incomplete: {}", client, FileProblem.why(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            turn.release();
            clients.decrementAndGet();
            client.close();
        }
    }

    private void send(String options, RawReply client) throws IOException, InterruptedException {
        String target = Objects.requireNonNull(loop.users().settings().find(Setting.RDB_TARGET));
        Process process = ToolProcess.builder(
                        settings.backupMemoryMib(),
                        "java.io.tmpdir=" + settings.listen().dataDir(),
                        MAIN_CLASS,
                        options,
                        target,
                        node)
                .redirectErrorStream(false)
                .start();
        try (DataOutputStream job = new DataOutputStream(process.getOutputStream());
                InputStream reply = process.getInputStream()) {
            Thread messages = new Thread(() -> log(process), "snapshot-log");
            messages.setDaemon(true);
            messages.start();
            NodeAccess.of(settings.listen(), loop.boundPort(), view.get().clusterId())
                    .writeTo(job);
            job.flush();
            long bytes = client.send(reply, STALL_MAX);
            messages.join();
            if (process.waitFor() != 0) {
                throw new IOException("its process has ended with the code " + process.exitValue());
            }
            LOG.info("sent a snapshot of {} bytes for {} to {}", bytes, target, client);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static void log(Process process) {
        try (BufferedReader lines = process.errorReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                LOG.warn("snapshot: {}", line);
            }
        } catch (IOException e) {
            LOG.debug("the messages of a snapshot's process have ended", e);
        }
    }
}
