package io.ringkv.redis.session;

import io.ringkv.model.access.Denial;
import io.ringkv.model.access.Login;
import io.ringkv.model.actor.BusyScript;
import io.ringkv.model.actor.ClientInfo;
import io.ringkv.model.actor.WallClock;
import io.ringkv.model.request.SyncHandshake;
import io.ringkv.model.request.SyncOption;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.clients.Tracking;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.state.AclLog;
import io.ringkv.redis.state.CommandMonitor;
import io.ringkv.redis.state.ServerState;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** The settings of one client connection, such as its name, its protocol version and its selected database. */
public final class ClientState {
    /** The heap of an idle connection, with its socket, as {@code idle-connections.py} measures it. */
    public static final int IDLE_BYTES = 5 << 10;

    /** The modes of {@code CLIENT REPLY}. */
    public enum ReplyMode {
        ON,
        OFF,
        SKIP
    }

    /** The counts of what a connection has subscribed to. The node has the names. */
    public record Subscriptions(
            long channels, long patterns, long shardChannels, boolean monitors) {
        static final Subscriptions NONE = new Subscriptions(0, 0, 0, false);

        public static Subscriptions of(Reply reply) {
            return new Subscriptions(
                    reply.longField("sub", 0),
                    reply.longField("psub", 0),
                    reply.longField("ssub", 0),
                    reply.longField("monitor", 0) > 0);
        }

        public Reply addTo(Reply reply) {
            return reply.with("sub", channels)
                    .with("psub", patterns)
                    .with("ssub", shardChannels)
                    .with("monitor", monitors ? 1 : 0);
        }

        public long count() {
            return channels + patterns + shardChannels;
        }
    }

    private final long id;
    private final String address;
    private final String localAddress;
    private final boolean clusterMode;
    private final CommandMonitor monitor;
    private final boolean isInServer;
    private final WallClock clock;
    private final long connectedMs;
    private BooleanSupplier isServerBusy = () -> false;
    private IntFunction<@Nullable BusyScript> busyScripts = any -> null;
    private ServerState server = new ServerState(0);
    private LongSupplier inputBytes = () -> 0;
    private LongSupplier outputBytes = () -> 0;
    private @Nullable IntSupplier runCommandsMax;
    private @Nullable Transaction transaction;
    private @Nullable PendingReplies pending;
    private @Nullable CommandObserver observer;
    private long bytesReceived;
    private long bytesSent;
    private long commands;
    private String name = "";
    private String library = "";
    private String libraryVersion = "";
    private boolean resp3;
    private boolean readOnly;
    private int database;
    private boolean batchesKeylessCommands;
    private int replicasOfWrites = -1;
    private boolean usesText;
    private boolean usesSentinel;
    private boolean hidesCluster;
    private boolean hasReplicaRole;
    private String lastCommand = "NULL";
    private ReplyMode replyMode = ReplyMode.ON;
    private boolean silent;
    private boolean blocked;
    private boolean noEvict;
    private boolean noTouch;
    private SyncHandshake handshake = SyncHandshake.NONE;
    private Subscriptions subscriptions = Subscriptions.NONE;
    private @Nullable Tracking tracking;

    /** Creates the state of a connection that has no socket. */
    public ClientState(long id, String address, boolean clusterMode) {
        this(id, address, "", clusterMode, new CommandMonitor(() -> 0), false, () -> 0);
    }

    /**
     * @param id unique in the cluster
     * @param clusterMode whether the client treats this node as one of a Redis Cluster, and follows {@code MOVED}
     */
    public ClientState(
            long id,
            String address,
            String localAddress,
            boolean clusterMode,
            CommandMonitor monitor,
            boolean isInServer,
            WallClock clock) {
        this.isInServer = isInServer;
        this.id = id;
        this.address = address;
        this.localAddress = localAddress;
        this.clusterMode = clusterMode;
        this.monitor = monitor;
        this.clock = clock;
        this.connectedMs = clock.millis();
    }

    public long id() {
        return id;
    }

    /** @param isBusy whether the server has so many requests in flight that a command must not add hundreds at once */
    public void join(ServerState shared, BooleanSupplier isBusy) {
        server = shared;
        isServerBusy = isBusy;
    }

    public ServerState server() {
        return server;
    }

    CommandMonitor monitor() {
        return monitor;
    }

    /** Returns the script because of which the commands of this client are refused; null if there is none. */
    public @Nullable BusyScript busyScript() {
        return busyScripts.apply(database);
    }

    /** @param byDatabase returns the script that has run in a database for too long, or null */
    public void useBusyScripts(IntFunction<@Nullable BusyScript> byDatabase) {
        busyScripts = byDatabase;
    }

    public String address() {
        return address;
    }

    String localAddress() {
        return localAddress;
    }

    /** Sets the sources of the bytes that are received but not parsed, and of those that are not sent yet. */
    public void useBuffers(LongSupplier input, LongSupplier output) {
        inputBytes = input;
        outputBytes = output;
    }

    /** Lets the connection pass its commands or verbs on in runs, of as many as the connection has room for. */
    public void useRuns(IntSupplier commandsMax) {
        runCommandsMax = commandsMax;
    }

