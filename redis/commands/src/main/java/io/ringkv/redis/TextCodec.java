package io.ringkv.redis;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.ringkv.model.access.Login;
import io.ringkv.model.actor.WallClock;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.ClientCodec;
import io.ringkv.protocol.codec.PushEncoder;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.protocol.codec.RequestDecoder;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.call.CallReplies;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.InvalidRequestException;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.Session;
import io.ringkv.redis.session.VerbRuns;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;

/**
 * The server's side of a connection that speaks the text protocol. It checks permissions, and types the requests on keys. It runs
 * Redis commands in a {@link Session}, so that they behave as they do in RESP.
 */
public final class TextCodec implements ClientCodec {
    /** What an untagged request in flight was made for. */
    private sealed interface Owner {}

    /** @param run null for a single request */
    private record Verbs(@Nullable RunAction run) implements Owner {}

    /**
     * A command in the session.
     *
     * @param options the {@code CALL} request without its command, or the verb {@code WATCH}
     * @param raw whether the client wants the reply in RESP
     */
    private record SessionCommand(@Nullable String tag, Request options, boolean raw)
            implements Owner {}

    /** A request or placeholder that the session has made for a command. */
    private record Part(Inbound inbound, SessionCommand owner) {}

    private static final Verbs SINGLE = new Verbs(null);

    private final ClientState client;
    private final Login login;
    private final Limits limits;
    private final LongPredicate mayHold;
    private final WallClock clock;
    private final RequestDecoder decoder;
    private final RequestParser parser;
    private final TextTransactionGuard transactions = new TextTransactionGuard();

    private final VerbRuns runs;

    /** The replies to untagged requests keep this order, whereas tagged ones may overtake. */
    private final Deque<Owner> owners = new ArrayDeque<>();

    private final Deque<Part> unsent = new ArrayDeque<>(0);

    /** Whether a reply has led to some of the unsent parts. */
    private boolean isInReply;

    private boolean isPartOfCommand;

    /** Created by the first Redis command. */
    private @Nullable Session session;

    /** The request that waits until the server knows its users. */
    private @Nullable Request delayed;

    /**
     * @param mayHold sets the connection's memory reservation, or returns false if that would exceed the server's
     *     budget
     */
    public TextCodec(
            ClientState client,
            Login login,
            Limits limits,
            LongPredicate mayHold,
            WallClock clock) {
        this.client = client;
        client.useText();
        this.login = login;
        this.limits = limits;
        this.mayHold = mayHold;
        this.clock = clock;
        this.parser = new RequestParser(limits);
        this.runs = new VerbRuns(client, this::read);
        this.decoder = new RequestDecoder(
                limits, bytes -> mayHold.test(bytes + sessionBytes()), RedisCommands::has);
    }

    @Override
    public @Nullable Inbound next(ByteBuf in) {
        Inbound found = unsent.isEmpty() ? runs.next(in) : null;
        if (found != null) {
            if (isUntagged(found)) {
                owners.add(
                        found instanceof DataRequest onKeys
                                        && onKeys.action() instanceof RunAction run
                                ? new Verbs(run)
                                : SINGLE);
            }
            isPartOfCommand = false;
            return found;
        }
        Part part = unsent.poll();
        isInReply &= !unsent.isEmpty();

        if (part == null) {
            return null;
        }
        owners.add(part.owner);
        isPartOfCommand = true;
        return inheritOptions(part.owner.options, part.inbound);
    }

    /** Returns null if more bytes are needed, or if the request is delayed or was passed to the session. */
    private @Nullable Inbound read(ByteBuf in) {
        Inbound found = delayed == null ? decoder.next(in) : delayed;
        delayed = null;
        if (found instanceof Request request) {
            found = accept(request);
        }
        if (found instanceof Refusal && session != null) {
            session.transaction().markFailed();
        }
        return found;
    }

