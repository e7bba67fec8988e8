package io.ringkv.redis.session;

import io.netty.buffer.ByteBuf;
import io.ringkv.model.access.Login;
import io.ringkv.model.actor.WallClock;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.clients.Tracking;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandExecutor;
import io.ringkv.redis.command.CommandTable;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.command.Handler;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;

/**
 * The Redis commands of one connection, whatever protocol they arrive in. A command becomes zero or more requests to
 * this node, and their replies become its reply. A command without a request takes a placeholder, so that replies stay in order.
 */
public final class Session {
    public static final String NO_MEMORY =
            "TRYAGAIN large commands take too much of this server's memory; nothing was applied."
                    + " Try again with fewer keys at a time, or " + Limits.RAISE_HEAP;

    public static final String NO_CLUSTER = "ERR This instance has cluster support disabled";

    private static final Reply REPLY_DROPPED =
            Reply.error(ErrorCode.TIMEOUT, "there was no memory for this reply behind a long one");

    /** Smaller commands are not counted, because the limits of a pipeline bound them. */
    static final int LARGE_BYTES = 16 << 10;

    /** The memory of the request and the reply that one key may need. */
    private static final int REQUEST_BYTES = 192;

    /** Reading pauses while the pending commands hold more. */
    private static final int PENDING_BYTES_MAX = 2 << 20;

    private final CommandTable table;
    private final ClientState client;
    private final Login login;
    private final Limits limits;
    private final LongPredicate mayHold;
    private final WallClock clock;
    private final Deque<Inbound> outbox = new ArrayDeque<>();
    private final PendingReplies pending;
    private final Runs runs;
    private final Transaction transaction = new Transaction();
    private final ScriptRoutes scriptRoutes = new ScriptRoutes();

    /** The replies to later commands that arrive while a reply is sent in chunks. */
    private final Deque<Reply> deferred = new ArrayDeque<>(0);

    private long deferredBytes;
    private int pausingCommands;
    private boolean awaitsChunk;
    private boolean awaitsInvalidations;
    private boolean canFetchChunks = true;

    /** Whether the last command was refused because of a script. */
    private boolean wasBusy;

    /** Collects what the queued commands would send while {@code EXEC} prepares them; null otherwise. */
    private @Nullable List<Exec.Part> execParts;

    /**
     * @param mayHold sets the session's memory reservation, or returns false if that would exceed the server's budget
     */
    public Session(
            CommandTable table,
            ClientState client,
            Login login,
            Limits limits,
            LongPredicate mayHold,
            WallClock clock) {
        this.table = table;
        this.client = client;
        this.login = login;
        this.limits = limits;
        this.mayHold = mayHold;
        this.clock = clock;
        this.pending = new PendingReplies(client);

        this.runs = new Runs(client);
        client.useSession(transaction, pending);
    }

    long nowMs() {
        return clock.millis();
    }

    CommandTable table() {
        return table;
    }

    ClientState client() {
        return client;
    }

    Login login() {
        return login;
    }

    public Limits limits() {
        return limits;
    }

    ScriptRoutes scriptRoutes() {
        return scriptRoutes;
    }

    public Transaction transaction() {
        return transaction;
    }

    /** Takes the client's next command. Its requests to the node can then be {@linkplain #poll polled}. */
    public void run(List<byte[]> words) {
        client.beginCommand();
        Args args;
        try {
            args = table.parse(words);
        } catch (RespException e) {
            reject(table.find(words), e.error());
            return;
        }
        client.received(args);
        long requestBytes = (long) REQUEST_BYTES
                * (args.count() + (isExec(args) ? 2L * transaction.commandCount() : 0));
        if (Transaction.memoryOf(args) + requestBytes < LARGE_BYTES) {
            dispatch(args, true);
        } else {
            runLarge(args, requestBytes);
        }
        client.endCommand(transaction.isOpen());
    }

    private boolean isExec(Args args) {
        return transaction.isOpen() && args.name().equals("exec");
    }

    private void reject(@Nullable Command command, String error) {
        if (command != null) {
            client.server().countRejection(command.name());
        }
        if (transaction.isOpen() && command != null && command.name().equals("exec")) {
            transaction.discard();
            reject("EXECABORT Transaction discarded because of: "
                    + error.replaceFirst("^ERR ", ""));
        } else {
            reject(error);
        }
    }

