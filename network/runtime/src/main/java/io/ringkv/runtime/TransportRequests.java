package io.ringkv.runtime;

import io.netty.channel.Channel;
import io.ringkv.model.access.Login;
import io.ringkv.model.access.User;
import io.ringkv.model.request.SyncHandshake;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.auth.PasswordRequests;

import java.util.Objects;

/** Serves those requests of an inbound connection that do not go straight to the actor. */
final class TransportRequests {
    private final AcceptedConnection connection;
    private final Connections owner;
    private final Login login;
    private final String clientAddress;
    private final boolean loopback;
    private boolean awaitsPasswordCheck;
    private boolean sendsSnapshot;

    TransportRequests(
            AcceptedConnection connection,
            Connections owner,
            Login login,
            String clientAddress,
            boolean loopback) {
        this.connection = connection;
        this.owner = owner;
        this.login = login;
        this.clientAddress = clientAddress;
        this.loopback = loopback;
    }

    boolean awaitsPasswordCheck() {
        return awaitsPasswordCheck;
    }

    boolean sendsSnapshot() {
        return sendsSnapshot;
    }

    private boolean mayHaveLeft() {
        return connection.isInputClosed() || connection.closing();
    }

    /** Returns false if the request is for the actor. */
    boolean tryServe(long sequence, Request request, boolean isServer) {
        if (request.verb().secret() && !isServer) {
            servePasswordRequest(sequence, request);
            return true;
        }
        if (request.verb() == Verb.RUN_AS && isServer) {
            owner.inProcess().runAs(request, reply -> connection.sendReply(sequence, reply));
            return true;
        }
        SyncHandshake handshake = SyncHandshake.of(request);
        if (handshake != null && owner.shards().snapshots() != null) {
            connection.sendReply(
                    sequence,
                    startSnapshot(
                            handshake, Objects.requireNonNull(owner.shards().snapshots())));
            return true;
        }
        NodeWideRequests nodeWide = owner.shards().handlerOf(request);
        if (nodeWide != null) {
            var unused = nodeWide.execute(request)
                    .thenAcceptAsync(
                            reply -> owner.turns()
                                    .input(any -> connection.sendReply(sequence, reply)),
                            owner.loop());
            return true;
        }
        Reply local = owner.localReplies().replyTo(request, loopback || isServer);
        if (local != null) {
            connection.sendReply(sequence, local);
            if (request.verb() == Verb.QUIT) {
                connection.closeAfterReplies();
            }
            return true;
        }
        return false;
    }

    /** After an OK, which the client does not get, the connection carries only the snapshot. */
    private Reply startSnapshot(SyncHandshake handshake, SnapshotSender snapshots) {
        Channel channel = connection.channelForRawReply();
        if (channel == null) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT,
                    "SYNC needs a Redis connection without pending replies; use redis-cli --rdb, or kv export --format=rdb");
        }
        if (!snapshots.tryStart(handshake, new RawReply(channel, clientAddress))) {
            return Reply.error(
                    ErrorCode.OVERLOADED,
                    "this node is sending other snapshots; try again when one is complete");
        }
        connection.blockReading();
        sendsSnapshot = true;
        return Reply.ok();
    }

    /**
     * Stops reading until the password request has finished, because its result determines the permissions of the next
     * request.
     */
    private void servePasswordRequest(long sequence, Request request) {
        connection.blockReading();
        awaitsPasswordCheck = true;
        String host = clientAddress.substring(0, Math.max(0, clientAddress.lastIndexOf(':')));
        var client = new PasswordRequests.Client(host, this::mayHaveLeft, next -> {
            awaitsPasswordCheck = false;
            connection.unblockReading();
            if (next instanceof Request hashedRequest && !connection.closing()) {
                owner.turns()
                        .input(actor -> actor.request(
                                System.nanoTime(), connection.id(), sequence, hashedRequest));
            } else if (next instanceof Refusal refusal && refusal.reply() != null) {
                if (refusal.reply().isError(ErrorCode.NOT_LOGGED_IN)) {
                    String user = request.argumentCount() == 1 ? User.DEFAULT : request.argument(0);
                    connection.client().logFailedLogin(user, login);
                }
                connection.sendReply(sequence, refusal.reply());
            }
            connection.checkResume();
        });
        owner.passwordRequests().handle(login, request, client);
    }
}