    boolean sendsRuns() {
        return runCommandsMax != null;
    }

    int runCommandsMax() {
        return Objects.requireNonNull(runCommandsMax).getAsInt();
    }

    void useSession(Transaction itsTransaction, PendingReplies itsPending) {
        transaction = itsTransaction;
        pending = itsPending;
    }

    public void observeWith(CommandObserver commandObserver) {
        observer = commandObserver;
    }

    void ended(Args command, List<Args> queued, boolean failed) {
        if (observer != null) {
            observer.ended(this, command, queued, failed);
        }
    }

    void ended(RunAction run) {
        if (observer != null) {
            observer.ended(this, run);
        }
    }

    /** Reports the command that the client was waiting for when it left. */
    public void left() {
        if (pending != null) {
            pending.abandonOldest();
        }
    }

    public void countTraffic(long received, long sent) {
        bytesReceived += received;
        bytesSent += sent;
    }

    /** Adds a request that the user's rules deny to {@code ACL LOG}. */
    public void logDenial(Denial denial, Login login, boolean inTransaction) {
        logDenial(denial, login, inTransaction ? AclLog.Context.MULTI : AclLog.Context.TOPLEVEL);
    }

    void logDenial(Denial denial, Login login, AclLog.Context context) {
        server.aclLog()
                .denied(
                        denial,
                        context,
                        login.user().name(),
                        info(0, login, 0).line(),
                        clock.millis());
    }

    public void logFailedLogin(String user, Login login) {
        server.aclLog().loginFailed(user, info(0, login, 0).line(), clock.millis());
    }

    boolean isServerBusy() {
        return isServerBusy.getAsBoolean();
    }

    /** Whether the requests go to a node in this process. */
    public boolean isInServer() {
        return isInServer;
    }

    /** Whether {@code cross-slot} is {@code strict}, and this client has not opted out. */
    public boolean isStrict() {
        return server.isStrict() && !clusterMode && !readOnly;
    }

    /** Returns what {@code REPLCONF} has declared. */
    public SyncHandshake handshake() {
        return handshake;
    }

    public void handshake(SyncHandshake declared) {
        handshake = declared;
    }

    public boolean clusterMode() {
        return clusterMode;
    }

    public String name() {
        return name;
    }

    public void name(String newName) {
        name = newName;
    }

    public void library(String newLibrary) {
        library = newLibrary;
    }

    public void libraryVersion(String version) {
        libraryVersion = version;
    }

    public boolean resp3() {
        return resp3;
    }

    public void resp3(boolean enabled) {
        resp3 = enabled;
    }

    /** Whether the client has sent {@code READONLY}, and so accepts stale reads from replicas. */
    public boolean readOnly() {
        return readOnly;
    }

    public void readOnly(boolean enabled) {
        readOnly = enabled;
    }

    public int database() {
        return database;
    }

    public void database(int selected) {
        database = selected;
    }

    public void reset() {
        database = 0;
        name = "";
        resp3 = false;
        readOnly = false;
        noEvict = false;
        noTouch = false;
        tracking = null;
        subscriptions = Subscriptions.NONE;
        replyMode(ReplyMode.ON);
    }

    /** Marks the connection as one of the text protocol, in which each request has exactly one reply. */
    public void useText() {
        usesText = true;
    }

    /** Marks the connection as one to the Sentinel port, which has commands of its own. */
    public void useSentinel() {
        usesSentinel = true;
    }

    public boolean usesSentinel() {
        return usesSentinel;
    }

    /** Makes the connection refuse {@code CLUSTER}, as a single Redis does. */
    public void hideCluster() {
        hidesCluster = true;
    }

    boolean hidesCluster() {
        return hidesCluster;
    }

    /** Makes the server report itself as a replica to this client. It serves the client all the same. */
    public void useReplicaRole() {
        hasReplicaRole = true;
    }

    public boolean hasReplicaRole() {
        return hasReplicaRole;
    }

    public boolean usesText() {
        return usesText;
    }

    /** Sets the mode, which also applies to the reply to the current command. */
    public void replyMode(ReplyMode mode) {
        replyMode = mode == ReplyMode.SKIP && replyMode == ReplyMode.OFF ? ReplyMode.OFF : mode;
        silent = mode != ReplyMode.ON;
    }

    /** Whether the current command gets no reply. */
    boolean isSilent() {
        return silent;
    }

    void beginCommand() {
        silent = replyMode != ReplyMode.ON;
        replyMode = replyMode == ReplyMode.SKIP ? ReplyMode.ON : replyMode;
    }

    void received(Args args) {
        // Redis treats the confirmation of a subscription as a message, and not as a reply.
        silent &= !(args.command().has(Flag.PUBSUB) && args.command().has(Flag.STATEFUL));
        lastCommand = args.name();
        commands++;
    }

    /** Shows a command to the monitors, once its user's permissions allow it. */
    void allowed(Args args) {
        monitor.report(args, database, address);
    }

    public void allowed(Request request) {
        monitor.report(request, database, address);
    }