    /** Replies with an error to a command that is not executed or queued. An open transaction can then only be discarded. */
    public void reject(String error) {
        transaction.markFailed();
        replyError(error, false);
    }

    /** Reserves memory before the command takes it, and holds it until the reply is written. */
    private void runLarge(Args args, long requestBytes) {
        long bytes = Transaction.memoryOf(args) + requestBytes;
        boolean hasFewKeys = requestBytes < LARGE_BYTES;

        if (!hasFewKeys && !mayHold.test(heldBytes() + bytes)) {
            if (isExec(args)) {
                transaction.discard();
            }
            reject(NO_MEMORY);
            return;
        }
        long queuedBefore = transaction.heldBytes();
        dispatch(args, false);
        // A single request is already charged to the limits of the pipeline and the node.
        boolean isOneRequest =
                hasFewKeys && outbox.size() == 1 && outbox.peek() instanceof AnyRequest;
        long held = isOneRequest ? 0 : bytes + queuedBefore - transaction.heldBytes();
        if (held > 0) {
            pending.chargeNewest(held);
        }
    }

    private void dispatch(Args args, boolean mayJoinRun) {
        String denied = CommandGuard.refusal(args, this);
        if (denied != null) {
            client.server().countRejection(args.name());
            reject(denied);
            return;
        }
        client.allowed(args);
        // Like Redis, let the commands that follow a client's own script wait for it.
        String busy = (pending.size() == 0 && !runs.isOpen() || wasBusy) && !isPreparingExec()
                ? CommandGuard.refusalWhileBusy(args, client)
                : null;
        wasBusy = busy != null;
        if (busy != null) {
            reject(args.command(), busy);
            return;
        }
        try {
            Handler handler = args.command().handler();
            if (transaction.isOpen() && !args.command().has(Flag.NOT_QUEUED)) {
                transaction.queue(args, limits.transactionBytesMax(), client.isInServer());
                reply(ReplyHandlers.local(out -> out.simple("QUEUED")), false);
                return;
            }
            if (mayJoinRun && handler instanceof Handler.Data && fitsIntoRun(args)) {
                addToRun(args);
                return;
            }
            closeRun();
            track(args);
            if (!isPreparingExec()) {
                pending.expect(args, isExec(args) ? transaction.commands() : List.of());
            }
            if (client.hidesCluster() && args.name().startsWith("cluster|")) {
                throw new RespException(NO_CLUSTER);
            }
            if (handler instanceof Handler.Data) {
                DataCommands.send(args, this);
            } else if (args.name().equals("ping")) {
                ping(args);
            } else if (handler instanceof SessionHandler function) {
                args.validateKeys(limits);
                function.run(new Call(args, this));
            } else {
                reply(
                        ReplyHandlers.local(out ->
                                CommandExecutor.executeLocal(args, clock.millis(), out, limits)),
                        false);
            }
        } catch (RespException e) {
            replyError(e.error(), false);
        }
    }

    /** The text protocol translates the reply to each command. */
    private boolean fitsIntoRun(Args command) {
        return runs.areEnabled()
                && !client.usesText()
                && !command.blocks()
                && !command.command().has(Flag.NO_RUN);
    }

    private void addToRun(Args args) throws RespException {
        try {
            args.validateKeys(limits);
        } catch (RespException e) {
            closeRun();
            pending.expect(args, List.of());
            throw e;
        }
        if (!runs.add(new CommandAction(args, client.resp3()))) {
            closeRun();
        }
    }

    /** Sends the open run. This must precede anything that the next command sends or changes. */
    private void closeRun() {
        if (!runs.isOpen()) {
            return;
        }
        DataRequest request = runs.close();
        if (request.action() instanceof RunAction run) {
            pending.add(run);
        } else {
            pending.expect(Objects.requireNonNull(request.invocation()), List.of());
            pending.add(DataCommands.handlerOf(request, this));
        }
        outbox.add(request);
    }

    /** Whether the next command could join a run, which {@link #poll} would close. */
    public boolean hasOpenRun() {
        return runs.isOpen();
    }

