package io.ringkv.redis;

import io.netty.buffer.ByteBuf;
import io.ringkv.model.access.Login;
import io.ringkv.model.actor.WallClock;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.ClientCodec;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.sentinel.SentinelCommands;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.MessageWriter;
import io.ringkv.redis.session.Session;
import io.ringkv.redis.wire.CommandReader;
import io.ringkv.redis.wire.RespProtocolException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.LongPredicate;

/** The server's side of a connection that speaks RESP: parses commands for a {@link Session}, and writes their replies. */
public final class RespCodec implements ClientCodec {
    private static final byte[] POST = "post".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] HOST = "host:".getBytes(StandardCharsets.US_ASCII);

    private final RespWriter messageWriter = new RespWriter();
    private final ClientState client;
    private final Login login;
    private final CommandReader reader;
    private final Session session;
    private boolean closed;

    /**
     * @param mayHold sets the connection's memory reservation, or returns false if that would exceed the server's
     *     budget
     */
    public RespCodec(
            ClientState client,
            Login login,
            Limits limits,
            LongPredicate mayHold,
            WallClock clock) {
        this.client = client;
        this.login = login;
        this.reader = new CommandReader(limits, bytes -> mayHold.test(bytes + sessionBytes()));
        this.session = new Session(
                client.usesSentinel() ? SentinelCommands.TABLE : RedisCommands.TABLE,
                client,
                login,
                limits,
                bytes -> mayHold.test(bytes + reader.heldBytes()),
                clock);
    }

    /** Returns a codec for a program that translates commands itself, and leaves permissions and memory to the servers. */
    public static RespCodec forClient(Limits limits, WallClock clock) {
        RespCodec codec = new RespCodec(
                new ClientState(1, "", false), Login.ofServer(), limits, any -> true, clock);
        codec.session.disableChunks();
        return codec;
    }

    private long sessionBytes() {
        return session.heldBytes();
    }

    /** Whether a connection that starts with this byte speaks RESP. */
    public static boolean startsWith(byte first) {
        return first == '*';
    }

    public boolean isInTransaction() {
        return session.transaction().isOpen();
    }

    @Override
    public @Nullable Inbound next(ByteBuf in) {
        while (!session.hasRequests() || session.hasOpenRun()) {
            if (closed) {
                in.skipBytes(in.readableBytes());
                break;
            }
            if (login.waitsForUsers()) {
                break;
            }
            try {
                List<byte[]> words = reader.next(in);
                if (words == null) {
                    break;
                }
                if (isNamed(words.get(0), POST) || isNamed(words.get(0), HOST)) {
                    // A web page can make a browser send HTTP here, whose body would run as
                    // commands.
                    close();
                    return Refusal.raw(new byte[0], true);
                }
                if (reader.wasTooLarge()) {
                    session.reject(
                            CommandReader.tooLarge(words, session.limits()).error());
                } else {
                    session.run(words);
                }
            } catch (RespProtocolException e) {
                close();
                session.replyError("ERR Protocol error: " + e.getMessage(), true);
            }
        }
        return session.poll();
    }

    private static boolean isNamed(byte[] word, byte[] lowerCase) {
        boolean same = word.length == lowerCase.length;
        for (int i = 0; same && i < word.length; i++) {
            same = Character.toLowerCase(word[i]) == lowerCase[i];
        }
        return same;
    }

    @Override
    public boolean isPaused() {
        return session.mustWait();
    }

    @Override
    public boolean isInReply() {
        return session.continuesCommand();
    }

    @Override
    public boolean isPartOfCommand() {
        return true;
    }

    @Override
    public boolean isBetweenCommands() {
        return !session.hasRequests();
    }

    @Override
    public void write(Reply reply, ByteBuf out) {
        session.write(reply, out);
    }

    @Override
    public boolean acceptsMessages() {
        return session.acceptsMessages();
    }

    @Override
    public void write(Message message, ByteBuf out) {
        // Without a subscription, a RESP2 client would take an invalidation for a reply.
        if (message.kind() != Message.Kind.INVALIDATION
                || client.resp3()
                || client.subscriptions().count() > 0) {
            MessageWriter.write(message, messageWriter.to(out, client.resp3()));
        }
    }

    @Override
    public @Nullable Refusal onEndOfInput(ByteBuf in) {
        session.disableChunks();
        // Redis does not reply to a truncated command, and its clients expect nothing.
        return null;
    }

    @Override
    public long announcedBytes() {
        return reader.announcedBytes();
    }

    @Override
    public long heldBytes() {
        return reader.heldBytes() + session.heldBytes();
    }

    @Override
    public Refusal closeOutOfMemory() {
        close();
        return session.closeWith(
                "ERR too many incomplete requests and open transactions on this server; nothing was applied");
    }

    @Override
    public void close() {
        closed = true;
        reader.close();
        session.transaction().discard();
    }
}
