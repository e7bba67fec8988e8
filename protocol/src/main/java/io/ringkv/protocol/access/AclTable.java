package io.ringkv.protocol.access;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The one table of commands and categories that rules can name. The categories are those of Redis 7. What has no
 * command in Redis, such as removing a node, stands here with the name of its verb.
 */
public final class AclTable {
    /** Categories, a star if every user may run the commands, and the commands with what they do with their keys. */
    private static final String TABLE = """
            read string fast: get/r mget/r strlen/-
            read string slow: getrange/r substr/r
            write string slow: set/w setex/w psetex/w mset/w setrange/w msetnx/w
            write string fast: setnx/w getset/rw getdel/rw getex/rw append/w
            write string fast: incr/rw decr/rw incrby/rw decrby/rw incrbyfloat/rw
            keyspace write slow: del/w rename/rw,w copy/r,w
            keyspace write fast: unlink/w expire/w pexpire/w expireat/w pexpireat/w persist/w renamenx/rw,w
            keyspace read fast: exists/- touch/- type/- ttl/r pttl/r expiretime/r pexpiretime/r dbsize
            keyspace read slow: object|encoding/- object|refcount/- scan randomkey follow
            read slow: memory|usage/-
            keyspace read slow dangerous: keys
            keyspace write slow dangerous: flushdb flushall
            fast transaction: multi discard watch/- unwatch
            slow transaction: exec
            slow scripting: eval/rw evalsha/rw eval_ro/r evalsha_ro/r
            slow scripting: script|load script|exists script|flush script|kill
            slow: object memory script config slowlog acl cluster|getkeysinslot
            admin slow dangerous: config|get config|set slowlog|get slowlog|len
            admin slow dangerous: acl|deluser acl|dryrun acl|getuser acl|list acl|setuser acl|users
            admin slow dangerous: accept_loss acknowledge_loss add_coordinator backup drain log_level
            admin slow dangerous: raise_epoch rebalance remove_coordinator remove_node repair set_replicas
            fast connection*: hello auth ping echo select reset quit readonly readwrite asking
            slow connection*: wait client client|id client|getname client|info client|setinfo
            slow connection*: client|setname command command|count command|docs command|getkeys command|info
            slow*: cluster cluster|countkeysinslot cluster|info cluster|keyslot cluster|myid
            slow*: cluster|nodes cluster|shards cluster|slots
            slow*: acl|cat acl|genpass acl|help acl|whoami
            slow dangerous*: info
            fast*: time
            """;

    private static final List<String> CATEGORIES = List.of(
            "keyspace",
            "read",
            "write",
            "set",
            "sortedset",
            "list",
            "hash",
            "string",
            "bitmap",
            "hyperloglog",
            "geo",
            "stream",
            "pubsub",
            "admin",
            "fast",
            "slow",
            "blocking",
            "dangerous",
            "connection",
            "transaction",
            "scripting");

    private static final Map<String, AclCommand> BY_NAME = new TreeMap<>();
    private static final List<AclCommand> ALL = read();

    private AclTable() {}

    private static List<AclCommand> read() {
        List<AclCommand> all = new ArrayList<>();
        for (String line : TABLE.split("\n", -1)) {
            int colon = line.indexOf(':');
            if (colon < 0) {
                continue;
            }
            boolean open = line.charAt(colon - 1) == '*';
            List<String> categories =
                    List.of(line.substring(0, open ? colon - 1 : colon).split(" ", -1));
            for (String word : line.substring(colon + 2).split(" ", -1)) {
                String[] parts = word.split("/", -1);
                List<String> uses =
                        parts.length == 1 ? List.of() : List.of(parts[1].split(",", -1));
                AclCommand command = new AclCommand(all.size(), parts[0], categories, uses, open);
                all.add(command);
                BY_NAME.put(command.name(), command);
            }
        }
        return List.copyOf(all);
    }

    /** Returns the command, or subcommand, of this name in lower case; null if there is none. */
    public static @Nullable AclCommand find(String name) {
        return BY_NAME.get(name);
    }

    /** Returns a command that is certainly in the table. */
    public static AclCommand get(String name) {
        AclCommand command = find(name);
        if (command == null) {
            throw new IllegalArgumentException("the table of rights lacks " + name);
        }
        return command;
    }

    static List<AclCommand> all() {
        return ALL;
    }

    /** Returns the categories of Redis 7 in its order. */
    public static List<String> categories() {
        return CATEGORIES;
    }

    public static List<AclCommand> ofCategory(String category) {
        return ALL.stream()
                .filter(command -> command.categories().contains(category))
                .toList();
    }
}
