package io.ringkv.redis.session;

import io.ringkv.redis.clients.Tracking;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.wire.RespException;

import java.util.List;
import java.util.Objects;

/** Sends a command on keys to the primary of their slot, or to the transaction manager. With {@code relaxed}, some commands are split by its node instead. */
final class DataCommands {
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
        boolean crossesSlots = staysWhole
                && (!inOneSlot || !client.clusterMode() && args.usesOtherSlots(client.database()));
        DataRequest request = staysWhole || inOneSlot || session.isPreparingExec()
                ? whole(args, crossesSlots, session)
                : split(args, client);
        session.send(
                request,
                session.isPreparingExec() ? ReplyHandlers.RAW : handlerOf(request, session));
    }

    /** Returns the handler for a command that has a reply of its own. The replies that may be merged never come in chunks. */
    static ReplyHandler handlerOf(DataRequest request, Session session) {
        CommandAction command = (CommandAction) request.action();
        return command.writes() || command.args().command().merge() != null
                ? ReplyHandlers.RAW
                : new ChunkedReply(request, session);
    }

    private static DataRequest whole(Args args, boolean crossesSlots, Session session)
            throws RespException {
        ClientState client = session.client();
        args.requireWithinOperationLimits(session.limits());
        return KeyRouting.requestOf(
                new CommandAction(args, client.resp3()),
                KeyRouting.scope(crossesSlots, client),
                client);
    }

    /** A small write is passed on at once, so the later commands of its pipeline need not wait for it. */
    private static DataRequest split(Args args, ClientState client) throws RespException {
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
        return KeyRouting.requestOf(
                new CommandAction(args, client.resp3()),
                isAtOnce ? Route.Scope.PER_PRIMARY : Route.Scope.SPLIT,
                client);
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
        DataRequest request =
                whole(args, !inOneSlot && (client.clusterMode() || !waitsForAllKeys), session);
        Tracking tracking = client.tracking();
        if (tracking != null && tracking.covers(args)) {
            request = request.with(request.origin().withTracking());
        }

        session.sendAndPause(
                List.of(request),
                ReplyHandlers.andThen(ReplyHandlers.RAW, () -> client.blocked(false)));
        client.blocked(true);
    }
}
