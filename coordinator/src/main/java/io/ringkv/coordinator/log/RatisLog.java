package io.ringkv.coordinator.log;

import io.ringkv.coordinator.port.LogEvents;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.coordinator.port.MetadataLog;
import io.ringkv.transport.ActorLoop;
import io.ringkv.transport.tls.ClusterAuthority;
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
 * because the core's thread must not wait for a disk. Committed entries return through {@link DeliveringMachine}.
 */
public final class RatisLog implements MetadataLog, AutoCloseable {
    private static final long LEAD_MILLIS_MAX = 2_000;

    /**
     * This logger writes normal events to the terminal. The reference keeps the logger alive, which would otherwise
     * lose its level.
     */
    private static final Logger CHATTY =
            Logger.getLogger("org.apache.ratis.thirdparty.io.grpc.netty.TcpMetrics");

    static {
        CHATTY.setLevel(Level.WARNING);
    }

    private final Path home;
    private final ActorLoop loop;
    private final DeliveringMachine machine;
    private final RaftServer server;
    private final RaftGroup group;
    private final RatisMembers members;
    private final FreshChannels channels;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final ExecutorService appends =
            Executors.newSingleThreadExecutor(work -> new Thread(work, "log-append"));

    private RatisLog(
            LogPlace place,
            ActorLoop loop,
            DeliveringMachine machine,
            RaftServer server,
            RaftGroup group) {
        this.home = place.home();
        this.loop = loop;
        this.machine = machine;
        this.server = server;
        this.group = group;
        this.members = new RatisMembers(server, group.getGroupId(), place.self());
        this.channels = new FreshChannels(server, group.getGroupId());
    }

    /**
     * Opens the log, or creates one in a directory without one. Nothing is delivered before {@link #start}.
     *
     * @param onFailure receives a disk error, after which no entry is appended
     */
    public static RatisLog open(LogPlace place, ActorLoop loop, Consumer<Throwable> onFailure)
            throws IOException {
        LogProblems.requireFreePort(place);
        Groups.requireSamePlace(place);
        DeliveringMachine machine = new DeliveringMachine(loop, place.home(), onFailure);
        UUID known = Groups.known(place.directory());
        if (known != null) {
            UnfinishedEntry.cutOff(place.directory().resolve(known.toString()));
        }
        RaftGroup group = Groups.of(place);
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(place.self().memberId()))
                .setGroup(group)
                .setStateMachine(machine)
                .setProperties(RatisSettings.of(place))
                .setParameters(parameters(place))
                .setOption(
                        known != null
                                ? RaftStorage.StartupOption.RECOVER
                                : RaftStorage.StartupOption.FORMAT)
                .build();
        return new RatisLog(place, loop, machine, server, group);
    }

    /** Returns the number of members that the log in this data directory has saved, without opening it. */
    public static int savedMembers(Path home) throws IOException {
        return Groups.members(LogPlace.directoryIn(home)).size();
    }

    private static Parameters parameters(LogPlace place) throws IOException {
        Parameters parameters = new Parameters();
        if (!place.secret().isEmpty()) {
            ClusterAuthority authority = ClusterAuthority.of(place.secret());
            Identity own = authority.issue(place.self().coordinator().host());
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
            throw LogProblems.unreadable(home, e);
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
        Thread changing = new Thread(
                () -> {
                    String problem;
                    try {
                        problem = change.make();
                    } catch (IOException | RuntimeException e) {
                        problem = String.valueOf(e.getMessage());
                    }
                    String told = problem;
                    loop.execute(
                            actor -> ((LogEvents) actor).membersChanged(loop.now(), number, told));
                },
                "log-members");
        changing.setDaemon(true);
        changing.start();
    }

    @Override
    public void handLeadOver() {
        change(0, () -> {
            members.handLeadOver(LEAD_MILLIS_MAX);
            return "";
        });
    }

    /** Transfers leadership before a planned stop, if another member can lead. Waits no longer than this. */
    public void leaveLead(long millisMax) {
        members.leaveLead(millisMax);
    }

    @Override
    public void append(byte[] entry) {
        try {
            appends.execute(() -> submit(entry));
        } catch (RejectedExecutionException closed) {
            answered(null, closed);
        }
    }

    private void submit(byte[] entry) {
        if (entry.length > RatisSettings.ENTRY_BYTES_MAX) {
            machine.notifyLogFailed(LogProblems.tooLarge(entry), null);
            return;
        }
        try {
            var unused =
                    server.submitClientRequestAsync(request(entry)).whenComplete(this::answered);
        } catch (IOException | RuntimeException e) {
            answered(null, e);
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

    private void answered(@Nullable RaftClientReply reply, @Nullable Throwable failure) {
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
