package io.ringkv.node.warmup;

import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.actor.ClusterSecret;
import io.ringkv.protocol.actor.Network;
import io.ringkv.protocol.request.Hello;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewReplies;

/** Admits the scratch nodes, and gives them a view that never changes. */
final class FixedCoordinator implements Actor {
    private final Network network;
    private final View view;
    private final Users users;
    private final ClusterSecret secret;

    FixedCoordinator(Network network, View view, Users users, ClusterSecret secret) {
        this.network = network;
        this.view = view;
        this.users = users;
        this.secret = secret;
    }

    @Override
    public void start(long now) {
        network.enforceUsers(users);
    }

    @Override
    public void request(long now, long connection, long sequence, Request request) {
        Reply reply = switch (request.verb()) {
            case HELLO ->
                secret.admits(Hello.of(request).token()) ? Reply.ok() : ClusterSecret.REFUSAL;
            case SUBSCRIBE_VIEW, GET_VIEW -> ViewReplies.view(view, 0);
            default -> Reply.ok().with("epoch", view.epoch()).with("format", view.format());
        };
        network.sendReply(connection, sequence, reply);
    }

    @Override
    public void connected(long now, long connection) {}

    @Override
    public void reply(long now, long connection, Reply reply) {}

    @Override
    public void push(long now, long connection, Push push) {}

    @Override
    public void disconnected(long now, long connection) {}

    @Override
    public void tick(long now) {}

    @Override
    public void endTurn(long now) {}
}
