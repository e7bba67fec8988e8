package io.ringkv.redis.state;

import io.ringkv.redis.command.Command;
import io.ringkv.redis.wire.RespWriter;

import java.util.List;
import java.util.stream.Stream;

/** A module of Redis 8 that is built in. Programs look for its name before they use its commands. */
public enum RedisModule {
    BLOOM("bf", "bf."),
    JSON("ReJSON", "json."),
    SEARCH("search", "ft.");

    public static final List<RedisModule> ALL = List.of(values());

    private static final int VERSION = 80_400;

    private final String title;
    private final String commandPrefix;

    RedisModule(String title, String commandPrefix) {
        this.title = title;
        this.commandPrefix = commandPrefix;
    }

    /** Whether the module with this name, in any case, has the command. */
    public static boolean has(String module, Command command) {
        return Stream.of(values())
                .anyMatch(each -> each.title.equalsIgnoreCase(module)
                        && command.name().startsWith(each.commandPrefix));
    }

    /** Writes the list for {@code MODULE LIST} and {@code HELLO}. */
    public static void write(List<RedisModule> modules, RespWriter out) {
        out.array(modules.size());
        for (RedisModule module : modules) {
            out.map(4);
            out.bulk("name");
            out.bulk(module.title);
            out.bulk("ver");
            out.integer(VERSION);
            out.bulk("path");
            out.bulk("");
            out.bulk("args");
            out.array(0);
        }
    }

    public String infoLine() {
        return "name=" + title + ",ver=" + VERSION
                + ",api=1,filters=0,usedby=[],using=[],options=[]";
    }
}
