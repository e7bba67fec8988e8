package io.ringkv.cli.command.transfer.redis.live;

import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.cli.command.transfer.rdb.SnapshotLoader;
import io.ringkv.cli.command.transfer.redis.source.RedisAddress;
import io.ringkv.cli.command.transfer.redis.source.RedisServer;
import io.ringkv.cli.command.transfer.redis.source.ReplicationSocket;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Follows one Redis as its replica: loads a snapshot, and then applies every write. */
public final class Replica implements AutoCloseable {
    private static final Pattern FULL_SYNC = Pattern.compile("\\+FULLRESYNC (\\w+) ([0-9]{1,18})");
    private static final Pattern OFFSET = Pattern.compile("(?m)^master_repl_offset:([0-9]{1,18})");
    private static final String CONTINUE = "+CONTINUE";
    private static final String ENDS_WITH_MARK = "$EOF:";
    private static final int RECONNECTS_MAX = 30;

    /** While Redis writes faster than this replica applies, the position is still updated this often. */
    private static final int PROGRESS_BYTES = 8 << 20;

    /** Without this, Valkey sends its snapshot in an older format, and fails if that cannot hold some key. */
    private static final String VALKEY_VERSION = "9.1.0";

    private static final String BUFFER_ADVICE =
            "; if its log names the output buffer, raise client-output-buffer-limit replica and repl-backlog-size";

    private final RedisAddress address;
    private final RedisServer server;
    private final Supplier<ReplicationSocket> connector;
    private final SnapshotLoader snapshot;
    private final LoggedCommands log;
    private final CommandApplier applier;
    private final Consumer<String> messages;

    private volatile @Nullable ReplicationSocket socket;
    private volatile boolean isClosed;
    private volatile String history = "";

    /** The position in Redis' stream up to which everything is applied; -1 until the snapshot is loaded. */
    private volatile long applied = -1;

    /** @param server a connection to the same Redis */
    public Replica(
            RedisServer server,
            Supplier<ReplicationSocket> connector,
            SnapshotLoader snapshot,
            LoggedCommands log,
            CommandApplier applier,
            Consumer<String> messages) {
        this.address = server.address();
        this.server = server;
        this.connector = connector;
        this.snapshot = snapshot;
        this.log = log;
        this.applier = applier;
        this.messages = messages;
    }

    /** Returns how far the server's stream has got. */
    static long offsetOf(RedisServer server) {

        Matcher offset = OFFSET.matcher(server.require(
                        RespValue.Type.BULK, "INFO", server.callReconnecting("INFO", "replication"))
                .text());
        if (!offset.find()) {
            throw server.unexpected("INFO");
        }
        return Long.parseLong(offset.group(1));
    }

    boolean hasBegun() {
        return !history.isEmpty();
    }

    long applied() {
        return applied;
    }

    /** Blocks until this is closed from another thread. */
    void run() {
        try {
            loadSnapshot();
        } catch (IOException e) {
            throw lost(e.getMessage());
        }
        for (int failures = 0; !isClosed; ) {
            try {
                if (socket == null) {
                    resume();
                }
                failures = 0;
                follow();
            } catch (IOException e) {
                disconnect();
                if (++failures > RECONNECTS_MAX) {
                    throw lost(e.getMessage());
                }
                if (failures == 1 && !isClosed) {
                    messages.accept(address + ": " + e.getMessage() + "; reconnecting");
                }
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(failures == 1 ? 0 : 1));
            }
        }
    }

    private void loadSnapshot() throws IOException {
        ReplicationSocket opened = connect();
        Matcher start = FULL_SYNC.matcher(call(opened, KeyCalls.words("PSYNC", "?", -1)));
        if (!start.matches()) {
            throw server.unexpected("PSYNC");
        }
        history = start.group(1);
        socket = opened;
        if (Long.parseLong(start.group(2)) == 0) {
            advanceOffset();
        }
        String header = opened.line();
        snapshot.load(opened);
        log.select(snapshot.streamDatabase());
        opened.skipNBytes(
                header.startsWith(ENDS_WITH_MARK) ? header.length() - ENDS_WITH_MARK.length() : 0);
        applied = Long.parseLong(start.group(2));
        acknowledge();
    }

    /**
     * A stream that has just begun is at the offset that this replica acknowledges. A WAIT that blocks adds a request for
     * acknowledgements to it. If Redis refuses WAIT, its next PING does the same within ten seconds.
     */
    private void advanceOffset() {

        server.callReconnecting("WAIT", Short.MAX_VALUE, 1);
    }

    private void resume() throws IOException {
        ReplicationSocket opened;
        try {
            opened = connect();
        } catch (CommandException e) {
            if (e.exitCode() == ExitCode.CANNOT_CONNECT) {
                throw new IOException(e.getMessage(), e);
            }
            throw e;
        }
        String reply = call(opened, KeyCalls.words("PSYNC", history, applied + 1));
        socket = opened;
        if (!reply.startsWith(CONTINUE)) {
            throw lost("it no longer has the writes that were missed");
        }
        // After a failover, the same stream continues under a new name.
        history = reply.length() > CONTINUE.length()
                ? reply.substring(CONTINUE.length() + 1)
                : history;
    }

    private ReplicationSocket connect() throws IOException {
        ReplicationSocket opened = connector.get();
        if (!address.password().isEmpty()) {
            call(opened, address.authCommand());
        }
        call(opened, KeyCalls.words("REPLCONF", "capa", "eof", "capa", "psync2"));
        try {
            opened.send(KeyCalls.words("REPLCONF", "version", VALKEY_VERSION));
            // Redis replies with an error.
            opened.line();
        } catch (IOException e) {
            opened.close();
            throw e;
        }
        return opened;
    }

    /** Closes the socket on a failure. */
    private String call(ReplicationSocket opened, List<byte[]> command) throws IOException {
        try {
            opened.send(command);
            String reply = opened.line();
            if (reply.startsWith("-")) {
                throw server.refused(reply.substring(1));
            }
            return reply;
        } catch (IOException | CommandException e) {
            opened.close();
            throw e;
        }
    }

    private void follow() throws IOException {
        ReplicationSocket open = socket;
        if (open == null) {
            return;
        }
        long start = applied - open.position();
        long read = applied;
        try {
            while (!isClosed) {
                applier.add(log, open.command());
                read = start + open.position();
                if (open.available() == 0
                        || applier.isFlushed()
                        || read - applied >= PROGRESS_BYTES) {
                    applier.flush();
                    applied = read;
                }
            }
        } catch (IOException e) {
            applier.flush();
            applied = read;
            throw e;
        }
    }

    /**
     * Redis drops a replica that is silent for a minute. The offset is always 0: FAILOVER would promote a replica that has
     * caught up, and WAIT would count it as a copy of the data. Thread-safe.
     */
    void acknowledge() {
        ReplicationSocket open = socket;
        if (open != null) {
            open.send(KeyCalls.words("REPLCONF", "ACK", 0));
        }
    }

    private CommandException lost(@Nullable String reason) {
        return new CommandException(
                ExitCode.CANNOT_CONNECT,
                "cannot follow " + address + ": " + reason + BUFFER_ADVICE);
    }

    private void disconnect() {
        ReplicationSocket open = socket;
        socket = null;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        disconnect();
    }
}
