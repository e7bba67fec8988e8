package io.ringkv.client.command.line;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.keys.CallCommand;
import io.ringkv.client.command.keys.MessageFeed;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.access.Login;
import io.ringkv.redis.CallRequests;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.TextTransactionGuard;
import io.ringkv.redis.call.CallReplies;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.Session;
import io.ringkv.redis.session.SessionHandler;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Runs the lines that are Redis commands. Lines do not keep a connection to one node, so a transaction is queued here, and
 * {@code EXEC} sends it to the primary of its keys.
 */
final class RedisLines {
    private final Cluster cluster;
    private final TextTransactionGuard checks = new TextTransactionGuard();

    /** Created by the first command about a transaction. */
    private @Nullable Session session;

    RedisLines(Cluster cluster) {
        this.cluster = cluster;
    }

    boolean isInTransaction() {
        return session != null && session.transaction().isOpen();
    }

    /** Throws a {@link CommandException} if the verb would run outside the open transaction. */
    void checkVerb(Request request) {
        try {
            checks.checkVerb(request, isInTransaction());
        } catch (RespException e) {
            throw rejected(e.error());
        }
    }

    /** Returns the command of a {@code CALL} line if it starts a subscription; otherwise null. */
    @Nullable
    List<byte[]> subscription(Request line) {
        try {
            List<byte[]> words = CallRequests.words(line);
            String name = new String(words.get(0), StandardCharsets.UTF_8);
            return MessageFeed.subscribes(name) && !isInTransaction() ? words : null;
        } catch (RespException e) {
            throw rejected(e.error());
        }
    }

    /** Returns the reply to a {@code CALL} line, with the reply in RESP as its block. */
    Reply run(Request line) {
        try {
            List<byte[]> words = CallRequests.words(line);
            Command command = RedisCommands.TABLE.find(words);
            boolean isLocal = isInTransaction()
                    || command != null && command.group() == CommandGroup.TRANSACTIONS;
            if (command != null && command.name().equals("select")
                    || isLocal && line.has(Option.DB)) {
                throw rejected(
                        "start kv with --database N to work in another database; outside a transaction, a line can have --db=N too");
            }
            checks.checkCommand(command, line, isInTransaction(), cluster.database());
            if (isLocal
                    && command != null
                    && command.handler() instanceof SessionHandler
                    && command.keySpecs().isEmpty()
                    && !command.name().endsWith("publish")
                    && command.group() != CommandGroup.TRANSACTIONS) {
                throw rejected(command + " names no key, so kv cannot queue it in a transaction");
            }
            return CallReplies.withStatus(
                    isLocal
                            ? runInSession(line, words)
                            : cluster.send(CallCommand.request(words).withOptionsOf(line)));
        } catch (RespException e) {
            throw rejected(e.error());
        }
    }

    /** Makes the {@code EXEC} of an open transaction fail, because one of its lines has. */
    void failTransaction() {
        if (session != null) {
            session.transaction().markFailed();
        }
    }

    private static CommandException rejected(String message) {
        return new CommandException(ExitCode.USAGE, message);
    }

    private Reply runInSession(Request line, List<byte[]> words) {
        Session current = session == null ? newSession() : session;
        // If a request fails with an exception, the session still waits for its reply, and cannot
        // be used again.
        session = null;
        current.run(words);
        ByteBuf resp = Unpooled.buffer();
        for (Inbound next = current.poll(); next != null; next = current.poll()) {
            current.write(
                    next instanceof Request request
                            ? cluster.send(TextTransactionGuard.inheritOptions(line, request))
                            : Reply.ok(),
                    resp);
        }
        session = current;
        return Reply.ok().withBlock(ByteBufUtil.getBytes(resp));
    }

    private Session newSession() {
        ClientState client = new ClientState(1, "", false);
        client.database(cluster.database());
        return new Session(
                RedisCommands.TABLE,
                client,
                Login.ofServer(),
                Limits.DEFAULT.withValueBytesMax(Limits.VALUE_BYTES_CEILING),
                any -> true,
                System::currentTimeMillis);
    }
}
