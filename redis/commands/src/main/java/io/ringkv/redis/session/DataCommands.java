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

/** Sends a command on keys to the primary of their slot, or to the transaction manager. With {@code relaxed}, some commands are split by its node instead. */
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
            session.send(split(args, client), ReplyHandlers.RAW);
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

    /** A small write is passed on at once, so the later commands of its pipeline need not wait for it. */
    private static Request split(Args args, ClientState client) throws RespException {
        if (client.clusterMode()) {
            throw new RespException(KeyRouting.CROSS_SLOT);
        }
        // Tracking and the options of the text protocol need a request for each slot.
        boolean isAtOnce = args.writes()
                && PerPrimaryRequests.accepts(args)
                && client.tracking() == null
                && !client.noTouch()
                && !client.usesText()
                && !client.isServerBusy();
        Request call = inClientProtocol(args, client.resp3());
        return client.isInServer()
                ? call.toBuilder()
                        .option(isAtOnce ? Option.PER_PRIMARY : Option.SPLIT)
                        .build()
                : call;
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

    /**
     * Reading or writing one string without options takes the short path: the verbs {@code GET} and {@code PUT}, which
     * need no executor. Returns null for anything else.
     */
    private static @Nullable Request asVerb(Command command, List<byte[]> words) {
        return switch (command.name()) {
            case "get" -> words.size() == 2 ? Request.of(Verb.GET, words.get(1), null) : null;
            case "set" ->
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
