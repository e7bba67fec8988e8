package io.ringkv.redis;

import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Level;

import org.jspecify.annotations.Nullable;

import java.util.function.LongConsumer;

/**
 * Decides when each request of a connection may start. A connection has requests in flight to one {@link Destination}
 * only, which keeps their order. A request for another destination waits until all earlier ones have their replies.
 *
 * <pre>
 *   request                                relaxed        strict
 *   one slot of database 0                 SLOTS          ORDERED
 *   the same, but maybe undeclared keys    ORDERED        ORDERED
 *   several slots of database 0            TRANSACTIONS   ORDERED
 *   MGET, a large MSET, and their like     SPLIT          ORDERED
 *   one of databases 1-15                  DATABASE       DATABASE
 *   several databases                      TRANSACTIONS   TRANSACTIONS, or ORDERED if it starts in database 0
 *   scan, flush, PUBLISH, users, settings  CLUSTER        CLUSTER
 *   searches                               SEARCH         SEARCH
 *   anything else, and level one           SLOTS          SLOTS
 * </pre>
 *
 * A change of the setting is only another change of the destination. A run, which the session has marked as ordered, stays so.
 */
public final class Sequencer {

    private enum Destination {
        /** Each slot orders its own requests, and {@link PushOrder} has pushes wait for the data before them. */
        SLOTS,
        /** The node orders the requests for all slots of database 0. */
        ORDERED,
        /** A database that is a single slot. Each is a destination of its own. */
        DATABASE,
        /** The node splits the commands, and orders them among each other. */
        SPLIT,
        /** The transaction manager. */
        TRANSACTIONS,
        /** All primaries, all subscribers or a coordinator. Each verb is a destination of its own. */
        CLUSTER,
        /** The search indexes. Each change of their definitions is a destination of its own. */
        SEARCH
    }

    private final PushOrder pushes = new PushOrder();

    // Where the requests in flight have gone
    private Destination destination = Destination.SLOTS;
    private int database;

    /** With relaxed, the slot of the last script that went to {@link Destination#ORDERED}; otherwise -1. */
    private int scriptSlot = -1;

    private Verb verb = Verb.PING;
    private boolean writes;

    private @Nullable AnyRequest waiting;

    /**
     * Returns whether the request may go on to {@link #start}. If not, it is kept for {@link #release}, and no further
     * request may be read until then.
     */
    public boolean tryAdmit(
            Actor actor, AnyRequest request, boolean othersInFlight, boolean isStrict) {
        Destination next;
        int nextDatabase = 0;
        int nextScriptSlot = -1;
        if (request instanceof DataRequest onKeys) {
            nextDatabase = onKeys.database();
            boolean isOrdered = isStrict || onKeys.isOrdered() || nextDatabase != 0;
            boolean followsScript = !isOrdered && needsOrderOfScript(actor, onKeys, othersInFlight);
            next = isOrdered || followsScript
                    ? strictDestination(onKeys)
                    : relaxedDestination(onKeys);
            nextScriptSlot = followsScript && next == Destination.ORDERED ? onKeys.slot() : -1;
        } else if (othersInFlight
                && (isStrictDestination() ? isIndependent(request) : isReportAfterCount(request))) {
            return true;
        } else {
            next = keylessDestination(request);
        }

        if (othersInFlight && !mayJoin(next, nextDatabase, request)) {
            waiting = request;
            return false;
        }
        destination = next;
        database = nextDatabase;
        scriptSlot = nextScriptSlot;
        verb = request.verb();
        writes = request.writes();
        return true;
    }

    /** Nothing may overtake a script whose keys are unknown. A request for its slot can follow it without a round trip. */
    private boolean needsOrderOfScript(Actor actor, DataRequest request, boolean othersInFlight) {
        if (request.isCrossSlot() || request.isSplit()) {
            return false;
        }
        return othersInFlight && scriptSlot >= 0 && request.slot() == scriptSlot
                || request.action().hasScript() && actor.mayUseUndeclaredKeys(request);
    }

    private boolean isStrictDestination() {
        return destination == Destination.ORDERED || destination == Destination.DATABASE;
    }

    /** These use no keys. A TRACK precedes each read of a caching client, and a SCRIPT KILL must not wait for its script. */
    private static boolean isIndependent(AnyRequest request) {
        return request.verb() == Verb.TRACK
                || request.verb() == Verb.SCRIPT
                || request.verb() == Verb.PING;
    }

    /** An {@code INFO} consists of the node's reports and a count of the keys, none of which changes anything. */
    private boolean isReportAfterCount(AnyRequest request) {
        return verb == Verb.COUNT && (request.verb() == Verb.INFO || request.verb() == Verb.STATS);
    }

