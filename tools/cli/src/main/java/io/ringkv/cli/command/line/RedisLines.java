package io.ringkv.cli.command.line;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.cli.command.cluster.ClientLimits;
import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.keys.CallCommand;
import io.ringkv.cli.command.keys.MessageFeed;
import io.ringkv.model.access.Login;
import io.ringkv.options.CommandException;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.CallRequests;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.TextTransactionGuard;
import io.ringkv.redis.call.CallReplies;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.Session;
import io.ringkv.redis.session.SessionHandler;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs the lines that are Redis commands. Lines do not keep a connection to one node, so a transaction is queued here, and
 * {@code EXEC} sends it to the primary of its keys.
 */
final class RedisLines {
    private final ClusterClient cluster;
    private final ClientState client = new ClientState(1, "", false);
    private final TextTransactionGuard checks = new TextTransactionGuard();

    /** Created by the first command about a transaction or the database. */
    private @Nullable Session session;

    RedisLines(ClusterClient cluster) {
        this.cluster = cluster;
    }

    boolean isInTransaction() {
        return session != null && session.transaction().isOpen();
    }

    /** See {@link TextTransactionGuard#commandFor}. */
    @Nullable
    Request commandFor(Request verb) {
        try {
            return checks.commandFor(
                    verb, session == null ? null : session.transaction(), cluster.database());
        } catch (RespException e) {
            throw CommandException.usage(e.error());
        }
    }

    /** Watches the key of a verb, and returns the verb's reply. */
    Reply watch(Request command) {
        List<Reply> replies = new ArrayList<>();
        Reply ofCommand = runInSession(command, command.arguments(), replies::add);
        return replies.isEmpty() ? CallReplies.withStatus(ofCommand) : replies.get(0);
    }

    /** Returns the command of a {@code CALL} line if it starts a subscription; otherwise null. */
    @Nullable
    List<byte[]> subscription(Request line) {
        try {
            List<byte[]> words = CallRequests.words(line);
            String name = new String(words.get(0), StandardCharsets.UTF_8);
            return MessageFeed.subscribes(name) && !isInTransaction() ? words : null;
        } catch (RespException e) {
            throw CommandException.usage(e.error());
        }
    }

    /** Returns the reply to a {@code CALL} line, with the reply in RESP as its block. */
    Reply run(Request line) {
        try {
            List<byte[]> words = CallRequests.words(line);
            Command command = RedisCommands.TABLE.find(words);
            boolean isLocal = isInTransaction()
                    || command != null && command.group() == CommandGroup.TRANSACTIONS
                    || command != null && command.name().equals("select");
            if (isLocal && line.has(Option.DB)) {
                throw CommandException.usage("this line takes no --db; SELECT the database first");
            }
            checks.checkCommand(
                    command,
                    line,
                    session == null ? null : session.transaction(),
                    cluster.database());
            if (isInTransaction()
                    && command != null
                    && command.handler() instanceof SessionHandler
                    && command.keySpecs().isEmpty()
                    && !new Args(command, words).canJoinBatch()
                    && command.group() != CommandGroup.TRANSACTIONS) {
                throw CommandException.usage(
                        command + " names no key, so kv cannot queue it in a transaction");
            }
            return CallReplies.withStatus(
                    isLocal
                            ? runInSession(line, words, reply -> {})
                            : cluster.send(CallCommand.request(words).withOptionsOf(line)));
        } catch (RespException e) {
            throw CommandException.usage(e.error());
        }
    }

    /** Makes the {@code EXEC} of an open transaction fail, because one of its lines has. */
    void failTransaction() {
        if (session != null) {
            session.transaction().markFailed();
        }
    }

    private Reply runInSession(Request line, List<byte[]> words, Consumer<Reply> onNodeReply) {
        Session current = session == null ? newSession() : session;
        // If a request fails with an exception, the session still waits for its reply, and cannot
        // be used again.
        session = null;
        current.run(words);
        ByteBuf resp = Unpooled.buffer();
        for (Inbound next = current.poll(); next != null; next = current.poll()) {
            Reply reply = Reply.ok();
            if (next instanceof AnyRequest request) {
                reply = cluster.send(TextTransactionGuard.inheritOptions(line, request.toText()));
                onNodeReply.accept(reply);
            }
            current.write(reply, resp);
        }
        session = current;
        cluster.select(client.database());
        return Reply.ok().withBlock(ByteBufUtil.getBytes(resp));
    }

    private Session newSession() {
        client.database(cluster.database());
        client.batchKeylessCommands();
        return new Session(
                RedisCommands.TABLE,
                client,
                Login.ofServer(),
                ClientLimits.COMMANDS,
                any -> true,
                System::currentTimeMillis);
    }
}