    /** Clients rely on a PONG to follow the invalidations of all earlier writes, which other nodes may still be sending. */
    private void ping(Args args) {
        ReplyHandler pong = ReplyHandlers.local(
                client.isInSubscribedMode()
                        ? out -> MessageWriter.writePong(args, out)
                        : out -> CommandExecutor.executeLocal(args, clock.millis(), out, limits));
        boolean mayCache = client.tracking() != null || client.subscriptions().count() > 0;
        if (mayCache && client.isInServer() && !client.usesSentinel() && !isPreparingExec()) {
            sendAndPause(
                    List.of(Request.call(args)),
                    ReplyHandlers.andThen(pong, () -> awaitsInvalidations = false));
            awaitsInvalidations = true;
        } else {
            reply(pong, false);
        }
    }

    /** Asks the node to track the keys of a read. The request goes first, so that no change after the read is missed. */
    private void track(Args args) throws RespException {
        Tracking tracking = client.tracking();
        Request track = tracking == null ? null : tracking.requestFor(args);
        if (track != null) {
            args.validateKeys(limits);
            pending.add((reply, out) -> true);
            enqueue(track);
        }
    }

    /** Runs a command of a transaction without sending anything, and returns its requests and their handler. */
    Exec.Part prepareForExec(Args args) {
        List<Exec.Part> parts = new ArrayList<>(1);
        execParts = parts;
        dispatch(args, false);
        execParts = null;
        Exec.Part part = parts.get(0);

        // For a cluster client, KEYS and its like cover only the slots of this node.
        boolean joinsBatch = client.batchesKeylessCommands()
                && !part.requests().isEmpty()
                && args.canJoinBatch()
                && (!client.clusterMode() || args.command().has(Flag.PUBSUB));
        return new Exec.Part(
                part.requests(),
                part.handler(),
                client.database(),
                joinsBatch
                        ? KeyRouting.requestOf(
                                new CommandAction(args, client.resp3()), Route.Scope.SLOT, client)
                        : null);
    }

    boolean isPreparingExec() {
        return execParts != null;
    }

    void send(AnyRequest request, ReplyHandler handler) {
        if (execParts != null) {
            execParts.add(new Exec.Part(List.of(request), handler));
        } else {
            pending.add(handler);
            enqueue(request);
        }
    }

    void send(List<? extends AnyRequest> requests, ReplyHandler handler) {
        if (execParts != null) {
            execParts.add(new Exec.Part(requests, handler));
        } else {

            pending.add(handler);
            requests.forEach(this::enqueue);
        }
    }

    /** Like {@link #send(List, ReplyHandler)}, but no further command is read until the reply is written. */
    void sendAndPause(List<? extends AnyRequest> requests, ReplyHandler handler) {
        // In a transaction, EXEC pauses instead.
        int pauses = isPreparingExec() ? 0 : 1;
        send(requests, ReplyHandlers.andThen(handler, () -> pausingCommands -= pauses));
        pausingCommands += pauses;
    }

    /** Sends a request for the newest command. */
    void enqueue(AnyRequest request) {
        canFetchChunks &= request.verb() != Verb.QUIT;
        outbox.add(request instanceof Request keyless ? routed(keyless) : request);
    }

    /** With {@code --forwarded}, a command such as {@code CLIENT LIST} covers only this node, as a cluster client expects. */
    private Request routed(Request keyless) {
        Request request = keyless.in(client.database());
        return client.clusterMode() && request.verb() == Verb.CALL
                ? request.toBuilder().option(Option.FORWARDED).build()
                : request;
    }

    void reply(ReplyHandler handler, boolean closesConnection) {
        if (execParts != null) {
            execParts.add(new Exec.Part(List.of(), handler));
        } else {
            closeRun();
            pending.add(handler);
            canFetchChunks &= !closesConnection;
            outbox.add(Refusal.of(Reply.ok(), closesConnection));
        }
    }

    public void replyError(String error, boolean closesConnection) {
        reply(ReplyHandlers.local(out -> out.error(error)), closesConnection);
    }

