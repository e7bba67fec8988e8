package io.ringkv.coordinator.log;

import io.ringkv.coordinator.port.LogEvents;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.coordinator.port.MetadataLog;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.process.DaemonThreads;
import io.ringkv.runtime.process.OwnerOnlyFiles;
import io.ringkv.runtime.tls.ClusterCa;
import io.ringkv.transport.tls.Identity;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The metadata log, as a member of a Ratis group inside the coordinator process. Appends run on a thread of their own,
 * because the core's thread must not wait for a disk. Committed entries return through {@link RatisStateMachine}.
 */
public final class RatisLog implements MetadataLog, AutoCloseable {
    private static final long LEADERSHIP_TRANSFER_MILLIS = 2_000;

    /**
     * This logger writes normal events to the terminal. The reference keeps the logger alive, which would otherwise
     * lose its level.
     */
    private static final Logger NOISY_LOGGER =
            Logger.getLogger("org.apache.ratis.thirdparty.io.grpc.netty.TcpMetrics");

    static {
        NOISY_LOGGER.setLevel(Level.WARNING);
    }

    private final Path dataDir;
    private final ServerLoop loop;
    private final RatisStateMachine machine;
    private final RaftServer server;
    private final RaftGroup group;
    private final RatisMembers members;
    private final ChannelResetter channels;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final ExecutorService appends =
            Executors.newSingleThreadExecutor(work -> new Thread(work, "log-append"));

    private RatisLog(
            RatisLogConfig config,
            ServerLoop loop,
            RatisStateMachine machine,
            RaftServer server,
            RaftGroup group) {
        this.dataDir = config.dataDir();
        this.loop = loop;
        this.machine = machine;
        this.server = server;
        this.group = group;
        this.members = new RatisMembers(server, group.getGroupId(), config.self());
        this.channels = new ChannelResetter(server, group.getGroupId());
    }

    /**
     * Opens the log, or creates one in a directory without one. Nothing is delivered before {@link #start}.
     *
     * @param onFailure receives a disk error, after which no entry is appended
     */
    public static RatisLog open(
            RatisLogConfig config, ServerLoop loop, Consumer<Throwable> onFailure)
            throws IOException {
        LogProblems.requireFreePort(config);
        RaftGroups.requireSameAddress(config);
        RatisStateMachine machine = new RatisStateMachine(loop, config.dataDir(), onFailure);
        UUID known = RaftGroups.known(config.directory());
        if (known != null) {
            try {
                TornEntry.truncateIfTorn(config.directory().resolve(known.toString()));
            } catch (IOException e) {
                throw LogProblems.unreadable(config.dataDir(), e);
            }
        }
        OwnerOnlyFiles.createDirectories(config.directory());
        RaftGroup group = RaftGroups.of(config);
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(config.self().memberId()))
                .setGroup(group)
                .setStateMachine(machine)
                .setProperties(RatisSettings.of(config))
                .setParameters(parameters(config))
                .setOption(
                        known != null
                                ? RaftStorage.StartupOption.RECOVER
                                : RaftStorage.StartupOption.FORMAT)
                .build();
        return new RatisLog(config, loop, machine, server, group);
    }

    /** Returns the number of members that the log in this data directory has saved, without opening it. */
    public static int savedMembers(Path dataDir) throws IOException {
        return RaftGroups.members(RatisLogConfig.directoryIn(dataDir)).size();
    }

    private static Parameters parameters(RatisLogConfig config) throws IOException {
        Parameters parameters = new Parameters();
        if (!config.secret().isEmpty()) {
            ClusterCa authority = ClusterCa.of(config.secret());
            Identity own = authority.issue(config.self().coordinator().host());
            GrpcConfigKeys.TLS.setConf(
                    parameters,
                    new GrpcTlsConfig(
                            own.key(), own.chain().get(0), authority.certificate(), true));
        }
        return parameters;
    }

    /** Delivers the snapshot and the entries after it. The leader becomes known later. */
    public void start() throws IOException {
        try {
            server.start();
            channels.start();
        } catch (UncheckedIOException e) {
            throw new IOException("the metadata log cannot start: " + e.getMessage(), e);
        } catch (CompletionException | IllegalStateException e) {
            throw LogProblems.unreadable(dataDir, e);
        }
    }

    /** Returns false on a timeout. */
    public boolean awaitLeading(long seconds) throws InterruptedException {
        return machine.awaitLeading(seconds);
    }

    @Override
    public String id() {
        return group.getGroupId().getUuid().toString();
    }

    @Override
    public LogGroup group() {
        return members.group();
    }

    @Override
    public void add(long number, LogMember member) {
        change(number, () -> members.add(member));
    }

    @Override
    public void remove(long number, String id) {
        change(number, () -> members.remove(id));
    }

    /** Changes the members. Returns the reason if the change failed; otherwise an empty string. */
    @FunctionalInterface
    private interface Change {
        String make() throws IOException;
    }

    private void change(long number, Change change) {
        Thread changing = DaemonThreads.create("log-members", () -> {
            String problem;
            try {
                problem = change.make();
            } catch (IOException | RuntimeException e) {
                problem = String.valueOf(e.getMessage());
            }
            String result = problem;
            loop.execute(actor -> ((LogEvents) actor).membersChanged(loop.now(), number, result));
        });
        changing.start();
    }

    @Override
    public void transferLeadership() {
        change(0, () -> {
            members.transferLeadership(LEADERSHIP_TRANSFER_MILLIS);
            return "";
        });
    }

    /** Transfers leadership before a planned stop, if another member can lead. Waits no longer than this. */
    public void stepDownForShutdown(long millisMax) {
        members.stepDownForShutdown(millisMax);
    }

    @Override
    public void append(byte[] entry) {
        try {
            appends.execute(() -> submit(entry));
        } catch (RejectedExecutionException closed) {
            onAppendReply(null, closed);
        }
    }

    private void submit(byte[] entry) {
        if (entry.length > RatisSettings.ENTRY_BYTES_MAX) {
            machine.notifyLogFailed(LogProblems.tooLarge(entry), null);
            return;
        }
        try {
            var unused = server.submitClientRequestAsync(request(entry))
                    .whenComplete(this::onAppendReply);
        } catch (IOException | RuntimeException e) {
            onAppendReply(null, e);
        }
    }

    private RaftClientRequest request(byte[] entry) {
        return RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(server.getId())
                .setGroupId(group.getGroupId())
                .setCallId(calls.incrementAndGet())
                .setMessage(Message.valueOf(ByteString.copyFrom(entry)))
                .setType(RaftClientRequest.writeRequestType())
                .build();
    }

    private void onAppendReply(@Nullable RaftClientReply reply, @Nullable Throwable failure) {
        if (failure != null || reply == null || !reply.isSuccess()) {
            loop.execute(actor -> ((LogEvents) actor).appendFailed(loop.now()));
        }
    }

    /** Closes the log. The loop must still be running. */
    @Override
    public void close() throws IOException {
        channels.close();
        machine.closing();
        appends.shutdown();
        try {
            if (!appends.awaitTermination(1, TimeUnit.SECONDS)) {
                appends.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        server.close();
    }
}