    private static Inbound inheritOptions(Request line, Inbound part) {
        if (part instanceof DataRequest request) {
            try {
                return RequestParser.inheritOptions(line, request);
            } catch (InvalidRequestException e) {
                // The session takes this for the reply to its request.
                return Refusal.of(e.reply(), false);
            }
        }
        return part instanceof Request request
                ? TextTransactionGuard.inheritOptions(line, request)
                : part;
    }

    /** Takes the session's new requests, which all belong to this command. Returns whether there were any. */
    private boolean takeParts(Session from, SessionCommand owner) {
        boolean hasParts = from.hasRequests();
        for (Inbound next = from.poll(); next != null; next = from.poll()) {
            unsent.add(new Part(next, owner));
        }
        return hasParts;
    }

    private static boolean isUntagged(Inbound found) {
        if (found instanceof AnyRequest request) {
            return request.tag() == null;
        }
        Reply reply = ((Refusal) found).reply();
        return reply != null && reply.tag() == null;
    }

    /** Returns the request to serve, or its refusal; null if it is delayed, or was passed to the session. */
    private @Nullable Inbound accept(Request request) {
        if (login.mustDelay(request)) {
            delayed = request;
            return null;
        }
        if (!login.isAuthenticated() && request.verb().isData()) {
            return authorized(request);
        }
        boolean inTransaction = session != null && session.transaction().isOpen();
        try {
            if (request.verb() == Verb.CALL) {
                return acceptCall(request, inTransaction);
            }
            Request command = transactions.commandFor(
                    request, session == null ? null : session.transaction(), client.database());
            if (command == null) {
                return authorized(CallRequests.resolve(request, limits));
            }
            return inTransaction ? acceptCall(command, true) : acceptWatch(request, command);
        } catch (RespException e) {
            return refusal(request, CallReplies.error(e.error()));
        }
    }

    /** The session watches the key, and the client gets the verb's reply, which it may need for a BATCH. */
    private @Nullable Inbound acceptWatch(Request verb, Request command) throws RespException {
        Reply denied = VerbPermissions.refusal(login, verb.in(client.database()));
        if (denied != null) {
            return refusal(verb, denied);
        }
        takeParts(
                run(CallRequests.words(command), client.database(), client.resp3()),
                new SessionCommand(null, verb, false));
        return null;
    }

    private Inbound authorized(Request request) {
        client.received(request);
        Request inDatabase = request.in(client.database());
        Reply refusal = VerbPermissions.refusal(
                login, inDatabase, denial -> client.logDenial(denial, login, false));
        if (refusal != null) {
            return refusal(request, refusal);
        }
        client.allowed(request);
        try {
            return RequestParser.accepts(inDatabase) ? parser.parse(inDatabase, login) : inDatabase;
        } catch (InvalidRequestException e) {
            return refusal(request, e.reply());
        }
    }

    private static Refusal refusal(Request request, Reply error) {
        return Refusal.of(error.withTag(request.tag()), false);
    }

    private @Nullable Inbound acceptCall(Request call, boolean inTransaction) throws RespException {
        List<byte[]> words = CallRequests.words(call);
        boolean raw = call.argumentCount() == 0 || call.has(Option.RESP);
        int database = call.has(Option.DB) ? call.database() : client.database();
        Command command = RedisCommands.TABLE.find(words);
        if (raw
                && !inTransaction
                && command != null
                && command.isData()
                && command.accepts(words.size())
                && goesToPrimary(new Args(command, words), call, database)) {
            // The primary's reply needs no translation, so the request keeps its tag and may
            // overtake others.
            return authorized(CallRequests.resolve(call, words, limits));
        }
        Reply denied = VerbPermissions.selectRefusal(login, call);
        if (denied != null) {
            return refusal(call, denied);
        }
        CallRequests.requireValueLengths(words, limits);
        transactions.checkCommand(
                command, call, session == null ? null : session.transaction(), client.database());

        boolean resp3 =
                call.has(Option.RESP) ? call.longOption(Option.RESP, 2) == 3 : client.resp3();
        takeParts(
                run(words, database, resp3),
                new SessionCommand(call.tag(), Request.of(Verb.CALL).withOptionsOf(call), raw));
        return null;
    }

