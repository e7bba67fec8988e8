package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.cluster.LargeValues;
import io.ringkv.cli.command.transfer.bulk.BackupSnapshot;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.MemberClient;
import io.ringkv.runtime.process.DaemonThreads;
import io.ringkv.runtime.process.NodeAccess;
import io.ringkv.runtime.tls.ServerTls;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** The connections of a process that a node has started. It connects as a server, and so needs no user. */
final class NodeConnections implements BackupSnapshot.Nodes {
    private static final Duration TIMEOUT =
            LargeValues.timeout(Duration.ofSeconds(10), Limits.VALUE_BYTES_CEILING);

    private final NodeAccess access;
    private final MemberClient client;

    NodeConnections(NodeAccess access, ServerTls tls) {
        this.access = access;
        client = new MemberClient(
                access.secret(), tls, Limits.DEFAULT.withValueBytesMax(Limits.BLOCK_BYTES_CEILING));
    }

    /** Makes this process exit when the node closes its standard input, or dies. */
    static void exitWithNode() {
        DaemonThreads.create("watchdog", NodeConnections::exitAtEndOfInput).start();
    }

    private static void exitAtEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            System.exit(ExitCode.INTERRUPTED);
        }
    }

    @Override
    public CompletableFuture<Reply> send(Request request, @Nullable Address node) {
        Address to = Objects.requireNonNullElse(node, access.node());
        // The first TLS handshake of this process takes seconds on a busy machine.
        MemberClient.Target target =
                new MemberClient.Target(access.cluster(), to.host(), to.port(), TIMEOUT, TIMEOUT);
        return client.send(target, request)
                .thenApply(reply -> node == null && reply.isError()
                        ? reply.withText(
                                "the node at " + to + " did not start the backup: " + reply.text())
                        : reply);
    }

    @Override
    public void close() {
        client.close();
    }
}