    /** Records a request of the text protocol that does not pass through a session. */
    public void received(Request request) {
        lastCommand = request.verb().name();
        commands++;
    }

    void endCommand(boolean inTransaction) {
        // As in Redis, CLIENT CACHING outlasts the other CLIENT commands.
        if (tracking != null && !inTransaction && !lastCommand.startsWith("client|")) {
            tracking.endCommand();
        }
    }

    /** Whether a blocking command has no reply yet. */
    public boolean isBlocked() {
        return blocked;
    }

    void blocked(boolean waits) {
        blocked = waits;
    }

    /** Whether the connection stays open when clients leave too many replies unread. */
    public boolean noEvict() {
        return noEvict;
    }

    public void noEvict(boolean enabled) {
        noEvict = enabled;
    }

    /** Whether the connection's commands leave the access times of their keys unchanged. */
    boolean noTouch() {
        return noTouch;
    }

    public void noTouch(boolean enabled) {
        noTouch = enabled;
    }

    public Subscriptions subscriptions() {
        return subscriptions;
    }

    public void subscriptions(Subscriptions counts) {
        subscriptions = counts;
    }

    /** Whether only the commands of subscribers are allowed, because RESP2 cannot tell other replies from messages. */
    boolean isInSubscribedMode() {
        return subscriptions.count() > 0 && !resp3 && !usesText;
    }

    /** Returns null while tracking is off. */
    public @Nullable Tracking tracking() {
        return tracking;
    }

    public void tracking(@Nullable Tracking options) {
        tracking = options;
    }

    /** Remembers the acknowledgements of a write, for {@code WAIT}. The field reads like {@code 2/3}, and counts the primary. */
    public void recordAcks(Reply reply) {
        String acks = reply.field("acks");
        if (acks != null) {
            int replicas = Math.max(0, acks.charAt(0) - '1');
            replicasOfWrites =
                    replicasOfWrites < 0 ? replicas : Math.min(replicasOfWrites, replicas);
        }
    }

    /** Returns how many replicas besides its primary had each of the client's writes; -1 before the first. */
    public int replicasOfWrites() {
        return replicasOfWrites;
    }

    public ClientInfo info(long connection, Login login, long idleSeconds) {
        long ageSeconds = Math.max(0, clock.millis() - connectedMs) / 1000;
        String line = "id=" + id + " addr=" + address + " laddr=" + localAddress + " fd=-1 name="
                + name
                + " age=" + ageSeconds + " idle="
                + idleSeconds + " flags=" + flags()
                + " db=" + database + " sub=" + subscriptions.channels + " psub="
                + subscriptions.patterns
                + " ssub=" + subscriptions.shardChannels + memoryFields() + " cmd="
                + (lastCommand.equals("NULL") ? lastCommand : lastCommand.toLowerCase(Locale.ROOT))
                + " user=" + login.user().name() + " redir="
                + (tracking == null ? -1 : tracking.redirect())
                + " resp=" + (resp3 ? 3 : 2) + " lib-name=" + library + " lib-ver=" + libraryVersion
                + " tot-net-in=" + bytesReceived + " tot-net-out=" + bytesSent + " tot-cmds="
                + commands + "\n";
        return new ClientInfo(
                connection,
                id,
                address,
                localAddress,
                login.isAuthenticated() ? login.user() : null,
                subscriptions.count() > 0,
                handshake.has(SyncOption.PSYNC),
                ageSeconds,
                line);
    }

    /** Parsers expect all of Redis' fields. Those of structures that do not exist here are 0. */
    private String memoryFields() {
        long input = inputBytes.getAsLong();
        long output = outputBytes.getAsLong();
        long queued = transaction == null ? 0 : transaction.heldBytes();
        return " multi="
                + (transaction != null && transaction.isOpen() ? transaction.commandCount() : -1)
                + " watch=" + (transaction == null ? 0 : transaction.watchCount())
                + " qbuf=" + input + " qbuf-free=0 argv-mem=0 multi-mem=" + queued
                + " rbs=0 rbp=0 obl=0 oll=0 omem=" + output
                + " tot-mem=" + (IDLE_BYTES + input + queued + output)
                + " events=" + (output > 0 ? "rw" : "r");
    }

    private String flags() {
        String flags = (subscriptions.monitors ? "O" : "")
                + (handshake.has(SyncOption.PSYNC) ? "S" : "")
                + (subscriptions.count() > 0 ? "P" : "")
                + (transaction != null && transaction.isOpen() ? "x" : "")
                + (blocked ? "b" : "")
                + (tracking == null ? "" : tracking.prefixes().isEmpty() ? "t" : "tB")
                + (readOnly ? "r" : "")
                + (noEvict ? "e" : "")
                + (noTouch ? "T" : "");
        return flags.isEmpty() ? "N" : flags;
    }

    /** Makes commands such as {@code FLUSHDB} a part of their transaction's batch, as they are in a server. */
    public void batchKeylessCommands() {
        batchesKeylessCommands = true;
    }

    boolean batchesKeylessCommands() {
        return batchesKeylessCommands || isInServer();
    }
}