    /** Returns a placeholder that closes the connection with this error, for a caller that no longer {@linkplain #poll polls}. */
    public Refusal closeWith(String error) {

        pending.add(ReplyHandlers.local(out -> out.error(error)));
        return Refusal.of(Reply.ok(), true);
    }

    /** From now on, a reply that needs chunks is an error, because the caller will not send the requests for them. */
    public void disableChunks() {
        canFetchChunks = false;
    }

    boolean canFetchChunks() {
        return canFetchChunks;
    }

    void fetchChunk(DataRequest request) {
        awaitsChunk = true;
        outbox.add(request);
    }

    /** Closes the connection in the middle of a reply. */
    void abort() {
        awaitsChunk = true;
        deferred.clear();
        deferredBytes = 0;
        outbox.clear();
        outbox.add(Refusal.raw(new byte[0], true));
    }

    /** Whether the oldest command needs the next chunk of its reply. */
    public boolean continuesCommand() {
        return awaitsChunk;
    }

    /** Returns the next request or placeholder, or null. Each one must get its reply through {@link #write}, in order. */
    public @Nullable Inbound poll() {
        closeRun();
        return outbox.poll();
    }

    public boolean hasRequests() {
        return !outbox.isEmpty() || runs.isOpen();
    }

    /**
     * Whether the next command must wait: for the reply to a command that it depends on, for memory, or for the user list.
     */
    public boolean mustWait() {
        return outbox.isEmpty()
                && (awaitsChunk
                        || pausingCommands > 0
                        || login.waitsForUsers()
                        || pending.heldBytes() > PENDING_BYTES_MAX);
    }

    /** Takes the reply to the oldest request. Returns true if that has completed a command, whose reply is now in the buffer. */
    public boolean write(Reply reply, ByteBuf out) {
        if (!awaitsChunk) {
            return accept(reply, out);
        }
        if (!DataRequest.CHUNK_TAG.equals(reply.tag())) {
            defer(reply);
            return false;
        }
        awaitsChunk = false;
        boolean complete = accept(reply, out);
        acceptDeferred(out);
        return complete;
    }

    private void acceptDeferred(ByteBuf out) {
        while (!awaitsChunk && !deferred.isEmpty()) {
            Reply next = deferred.remove();
            deferredBytes -= next.blockBytes();
            accept(next, out);
        }
        // Shrinking the reservation always succeeds.
        boolean unused = mayHold.test(heldBytes());
    }

    private void defer(Reply reply) {
        boolean fits = deferredBytes + reply.blockBytes() < LARGE_BYTES
                || mayHold.test(heldBytes() + reply.blockBytes());
        deferred.add(fits ? reply : REPLY_DROPPED);
        deferredBytes += fits ? reply.blockBytes() : 0;
    }

    private boolean accept(Reply reply, ByteBuf out) {
        RunAction run = pending.oldestRun();
        if (run != null && reply.block() == null) {
            acceptSeparately(run, reply, out);
            return true;
        }
        client.recordAcks(reply);
        long heldBefore = pending.heldBytes();
        boolean complete = pending.accept(reply, out);
        if (complete && pending.heldBytes() < heldBefore) {
            // Shrinking the reservation always succeeds.
            boolean unused = mayHold.test(heldBytes());
        }
        return complete;
    }

    /** Passes each command of the oldest run its own reply. An abandoned connection may get only the first ones. */
    private void acceptSeparately(RunAction run, Reply reply, ByteBuf out) {
        runs.wasSplit(run);
        pending.splitOldest(alone -> DataCommands.handlerOf(alone, this));
        for (int i = (reply.items().isEmpty()
                                ? run.parts().size()
                                : reply.items().size())
                        - 1;
                i >= 0;
                i--) {
            Reply own = run.replyTo(i, reply);
            deferred.addFirst(own);
            deferredBytes += own.blockBytes();
        }
        acceptDeferred(out);
    }

    /** Whether all commands have their replies, except for one that waits for data or for invalidations. */
    public boolean acceptsMessages() {
        return pending.size() == (client.isBlocked() || awaitsInvalidations ? 1 : 0);
    }

    public long heldBytes() {
        return transaction.heldBytes() + pending.heldBytes() + deferredBytes;
    }
}
