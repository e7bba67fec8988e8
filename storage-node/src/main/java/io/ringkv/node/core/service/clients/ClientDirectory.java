package io.ringkv.node.core.service.clients;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.model.actor.ClientInfo;
import io.ringkv.model.actor.Network;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.service.blocking.BlockedClients;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.clients.ClientFilter;
import io.ringkv.redis.clients.PauseOptions;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.CommandReader;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Executes {@code CLIENT LIST}, {@code KILL}, {@code UNBLOCK} and {@code PAUSE} on this node and on all nodes that it is connected to. */
final class ClientDirectory {
    private static final Reply TOO_LONG = Reply.error(
            ErrorCode.TOO_LARGE,
            "the list of clients is too long; ask each node on its cluster port");

    private final NodeConfig config;
    private final Network network;
    private final Peers peers;
    private final BlockedClients blocked;

    ClientDirectory(NodeConfig config, Network network, Peers peers, BlockedClients blocked) {

        this.config = config;
        this.network = network;
        this.peers = peers;
        this.blocked = blocked;
    }

    /** A client in cluster mode asks every node itself. */
    void request(long connection, Request request, Consumer<Reply> respond) {
        ClientInfo caller = network.client(connection);
        long callerId = caller == null ? 0 : caller.id();
        Args args = Args.of(request);
        boolean onlyThisNode = request.has(Option.FORWARDED);
        List<Peer> others = peers.all().stream()
                .filter(peer -> peer.ready() && (!onlyThisNode || config.isOfThisNode(peer.id())))
                .toList();
        Gather gather = new Gather(others.size() + 1, respond);
        Request forwarded = Request.builder(Verb.CLIENTS)
                .option(Option.POS, callerId)
                .value(RespArray.encode(args.words()))
                .build();
        others.forEach(peer -> peer.sendRequest(forwarded, gather));
        gather.reply(runHere(args, callerId));
    }

    /** Takes the request of another node. Throws IllegalArgumentException if it is malformed. */
    Reply fromPeer(Request request) {
        try {
            return runHere(
                    RedisCommands.TABLE.parse(CommandReader.parse(request.requiredValue())),
                    request.longOption(Option.POS, 0));
        } catch (RespException e) {
            throw new IllegalArgumentException(e.error(), e);
        }
    }

    private Reply runHere(Args args, long callerId) {
        List<ClientInfo> selected;
        try {
            if (args.name().equals("client|pause") || args.name().equals("client|unpause")) {
                PauseOptions pause = PauseOptions.parse(args);
                network.pauseClients(pause.nanos(), pause.onlyWrites());
                return Reply.ok().withBlock(new byte[0]);
            }
            selected = network.clients().stream()
                    .filter(ClientFilter.parse(args, callerId))
                    .toList();
        } catch (RespException e) {
            return Reply.error(ErrorCode.COMMAND_FAILED, e.error());
        }
        StringBuilder lines = new StringBuilder();
        long count = 0;
        for (ClientInfo client : selected) {
            boolean counts = true;
            switch (args.name()) {
                case "client|list" -> lines.append(client.line());
                case "client|unblock" ->
                    counts = blocked.unblock(client.connection(), args.is(3, "error", 0));
                default -> {
                    blocked.cancel(client.connection());
                    network.disconnect(
                            client.connection(),
                            client.id() == callerId ? null : "CLIENT KILL has selected it");
                }
            }
            count += counts ? 1 : 0;
        }
        return Reply.ok()
                .with("count", count)
                .withBlock(lines.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static final class Gather implements Peer.ReplyHandler {
        private final Consumer<Reply> respond;
        private final ByteBuf lines = Unpooled.buffer();
        private int missing;
        private long count;
        private @Nullable Reply error;

        Gather(int nodes, Consumer<Reply> respond) {
            this.missing = nodes;
            this.respond = respond;
        }

        @Override
        public void reply(Reply reply) {
            if (reply.isError()
                    || lines.readableBytes() + reply.blockBytes() > Limits.OPERATION_BYTES_MAX) {
                error = reply.isError() ? reply.withTag(null) : TOO_LONG;
            } else {
                count += reply.longField("count", 0);
                lines.writeBytes(Objects.requireNonNull(reply.block()));
            }
            lost();
        }

        /** A node that cannot be reached is left out, like one that was down before. */
        @Override
        public void lost() {
            if (--missing == 0) {
                respond.accept(
                        error == null
                                ? Reply.ok()
                                        .with("count", count)
                                        .withBlock(ByteBufUtil.getBytes(lines))
                                : error);
            }
        }
    }
}
