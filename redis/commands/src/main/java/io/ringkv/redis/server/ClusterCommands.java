package io.ringkv.redis.server;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Declaration.local;
import static io.ringkv.redis.command.Flag.UNRESTRICTED;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.ReplyHandler;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.session.Session;
import io.ringkv.redis.session.SessionHandler;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.List;
import java.util.function.BiConsumer;

/** {@code CLUSTER}: tells clients of a Redis Cluster which node serves which slots. */
public final class ClusterCommands {
    public static final List<Command> ALL = CommandGroup.CLUSTER.of(container(
                    "CLUSTER",
                    session("SLOTS", 2, fromView(ClusterReplies::slots))
                            .flags(UNRESTRICTED)
                            .summary("Lists the ranges of slots with their primaries."),
                    session("SHARDS", 2, fromView(ClusterReplies::shards))
                            .flags(UNRESTRICTED)
                            .summary("Lists the primaries with their slots."),
                    session(
                                    "NODES",
                                    2,
                                    fromView((cluster, out) ->
                                            out.verbatim(ClusterReplies.nodes(cluster))))
                            .summary("Lists the primaries as text."),
                    session(
                                    "INFO",
                                    2,
                                    fromView((cluster, out) ->
                                            out.verbatim(ClusterReplies.info(cluster))))
                            .flags(UNRESTRICTED)
                            .summary("Returns the state of the cluster."),
                    session("MYID", 2, ClusterCommands::myId)
                            .flags(UNRESTRICTED)
                            .summary("Returns the id of this node."),
                    local(
                                    "KEYSLOT name",
                                    3,
                                    (args, nowMs, out) -> out.integer(Slots.of(args.bytes(2))))
                            .flags(UNRESTRICTED)
                            .summary("Returns the slot of a key."),
                    session("COUNTKEYSINSLOT slot", 3, ScanCommands::countInSlot)
                            .usesDatabase()
                            .summary("Counts the keys of a slot."),
                    session("GETKEYSINSLOT slot count", 4, ScanCommands::keysInSlot)
                            .usesDatabase()
                            .summary("Lists keys of a slot."))
            .summary("Describes the cluster to clients in cluster mode."));

    private ClusterCommands() {}

    private static SessionHandler fromView(BiConsumer<ClusterNodes, RespWriter> writer) {
        return call -> call.send(Request.builder(Verb.GET_VIEW), onStorageNode((reply, out) -> {
            ClusterNodes cluster = ClusterNodes.of(reply);
            if (cluster == null) {
                out.error("CLUSTERDOWN this node has not joined its cluster yet");
            } else {
                writer.accept(cluster, out);
            }
        }));
    }

    private static void myId(Call call) throws RespException {
        call.send(
                Request.builder(Verb.GET_VIEW).option(Option.IF_NEWER, Long.MAX_VALUE),
                onStorageNode((reply, out) ->
                        out.bulk(ClusterNodes.idOf(String.valueOf(reply.field("node"))))));
    }

    /** A coordinator has a view too, but must not pose as a node of the cluster. */
    private static ReplyHandler onStorageNode(BiConsumer<Reply, RespWriter> writer) {
        return ReplyHandlers.single((reply, out) -> {
            if (reply.field("node") == null) {
                out.error(Session.NO_CLUSTER);
            } else {
                writer.accept(reply, out);
            }
        });
    }
}