    /** A blocking command waits on this node. */
    private static boolean goesToPrimary(Args args, Request call, int database) {
        boolean staysInSlot = args.isInOneSlot(database)
                && (call.has(Option.FORWARDED) || !args.usesOtherSlots(database));
        return !args.blocks() && (call.has(Option.CROSS_SLOT) || staysInSlot);
    }

    /** Runs a command with the database and the RESP version from its options, then restores the connection's own. */
    private Session run(List<byte[]> words, int database, boolean resp3) {
        if (session == null) {
            session = new Session(
                    RedisCommands.TABLE,
                    client,
                    login,
                    limits,
                    bytes -> mayHold.test(bytes + decoder.heldBytes()),
                    clock);
            session.disableChunks();
        }
        int selected = client.database();
        boolean selectedResp3 = client.resp3();
        client.database(database);
        client.resp3(resp3);
        session.run(words);
        if (database != selected) {
            client.database(selected);
        }
        if (resp3 != selectedResp3) {
            client.resp3(selectedResp3);
        }
        return session;
    }

    @Override
    public void write(Reply reply, ByteBuf out) {
        Owner owner = reply.tag() == null ? owners.poll() : null;
        if (owner instanceof SessionCommand command) {
            write(Objects.requireNonNull(session), command, reply, out);
        } else if (owner instanceof Verbs verbs && verbs.run != null) {
            runs.write(verbs.run, reply, out);
        } else {
            client.recordAcks(reply);
            ReplyEncoder.encode(reply, out);
        }
    }

    private void write(Session from, SessionCommand owner, Reply reply, ByteBuf out) {
        byte[] resp = completedReply(from, reply, out.alloc());
        isInReply |= takeParts(from, owner);
        if (resp != null) {
            boolean isVerbReply = owner.options.verb() == Verb.WATCH
                    && (reply.isError() || RespValue.errorIn(resp) == null);
            ReplyEncoder.encode(
                    isVerbReply ? reply : TextReplies.of(resp, owner.raw).withTag(owner.tag), out);
        }
    }

    /** Returns the command's reply in RESP; null if it needs more replies. The buffer is off-heap, because it may be large. */
    private static byte @Nullable [] completedReply(
            Session session, Reply reply, ByteBufAllocator allocator) {
        ByteBuf resp = allocator.buffer();
        try {
            return session.write(reply, resp) ? ByteBufUtil.getBytes(resp) : null;
        } finally {
            resp.release();
        }
    }

    /** A push cannot be mistaken for a reply. */
    @Override
    public boolean acceptsMessages() {
        return true;
    }

    @Override
    public void write(Message message, ByteBuf out) {
        if (message.kind() != Message.Kind.INVALIDATION) {
            PushEncoder.encode(Push.of(message), out);
        }
    }

    @Override
    public boolean isPaused() {
        return unsent.isEmpty()
                && (delayed != null && login.waitsForUsers()
                        || session != null && session.mustWait());
    }

    @Override
    public boolean isInReply() {
        return isInReply;
    }

    @Override
    public boolean isPartOfCommand() {
        return isPartOfCommand;
    }

    @Override
    public boolean isBetweenCommands() {
        return unsent.isEmpty() && !runs.holdsRequest();
    }

    @Override
    public @Nullable Refusal onEndOfInput(ByteBuf in) {
        return decoder.onEndOfInput(in);
    }

    private long sessionBytes() {
        return session == null ? 0 : session.heldBytes();
    }

    @Override
    public long announcedBytes() {
        return decoder.announcedBytes();
    }

    @Override
    public long heldBytes() {
        return decoder.heldBytes()
                + sessionBytes()
                + runs.heldBytes()
                + (delayed == null ? 0 : delayed.valueBytes());
    }

    @Override
    public Refusal closeOutOfMemory() {
        return decoder.closeOutOfMemory();
    }

    @Override
    public void close() {
        decoder.close();
        if (session != null) {
            session.transaction().discard();
        }
    }
}
