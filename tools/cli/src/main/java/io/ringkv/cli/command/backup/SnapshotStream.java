package io.ringkv.cli.command.backup;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.cli.command.output.TerminalEscaper;
import io.ringkv.cli.command.transfer.bulk.BackupSnapshot;
import io.ringkv.cli.command.transfer.rdb.RdbExport;
import io.ringkv.cli.command.transfer.rdb.Spool;
import io.ringkv.client.KvException;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.cluster.DataKind;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.request.SyncOption;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.codec.ReplyDecoder;
import io.ringkv.redis.rdb.RdbTarget;
import io.ringkv.runtime.auth.PasswordHash;
import io.ringkv.runtime.process.NodeAccess;
import io.ringkv.runtime.tls.ServerTls;

import java.io.DataInputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The process that a node starts for {@code SYNC}. It writes the reply, an RDB file of a consistent snapshot, to its standard
 * output, which the node passes on to the client. Its arguments are the {@link SyncOption}s, the target and the node's id.
 * Its standard input has the {@link NodeAccess}, and the reply to the request that took the snapshot.
 */
public final class SnapshotStream {
    private static final int END_MARK_CHARS = 40;

    private final String options;
    private final RdbTarget target;
    private final String node;
    private final OutputStream out;
    private boolean hasReplied;

    private SnapshotStream(String options, RdbTarget target, String node, OutputStream out) {
        this.options = options;
        this.target = target;
        this.node = node;
        this.out = out;
    }

    public static void main(String[] args) throws IOException {
        OutputStream out = new FileOutputStream(FileDescriptor.out);
        // A line of a library's log would damage the file.
        System.setOut(System.err);
        DataInputStream job = new DataInputStream(System.in);
        NodeAccess access = NodeAccess.readFrom(job);
        Reply begun = readReply(job);
        NodeConnections.exitWithNode();
        SnapshotStream stream = new SnapshotStream(
                args[0], Objects.requireNonNull(RdbTarget.parseAny(args[1])), args[2], out);
        try {
            stream.send(access, begun);
        } catch (CommandException | KvException | IOException | UncheckedIOException e) {
            stream.fail(String.valueOf(e.getMessage()));
            System.exit(ExitCode.REJECTED);
        } catch (RuntimeException e) {
            e.printStackTrace(System.err);
            System.exit(1);
        }
        System.exit(ExitCode.OK);
    }

    private static Reply readReply(DataInputStream in) throws IOException {
        ByteBuf encoded = Unpooled.wrappedBuffer(in.readNBytes(in.readInt()));
        try {
            return (Reply) Objects.requireNonNull(
                    new ReplyDecoder(Limits.DEFAULT.betweenServers()).next(encoded));
        } catch (ProtocolException e) {
            throw new IOException("the node has sent a malformed reply", e);
        }
    }

    private void send(NodeAccess access, Reply begun) throws IOException {
        try (ServerTls tls = ServerTls.forDialing(access.requiresTls(), access.secret());
                BackupSnapshot snapshot =
                        new BackupSnapshot(new NodeConnections(access, tls), begun, this::isRead);
                Spool file = new Spool()) {
            if (SyncOption.BARE.isIn(options)) {
                write(snapshot, out);
            } else if (SyncOption.END_MARK.isIn(options)) {
                String mark = PasswordHash.randomHex(END_MARK_CHARS / 2);
                reply("$EOF:" + mark + "\r\n");
                write(snapshot, out);
                reply(mark);
            } else {
                write(snapshot, file);
                reply("$" + file.size() + "\r\n");
                file.writeTo(out);
            }
        }
    }

    private boolean isRead(String primary) {
        return !SyncOption.ONLY_FUNCTIONS.isIn(options)
                && (!SyncOption.ONLY_OWN_SLOTS.isIn(options) || primary.equals(node));
    }

    private void write(BackupSnapshot snapshot, OutputStream to) {
        RdbExport file =
                new RdbExport(to, target, message -> RdbExport.fail(message + RdbTarget.ADVICE));
        Catalog metadata = Catalog.ofBackup(snapshot.beginReply());
        DataKind.forEach(kind -> switch (kind) {
            case LIBRARIES ->
                () -> metadata.libraries().all().forEach(library -> file.library(library.source()));
            case INDEXES ->
                hasIndexes() ? () -> file.indexes(metadata.indexes().all()) : DataKind.SKIP;
            case KEYS -> () -> writeKeys(snapshot, file);
            // An RDB file cannot hold them.
            case SETTINGS, USERS -> DataKind.SKIP;
        });
        file.finish();
    }

    /** A live copy gets its indexes as commands, if it can have any. */
    private boolean hasIndexes() {
        return !SyncOption.ONLY_FUNCTIONS.isIn(options)
                && !(SyncOption.REPLICA.isIn(options) && target.hasSearch());
    }

    private void writeKeys(BackupSnapshot snapshot, RdbExport file) {
        // The shards take turns, so each may be in the middle of a collection.
        Map<Map.Entry<Integer, ByteBuffer>, RdbExport> open = new HashMap<>();
        for (BackupSnapshot.Page page = snapshot.next(); page != null; page = snapshot.next()) {
            file.select(page.database());
            file.write(page.strings());
            for (BackupSnapshot.Part each : page.parts()) {
                CollectionPart part = each.content();
                Map.Entry<Integer, ByteBuffer> key =
                        Map.entry(page.database(), ByteBuffer.wrap(part.key()));
                RdbExport ofKey = !part.isFirst()
                        ? Objects.requireNonNull(open.remove(key))
                        : part.more() ? file.fork() : file;
                ofKey.select(page.database());
                ofKey.write(part);
                if (part.more()) {
                    open.put(key, ofKey);
                }
            }
            if (!open.isEmpty() && SyncOption.END_MARK.isIn(options)) {
                file.keepAlive();
            }
        }
    }

    private void reply(String text) throws IOException {
        hasReplied = true;
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Once the file has begun, the client can only see that it is incomplete. */
    private void fail(String problem) throws IOException {
        log(problem);
        if (!hasReplied) {
            reply("-ERR " + TerminalEscaper.escape(problem).replaceAll("\\R", " ") + "\r\n");
        }
    }

    private static void log(String line) {
        System.err.println(TerminalEscaper.escape(line));
    }
}
