package io.ringkv.redis.sentinel;

import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.CommandTable;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.server.ClientCommands;
import io.ringkv.redis.server.ConnectionCommands;
import io.ringkv.redis.server.PubSubCommands;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.session.SessionHandler;

import java.util.List;
import java.util.stream.Stream;

/** The commands of the Sentinel port. None of them reaches data or changes the cluster. */
public final class SentinelCommands {

    private static final List<String> SHARED = List.of(
            "hello",
            "auth",
            "ping",
            "quit",
            "subscribe",
            "psubscribe",
            "unsubscribe",
            "punsubscribe");

    private static final List<Command> OWN = CommandGroup.SERVER.of(
            ClientCommands.identification(),
            query("INFO [section...]", -1),
            query("ROLE", 1),
            Declaration.container(
                    "SENTINEL",
                    query("GET-MASTER-ADDR-BY-NAME name", 3)
                            .summary("Returns the address of the node that clients should use."),
                    query("MASTER name", 3).summary("Describes that node."),
                    query("MASTERS", 2).summary("Describes that node once for each name."),
                    query("SENTINELS name", 3).summary("Lists the other live Sentinels."),
                    query("REPLICAS name", 3).summary("Lists the replica ports of the live nodes."),
                    query("SLAVES name", 3).summary("Is an older name of REPLICAS."),
                    query("CKQUORUM name", 3).summary("Checks whether a failover is possible."),
                    query("MYID", 2).summary("Returns the id of this node.")));

    public static final CommandTable TABLE = new CommandTable(Stream.concat(
                    OWN.stream(),
                    Stream.concat(ConnectionCommands.ALL.stream(), PubSubCommands.ALL.stream())
                            .filter(command -> SHARED.contains(command.name())))
            .toList());

    private SentinelCommands() {}

    /** Declares a command that {@link Discovery} answers. */
    private static Declaration query(String syntax, int arity) {
        return SessionHandler.session(
                syntax, arity, call -> call.send(List.of(call.toNode()), ReplyHandlers.RAW));
    }
}
