package io.ringkv.redis.server;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Declaration.local;
import static io.ringkv.redis.command.Flag.ADMIN;
import static io.ringkv.redis.command.Flag.DANGEROUS;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.Flag.LOADING;
import static io.ringkv.redis.command.Flag.NOSCRIPT;
import static io.ringkv.redis.command.Flag.NO_MULTI;
import static io.ringkv.redis.command.Flag.STALE;
import static io.ringkv.redis.command.Flag.UNRESTRICTED;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.model.cluster.LiveCopy;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.InfoCommand;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.state.RedisModule;
import io.ringkv.redis.state.ServerState;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.List;

/** The commands that inspect the server. */
public final class ServerCommands {
    public static final List<Command> ALL = CommandGroup.SERVER.of(
            session("INFO [section...]", -1, InfoCommand::run)
                    .flags(LOADING, STALE, DANGEROUS)
                    .summary("Returns statistics of this node."),
            PubSubCommands.MONITOR,
            session("BGSAVE [SCHEDULE]", -1, ServerCommands::bgsave)
                    .flags(ADMIN, NOSCRIPT)
                    .summary(
                            "Starts to write dir/dbfilename on a server that replaces a Redis, and otherwise a backup."),
            session("SAVE", 1, call -> call.sendAndPause(backup("RUN"), ReplyHandlers.OK))
                    .flags(ADMIN, NOSCRIPT, NO_MULTI)
                    .summary("Saves like BGSAVE, and waits until that is complete."),
            session(
                            "LASTSAVE",
                            1,
                            call -> call.reply(
                                    out -> out.integer(call.client().server().lastSaveSeconds())))
                    .flags(LOADING, STALE, FAST, DANGEROUS)
                    .categories("admin")
                    .summary(
                            "Returns the time of the last good save in seconds since 1970, or else that of the node's start."),
            session("ROLE", 1, call -> call.reply(out -> role(call.client(), out)))
                    .flags(NOSCRIPT, LOADING, STALE, FAST, DANGEROUS)
                    .categories("admin")
                    .summary(
                            "Returns master, because every node accepts writes; on the replica port, slave."),
            local("TIME", 1, ServerCommands::time)
                    .flags(LOADING, STALE, FAST, UNRESTRICTED)
                    .summary("Returns the time in seconds and microseconds since 1970."),
            local("REPLICAOF host port", 3, ServerCommands::replicaOf)
                    .flags(ADMIN, NOSCRIPT, STALE)
                    .summary("Accepts only NO ONE, which has no effect."),
            local("SLAVEOF host port", 3, ServerCommands::replicaOf)
                    .flags(ADMIN, NOSCRIPT, STALE)
                    .summary("Is an older name of REPLICAOF."),
            container(
                            "MODULE",
                            session(
                                            "LIST",
                                            2,
                                            call -> call.reply(
                                                    out -> RedisModule.write(RedisModule.ALL, out)))
                                    .flags(ADMIN, NOSCRIPT)
                                    .summary(
                                            "Lists JSON and Bloom filters under the names of Redis' modules."))
                    .summary("Lists the built-in modules."));

    private ServerCommands() {}

    private static void bgsave(Call call) throws RespException {
        if (call.count() > 2 || call.count() == 2 && !call.option(1).equals("schedule")) {
            throw RespException.syntax();
        }
        boolean isRunning = call.client().server().isSaving();
        if (isRunning && call.count() == 1) {
            throw new RespException("ERR Background save already in progress");
        }
        call.sendAndPause(
                backup("START"),
                ReplyHandlers.single((reply, out) ->
                        out.simple("Background saving " + (isRunning ? "scheduled" : "started"))));
    }

    private static List<Request> backup(String subcommand) {
        return List.of(Request.builder(Verb.BACKUP)
                .argument(subcommand)
                .argument("FILE")
                .build());
    }

    private static void role(ClientState client, RespWriter out) {
        if (client.hasReplicaRole()) {
            Member master = client.server().sentinelMaster();
            out.array(5);
            out.bulk("slave");
            out.bulk(master == null ? "?" : master.host());
            out.integer(master == null ? 0 : master.port());
            out.bulk(master == null ? "connect" : "connected");
            out.integer(0);
            return;
        }
        List<LiveCopy> online = client.server().liveCopies().stream()
                .filter(copy -> copy.state() == LiveCopy.State.ONLINE)
                .toList();
        out.array(3);
        out.bulk("master");
        out.integer(ServerState.replicationOffset(online));
        out.array(online.size());
        for (LiveCopy copy : online) {
            out.array(3);
            out.bulk(copy.host());
            out.bulk(Integer.toString(copy.port()));
            out.bulk(Long.toString(copy.offset()));
        }
    }

    private static void time(Args args, long nowMs, RespWriter out) {
        out.array(2);
        out.bulk(Long.toString(nowMs / 1000));
        out.bulk(Long.toString(nowMs % 1000 * 1000));
    }

    private static void replicaOf(Args args, long nowMs, RespWriter out) throws RespException {
        if (!args.is(1, "no", 0) || !args.is(2, "one", 0)) {
            throw new RespException(
                    "ERR a node cannot replicate another server; to copy from Redis, use kv load --from-redis");
        }
        out.ok();
    }
}
