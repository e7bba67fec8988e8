package io.ringkv.redis.session;

import io.ringkv.model.access.Login;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.clients.Tracking;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.CommandTable;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** One command of a client as a {@link SessionHandler} sees it: the arguments, the connection, and the ways to reply. */
public final class Call {
    private final Args args;
    private final Session session;

    Call(Args args, Session session) {
        this.args = args;
        this.session = session;
    }

    public Args args() {
        return args;
    }

    /** Returns the number of arguments, the name included. */
    public int count() {
        return args.count();
    }

    public byte[] bytes(int i) {
        return args.bytes(i);
    }

    public String text(int i) {
        return args.text(i);
    }

    /** Returns an argument in lower case. */
    public String option(int i) {
        return args.option(i);
    }

    public long integer(int i) throws RespException {
        return args.integer(i);
    }

    public ClientState client() {
        return session.client();
    }

    public Login login() {
        return session.login();
    }

    public Transaction transaction() {
        return session.transaction();
    }

    public long nowMs() {
        return session.nowMs();
    }

    public CommandTable table() {
        return session.table();
    }

    Session session() {
        return session;
    }

    public boolean isInTransactionWithReads() {
        return session.isPreparingExec() && transaction().executesReads();
    }

    /** Whether the command is part of a transaction, and a later one changes keys. Those are applied first. */
    public boolean isFollowedByWriteInTransaction() {
        return session.isPreparingExec() && transaction().hasWriteAfter(args);
    }

    /** Sends a request to this node. The handler writes the command's reply. */
    public void send(Request.Builder request, ReplyHandler handler) {
        session.send(request.build(), handler);
    }

    /** Sends several requests. The handler gets their replies in the same order. */
    public void send(List<Request> requests, ReplyHandler handler) throws RespException {
        session.send(requests, handler);
    }

    /** Like {@link #send(List, ReplyHandler)}, for a command whose reply decides how the next one is handled. */
    public void sendAndPause(List<Request> requests, ReplyHandler handler) throws RespException {
        session.sendAndPause(requests, handler);
    }

    /** Whether the command is being prepared as a part of {@code EXEC}. */
    public boolean isInTransaction() {
        return session.isPreparingExec();
    }

    /** Sends one more request from the handler of {@link #sendAndPause}, which then gets its reply too. */
    public void sendNext(Request request) {
        session.enqueue(request);
    }

    /** Returns a transaction whose last item is the reply to this command, which has no keys. */
    public Request asTransaction() {
        Request.Builder batch = Request.builder(Verb.BATCH)
                .option(Option.EACH)
                .parts(List.of(Exec.ANCHOR, DataCommands.inClientProtocol(args, client().resp3())));
        return (client().database() == 0 ? batch.option(Option.CROSS_SLOT) : batch).build();
    }

    /**
     * Sends an {@code EVAL} request, and passes on its reply.
     *
     * @param name the script's source or digest, or the name of the function
     */
    public void sendScript(Request eval, byte[] name) throws RespException {
        ClientState client = client();
        Request.Builder request = eval.toBuilder();
        Tracking tracking = client.tracking();
        if (client.isInServer() && tracking != null && tracking.coversCommand()) {
            request.option(Option.READ_KEYS);
        }
        if (client.isInServer()) {
            request.option(Option.CHECK_OOM)
                    .option(Option.REPORT, ScriptReport.scope(client.monitor()));
        }
        session.scriptRoutes().send(this, request.build(), name);
    }

    /** Returns the request with which this node, and not a primary, executes the command. */
    public Request toNode() {
        return DataCommands.inClientProtocol(args, client().resp3());
    }

    /** Returns a handler that calls the writer once with the replies to all these requests, unless one is an error. */
    public ReplyHandler gather(List<Request> requests, BiConsumer<List<Reply>, RespWriter> writer) {
        return new GatheredReplies(requests, requests.size(), writer);
    }

    /** Like {@link #gather}, but only the first {@code required} replies must not be errors. */
    public ReplyHandler gather(
            List<Request> requests, int required, BiConsumer<List<Reply>, RespWriter> writer) {
        return new GatheredReplies(requests, required, writer);
    }

    /** Replies without a request. The writer runs after the replies to all earlier commands have been written. */
    public void reply(Consumer<RespWriter> writer) {
        session.reply(ReplyHandlers.local(writer), false);
    }

    public void ok() {
        session.reply(ReplyHandlers.OK, false);
    }
}
