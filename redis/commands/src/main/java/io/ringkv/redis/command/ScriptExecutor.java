package io.ringkv.redis.command;

import io.ringkv.hashing.Slots;
import io.ringkv.model.access.Denial;
import io.ringkv.model.access.User;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Serves {@code redis.call} for one run of a script: checks that the script may use the command, then executes it like any other.
 */
public final class ScriptExecutor {

    /** What a script needs of its node besides the keys. */
    public interface Node {

        /** Takes a command that is about to be executed. */
        void onCall(int database, Args args);

        void onDenial(Denial denial);

        /** Takes a command that was not executed because of this error. */
        void onRejection(Command command, String error);

        /** Returns the reply to {@code INFO} or {@code PUBSUB} in RESP. */
        byte[] query(Args args, boolean resp3);
    }

    private final CommandTable table;
    private final CommandExecutor executor;
    private final boolean readOnly;
    private final @Nullable User user;
    private final Node node;

    /** The database that the script has selected. */
    private KeyStore keys;

    private boolean refusesGrowth;

    /** @param user whose permissions the script has; null if it may do everything */
    public ScriptExecutor(
            CommandTable table,
            CommandExecutor executor,
            KeyStore keys,
            boolean readOnly,
            @Nullable User user,
            Node node) {
        this.table = table;
        this.executor = executor;
        this.keys = keys;
        this.readOnly = readOnly;
        this.user = user;
        this.node = node;
    }

    /** Refuses the commands that need space, unless the script has written before. */
    public void refuseGrowth() {
        refusesGrowth = true;
    }

    /** Returns the reply in RESP. */
    public byte[] call(List<byte[]> words, boolean resp3) {
        Command command = table.find(words);
        Args args;
        try {
            args = validate(command, words);
        } catch (RespException e) {
            if (command != null) {
                node.onRejection(command, e.error());
            }
            return executor.error(e.error());
        }
        // As in Redis, a script that has begun to write may finish.
        refusesGrowth &= !args.command().has(Flag.WRITE);
        try {
            if (waitsForReplicas(args.command())) {
                // The script's writes are stored only when it ends.
                return ascii(args.name().equals("wait") ? ":0\r\n" : "*2\r\n:0\r\n:0\r\n");
            }
            if (args.name().equals("select")) {
                keys = new Keyspace(keys).inDatabase(args.database(1)).store();
            }
            node.onCall(Slots.databaseOf(keys.slot()), args);
            return isQuery(args.command())
                    ? node.query(args, resp3)
                    : executor.execute(args, true, new Keyspace(keys), resp3);
        } catch (RespException e) {
            return executor.error(e.error());
        }
    }

    /** Serves {@code redis.acl_check_cmd}. */
    public byte[] checkPermission(List<byte[]> words) {
        Command command = table.find(words);
        if (command == null) {
            return executor.error("ERR Invalid command passed to redis.acl_check_cmd()");
        }
        if (!command.accepts(words.size())) {
            return executor.error("ERR Wrong number of args calling Redis command from script");
        }
        return ascii(denialOf(new Args(command, words)) == null ? "#t\r\n" : "#f\r\n");
    }

    private static byte[] ascii(String reply) {
        return reply.getBytes(StandardCharsets.US_ASCII);
    }

    private static boolean waitsForReplicas(Command command) {
        return command.name().equals("wait") || command.name().equals("waitaof");
    }

    private static boolean isQuery(Command command) {
        return !command.isData()
                && !(command.handler() instanceof Handler.Local)
                && (command.name().equals("info") || command.name().startsWith("pubsub|"));
    }

    private static boolean publishes(Command command) {
        return command.channels() == Declaration.Channels.FIRST;
    }

    private Args validate(@Nullable Command command, List<byte[]> words) throws RespException {
        int bytesMax = keys.valueBytesMax();
        for (int i = 0; i < words.size(); i++) {
            if (words.get(i).length > bytesMax) {
                throw RespException.valueTooLong();
            }
        }
        if (command == null) {
            throw new RespException("ERR Unknown Redis command called from script");
        }
        if (!command.accepts(words.size())) {
            throw new RespException("ERR Wrong number of args calling Redis command from script");
        }
        if (readOnly && (command.has(Flag.WRITE) || publishes(command))) {
            throw new RespException("ERR Write commands are not allowed from read-only scripts.");
        }
        Handler handler = command.handler();
        if (command.has(Flag.NOSCRIPT)
                || !(handler instanceof Handler.Data
                        || handler instanceof Handler.Local
                        || KeylessCommands.includes(command)
                        || isQuery(command)
                        || waitsForReplicas(command))) {
            throw new RespException("ERR This Redis command is not allowed from script");
        }
        Args args = new Args(command, words);
        authorize(args);
        if (refusesGrowth && command.has(Flag.DENYOOM)) {
            throw new RespException(RespException.OUT_OF_MEMORY);
        }
        if (!reachesAll(args.keys())) {
            throw new RespException(
                    "CROSSSLOT Script attempted to access keys that do not hash to the same slot; give"
                            + " them a common {tag}, and name one as KEYS[1]");
        }
        return args;
    }

    private boolean reachesAll(List<byte[]> named) {
        for (int i = 0; i < named.size(); i++) {
            if (!keys.reaches(named.get(i))) {
                return false;
            }
        }
        return true;
    }

    private @Nullable Denial denialOf(Args args) {
        return user == null
                ? null
                : CommandPermissions.denial(user, args, Slots.databaseOf(keys.slot()));
    }

    private void authorize(Args args) throws RespException {
        Denial denial = denialOf(args);
        if (denial != null) {
            node.onDenial(denial);
            throw new RespException("ERR The user executing the script can't "
                    + switch (denial.kind()) {
                        case COMMAND -> "run this command or subcommand";
                        case KEY ->
                            "access at least one of the keys mentioned in the command arguments";
                        case CHANNEL -> "publish to the specified channel";
                        case DATABASE -> "access database " + denial.name();
                    });
        }
    }
}