    private boolean mayJoin(Destination next, int nextDatabase, AnyRequest request) {
        if (next == Destination.SPLIT) {
            // The node keeps a split read behind earlier requests. Its repetition would see later
            // writes, so those wait here.
            return request.writes()
                    ? destination == next && writes
                    : destination == next
                            || destination == Destination.SLOTS && pushes.deferredBytes() == 0;
        }
        return next == destination
                && (next != Destination.DATABASE || nextDatabase == database)
                && (next != Destination.CLUSTER || request.verb() == verb)
                && (next != Destination.SEARCH || !writes && !request.writes())
                && !pushes.mustPauseFor(request);
    }

    private static Destination strictDestination(DataRequest request) {
        if (isUnordered(request)) {
            return relaxedDestination(request);
        }
        if (request.blocks()) {
            // Its attempts are requests of the node, which no destination orders with those of the
            // client.
            return Destination.SLOTS;
        }
        if (request.database() == 0) {
            return Destination.ORDERED;
        }
        return request.isCrossSlot() && !request.isOrdered()
                ? Destination.TRANSACTIONS
                : Destination.DATABASE;
    }

    /** The request opts out, reads a chunk of an earlier reply, or was made for splitting before the setting changed. */
    private static boolean isUnordered(DataRequest request) {
        return request.route().level() == Level.ONE
                || request.route().followsRedirects()
                || request.readsChunk()
                || request.isPerPrimary()
                || request.isSplit();
    }

    private static Destination relaxedDestination(DataRequest request) {
        if (request.isCrossSlot()) {
            return Destination.TRANSACTIONS;
        }
        if (request.isSplit()) {
            return Destination.SPLIT;
        }
        return request.action() instanceof BatchAction batch
                        && batch.anyPart(part -> part.keyCount() == 0)
                ? Destination.CLUSTER
                : Destination.SLOTS;
    }

    /**
     * A scan or a flush reaches the slots one after the other. A subscriber expects the writes before a message to be visible. The
     * invalidations that the PING of a caching client waits for can be written only after all earlier replies.
     */
    private static Destination keylessDestination(AnyRequest request) {
        if (request.invocation() instanceof Args args) {
            if (args.command().group() == CommandGroup.SEARCH) {
                return Destination.SEARCH;
            }
            return args.writes() || args.name().equals("ping")
                    ? Destination.CLUSTER
                    : Destination.SLOTS;
        }
        return switch (request.verb()) {
            case SCAN, COUNT, DELETE_ALL, WAIT_SYNC, SET_USER, DELETE_USER, LIBRARIES, SET_CONFIG ->
                Destination.CLUSTER;
            default -> Destination.SLOTS;
        };
    }

    /**
     * Passes the request that was admitted last to the actor, or defers it until {@link #startDeferred}.
     *
     * @param keepsOrder false after {@code HELLO --ooo}, which leaves only the cross-slot transactions in order
     */
    public void start(
            long now,
            Actor actor,
            long connection,
            long sequence,
            AnyRequest request,
            boolean keepsOrder) {
        if (!(request instanceof DataRequest onKeys)) {
            actor.request(now, connection, sequence, (Request) request);
        } else if (destination == Destination.SPLIT
                ? keepsOrder
                : isStrictDestination() && (keepsOrder || onKeys.isCrossSlot())) {
            actor.keyRequest(now, connection, sequence, onKeys.withOrder(true));
        } else if (!keepsOrder || pushes.tryStart(sequence, onKeys)) {
            actor.keyRequest(now, connection, sequence, onKeys);
        }
    }

    public void replied(long sequence) {
        pushes.replied(sequence);
    }

    public boolean canStartDeferred() {
        return pushes.hasReady();
    }

    public void startDeferred(long now, Actor actor, long connection) {
        pushes.startReady(
                (request, sequence) -> actor.keyRequest(now, connection, sequence, request));
    }

    /** Drops the deferred requests, and passes on their sequences. */
    public void abandonDeferred(LongConsumer dropped) {
        pushes.abandon(dropped);
    }

    public boolean hasWaitingRequest() {
        return waiting != null;
    }

    /** Returns the memory that the waiting and deferred requests take. */
    public long heldBytes() {
        return pushes.deferredBytes() + (waiting == null ? 0 : waiting.valueBytes());
    }

    /** Removes and returns the waiting request, if there is one. */
    public @Nullable AnyRequest release() {
        AnyRequest next = waiting;
        waiting = null;
        return next;
    }
}
