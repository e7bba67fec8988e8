package io.ringkv.redis.session;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.clients.Tracking;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/** Sends a command on keys to the primary of their slot, or to the transaction manager. With {@code relaxed}, some commands are split by slot instead. */
final class DataCommands {
    private static final Request RESP3_OPTIONS =
            Request.builder(Verb.CALL).option(Option.RESP, 3).build();

    private DataCommands() {}

    static void send(Args args, Session session) throws RespException {
        ClientState client = session.client();
        args.validateKeys(session.limits());
        boolean inOneSlot = args.isInOneSlot(client.database());
        if (args.blocks() && !session.isPreparingExec()) {
            sendBlocking(args, inOneSlot, session);
            return;
        }
        Declaration.Merge merge = args.command().merge();
        // With strict, no command is split (rule O1).
        boolean staysWhole = merge == null || client.isStrict();
        if (staysWhole
                && (!inOneSlot
                        || !client.clusterMode() && args.usesOtherSlots(client.database()))) {
            session.send(KeyRouting.acrossSlots(call(args, session), client), ReplyHandlers.RAW);
            return;
        }
        if (!inOneSlot && merge != null && !session.isPreparingExec()) {
            sendSplit(args, session);
            return;
        }
        Request verb = merge == null && !session.isPreparingExec()
                ? asVerb(args.command(), args.words())
                : null;
        Request request = verb != null ? verb : call(args, session);
        if (!args.writes()
                && merge == null
                && request.verb() == Verb.CALL
                && !session.isPreparingExec()) {
            session.send(request, new ChunkedReply(request, session));
            return;
        }
        session.send(
                request,
                switch (request.verb()) {
                    case GET -> ReplyHandlers.VALUE;
                    case PUT -> ReplyHandlers.OK;
                    default -> ReplyHandlers.RAW;
                });
    }

    /** Returns the handler for a command of a run that has got a reply of its own. */
    static ReplyHandler handlerOf(Args args, boolean resp3, Session session) {
        return args.writes()
                ? ReplyHandlers.RAW
                : new ChunkedReply(inClientProtocol(args, resp3), session);
    }

    private static void sendSplit(Args args, Session session) throws RespException {
        ClientState client = session.client();
        boolean resp3 = client.resp3();
        LastCommits commits = client.lastCommits();
        boolean mayBeTorn =
                args.writes() || client.clusterMode() || KeyRouting.readsFromReplicas(client);
        // Tracking and the options of the text protocol apply to each request.
        boolean mayBeWhole = client.isInServer()
                && !client.clusterMode()
                && client.tracking() == null
                && !client.noTouch()
                && !client.usesText()
                && PerPrimaryRequests.accepts(args);
        if (mayBeWhole && args.writes() && !client.isServerBusy()) {
            session.send(PerPrimaryRequests.of(Request.call(args)), ReplyHandlers.RAW);
            return;
        }
        if (mayBeWhole && commits != null && !mayBeTorn) {
            session.send(SplitRead.perPrimary(
                    commits,
                    () -> new SlotFanOut(args, session, resp3),
                    inClientProtocol(args, resp3)));
            return;
        }
        SlotFanOut fanOut = new SlotFanOut(args, session, resp3);
        fanOut.requireWithinOperationLimits();
        if (args.writes() && fanOut.hasPartAbove(session.limits().operationBytesMax())) {
            // Its slot may refuse so much, after the other slots have applied their parts.
            session.send(KeyRouting.acrossSlots(call(args, session), client), ReplyHandlers.RAW);
        } else if (commits == null || mayBeTorn) {
            session.send(fanOut.requests(), fanOut.newMerger());
        } else {
            session.send(SplitRead.perSlot(commits, fanOut, inClientProtocol(args, resp3)));
        }
    }

    /** The node tries the keys of several slots one by one, but a move between two is a transaction. */
    private static void sendBlocking(Args args, boolean inOneSlot, Session session)
            throws RespException {
        ClientState client = session.client();
        args.blockMillis();
        boolean waitsForAllKeys = Objects.requireNonNull(args.command().blocking())
                        .waitedKeys(args)
                        .size()
                == args.keys().size();
        Request request = call(args, session);
        if (!inOneSlot && (client.clusterMode() || !waitsForAllKeys)) {
            request = KeyRouting.acrossSlots(request, client);
        }
        Tracking tracking = client.tracking();
        if (tracking != null && client.isInServer() && tracking.covers(args)) {
            request = request.toBuilder().option(Option.READ_KEYS).build();
        }
        session.sendAndPause(
                List.of(request),
                ReplyHandlers.andThen(ReplyHandlers.RAW, () -> client.blocked(false)));
        client.blocked(true);
    }

    /** Returns the request for the part of a command that is in one slot. */
    static Request request(Args part, boolean resp3) {
        Request verb = asVerb(part.command(), part.words());
        return verb != null ? verb : inClientProtocol(part, resp3);
    }

    /**
     * Reading or writing one string without options takes the short path: the verbs {@code GET} and {@code PUT}, which
     * need no executor. Returns null for anything else.
     */
    private static @Nullable Request asVerb(Command command, List<byte[]> words) {
        return switch (command.name()) {
            case "get", "mget" ->
                words.size() == 2 ? Request.of(Verb.GET, words.get(1), null) : null;
            case "set", "mset" ->
                words.size() == 3 ? Request.of(Verb.PUT, words.get(1), words.get(2)) : null;
            default -> null;
        };
    }

    private static Request call(Args args, Session session) throws RespException {
        args.requireWithinOperationLimits(session.limits());
        return inClientProtocol(args, session.client().resp3());
    }

    static Request inClientProtocol(Args args, boolean resp3) {
        Request call = Request.call(args);
        return resp3 ? call.withOptionsOf(RESP3_OPTIONS) : call;
    }
}
