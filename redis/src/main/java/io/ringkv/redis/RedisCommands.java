package io.ringkv.redis;

import io.ringkv.redis.command.CommandTable;
import io.ringkv.redis.server.AclCommands;
import io.ringkv.redis.server.ClusterCommands;
import io.ringkv.redis.server.ConnectionCommands;
import io.ringkv.redis.server.IntrospectionCommands;
import io.ringkv.redis.server.ScanCommands;
import io.ringkv.redis.server.ScriptCommands;
import io.ringkv.redis.server.ServerCommands;
import io.ringkv.redis.session.TransactionCommands;
import io.ringkv.redis.types.CounterCommands;
import io.ringkv.redis.types.ExpiryCommands;
import io.ringkv.redis.types.KeyCommands;
import io.ringkv.redis.types.StringCommands;

import java.util.List;
import java.util.stream.Stream;

/** The table of all Redis commands in this build. Building it takes a moment, so the text protocol loads it only on demand. */
public final class RedisCommands {
    public static final CommandTable TABLE = new CommandTable(Stream.of(
                    StringCommands.ALL,
                    CounterCommands.ALL,
                    KeyCommands.ALL,
                    ExpiryCommands.ALL,
                    ScanCommands.ALL,
                    TransactionCommands.ALL,
                    ScriptCommands.ALL,
                    ConnectionCommands.ALL,
                    new IntrospectionCommands(() -> RedisCommands.TABLE).all(),
                    ClusterCommands.ALL,
                    AclCommands.ALL,
                    KeyCommands.MEMORY,
                    ServerCommands.ALL)
            .flatMap(List::stream)
            .toList());

    private RedisCommands() {}

    /** Whether a command has this name, in any case. */
    public static boolean has(String name) {
        return name.indexOf('|') < 0 && TABLE.named(name) != null;
    }
}
