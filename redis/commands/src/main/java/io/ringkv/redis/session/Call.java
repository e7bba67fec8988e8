package io.ringkv.redis.session;

import io.ringkv.model.access.Login;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.clients.Tracking;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.CommandTable;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Permissions;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.ScriptAction;
import io.ringkv.redis.request.ScriptOptions;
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
    public void send(List<? extends AnyRequest> requests, ReplyHandler handler) {
        session.send(requests, handler);
    }

    /** Like {@link #send(List, ReplyHandler)}, for a command whose reply decides how the next one is handled. */
    public void sendAndPause(List<? extends AnyRequest> requests, ReplyHandler handler) {
        session.sendAndPause(requests, handler);
    }

    /** Whether the command is being prepared as a part of {@code EXEC}. */
    public boolean isInTransaction() {
        return session.isPreparingExec();
    }

    /** Sends one more request from the handler of {@link #sendAndPause}, which then gets its reply too. */
    public void sendNext(AnyRequest request) {
        session.enqueue(request);
    }

    /** Returns a transaction whose last item is the reply to this command, which has no keys. */
    public DataRequest asTransaction() {
        List<Action> parts =
                List.of(Exec.ANCHOR.action(), new CommandAction(args, client().resp3()));
        return KeyRouting.requestOf(
                new BatchAction(parts, BatchAction.Mode.EACH),
                client().database() == 0 ? Route.Scope.CROSS_SLOT : Route.Scope.SLOT,
                client());
    }

    /**
     * Sends the script or function that this command calls, and passes on its reply.
     *
     * @param key decides the slot
     */
    public void sendScript(byte[] key, ScriptCall script) {
        ClientState client = client();
        Tracking tracking = client.tracking();
        ScriptOptions options = new ScriptOptions(
                client.resp3(),
                !args.writes(),
                tracking != null && tracking.coversCommand(),
                true,
                client.monitor().isActive()
                        ? ScriptOptions.Report.ALL
                        : ScriptOptions.Report.REFUSALS);
        session.scriptRoutes()
                .send(this, new ScriptAction(key, script, options, Permissions.of(login()), null));
    }

    /** Returns the request with which this node, and not a primary, executes the command. */
    public Request toNode() {
        Request call = Request.call(args);
        return client().resp3() ? call.toBuilder().option(Option.RESP, 3).build() : call;
    }

    /** Returns a handler that calls the writer once with the replies to all these requests, unless one is an error. */
    public ReplyHandler gather(
            List<? extends AnyRequest> requests, BiConsumer<List<Reply>, RespWriter> writer) {
        return new GatheredReplies(requests, requests.size(), writer);
    }

    /** Like {@link #gather}, but only the first {@code required} replies must not be errors. */
    public ReplyHandler gather(
            List<? extends AnyRequest> requests,
            int required,
            BiConsumer<List<Reply>, RespWriter> writer) {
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
