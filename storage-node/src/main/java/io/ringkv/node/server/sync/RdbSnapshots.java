package io.ringkv.node.server.sync;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.model.request.SyncHandshake;
import io.ringkv.model.request.SyncOption;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.redis.rdb.RdbTarget;
import io.ringkv.runtime.RawReply;
import io.ringkv.runtime.process.DaemonThreads;
import io.ringkv.runtime.process.NodeAccess;
import io.ringkv.runtime.process.ToolProcess;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.BufferedReader;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Sends RDB files, one at a time. As for a backup, a process of its own reads the snapshot and encodes it. The caller's thread
 * passes its output on as fast as the client reads.
 */
final class RdbSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger(RdbSnapshots.class);

    /** It is part of the command line, which every package has beside the server. */
    private static final String MAIN_CLASS = "io.ringkv.cli.command.backup.SnapshotStream";

    /** The exit code of a process whose last message says why it has failed. */
    private static final int EXPLAINED = 4;

    private static final Duration NEWLINE_INTERVAL = Duration.ofSeconds(1);

    /** Takes the snapshot, and returns the reply of {@code BACKUP BEGIN}. */
    @FunctionalInterface
    interface Begin {
        Reply run() throws IOException, InterruptedException;
    }

    /** Takes the output of a snapshot's process, and returns its length. */
    @FunctionalInterface
    private interface Receiver {
        long takeAll(InputStream output) throws IOException, InterruptedException;
    }

    private final SyncClients.Node node;

    /** Each process may take {@code --backup-memory-mib}. */
    private final Semaphore turn = new Semaphore(1, true);

    RdbSnapshots(SyncClients.Node node) {
        this.node = node;
    }

    /** @throws IOException also if the snapshot has failed. If the file has not begun by then, the client gets an error */
    void send(SyncHandshake handshake, RdbTarget target, Begin begin, RawReply client)
            throws IOException, InterruptedException {
        Newlines newlines = new Newlines(client::send, NEWLINE_INTERVAL);
        try {
            while (!turn.tryAcquire(1, TimeUnit.SECONDS)) {
                if (!client.isOpen()) {
                    throw new IOException("the client has disconnected");
                }
            }
            sendInTurn(handshake, target, begin, client, newlines);
        } finally {
            newlines.stop();
        }
    }

    private void sendInTurn(
            SyncHandshake handshake,
            RdbTarget target,
            Begin begin,
            RawReply client,
            Newlines newlines)
            throws IOException, InterruptedException {
        try {
            Reply snapshot;
            try {
                snapshot = begin.run();
            } catch (IOException e) {
                newlines.stop();
                refuse(client, String.valueOf(e.getMessage()));
                throw e;
            }
            long bytes = encode(handshake, target, snapshot, output -> {
                byte[] first = output.readNBytes(1);
                newlines.stop();
                client.send(first, first.length);
                return first.length + client.send(output);
            });
            LOG.info("sent a snapshot of {} bytes for {} to {}", bytes, target, client);
        } finally {
            turn.release();
        }
    }

    void write(RdbTarget target, Begin begin, OutputStream out)
            throws IOException, InterruptedException {
        turn.acquire();
        try {
            encode(
                    SyncHandshake.NONE.with(SyncOption.BARE),
                    target,
                    begin.run(),
                    file -> file.transferTo(out));
        } finally {
            turn.release();
        }
    }

    static void refuse(RawReply client, String problem) throws IOException, InterruptedException {
        client.send("-ERR " + problem.replaceAll("\\R", " ") + "\r\n");
    }

    private long encode(
            SyncHandshake handshake, RdbTarget target, Reply snapshot, Receiver receiver)
            throws IOException, InterruptedException {
        Process process = ToolProcess.builder(
                        node.backupMemoryMib(),
                        "java.io.tmpdir=" + node.listen().dataDir(),
                        MAIN_CLASS,
                        SyncOption.text(handshake.options()),
                        target.toString(),
                        node.id())
                .redirectErrorStream(false)
                .start();
        try (DataOutputStream job = new DataOutputStream(process.getOutputStream());
                InputStream reply = process.getInputStream()) {
            AtomicReference<String> lastMessage = new AtomicReference<>("");
            Thread messages = DaemonThreads.create("snapshot-log", () -> log(process, lastMessage));
            messages.start();
            NodeAccess.of(
                            node.listen(),
                            node.loop().boundPort(),
                            node.view().get().clusterId())
                    .writeTo(job);
            ByteBuf encoded = Unpooled.buffer();
            ReplyEncoder.encode(snapshot, encoded);
            job.writeInt(encoded.readableBytes());
            encoded.readBytes(job, encoded.readableBytes());
            job.flush();
            long bytes = receiver.takeAll(reply);
            messages.join();
            if (process.waitFor() != 0) {
                throw new IOException(
                        process.exitValue() == EXPLAINED
                                ? String.valueOf(lastMessage.get())
                                : "the snapshot's process has ended with the code "
                                        + process.exitValue());
            }
            return bytes;
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    private static void log(Process process, AtomicReference<String> last) {
        try (BufferedReader lines = process.errorReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                LOG.warn("snapshot: {}", line);
                last.set(line);
            }
        } catch (IOException e) {
            LOG.debug("the messages of a snapshot's process have ended", e);
        }
    }
}
