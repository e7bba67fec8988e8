package io.ringkv.protocol.resp;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The one table of Redis commands that this build has. {@code COMMAND} lists it, and clients of a cluster find the keys
 * of a command by it. Any other name is an unknown command.
 */
enum RespCommand {
    GET(2, "readonly fast", 1, 1, 1, StringCommands::get),
    SET(-3, "write denyoom", 1, 1, 1, StringCommands::set),
    SETNX(3, "write denyoom fast", 1, 1, 1, StringCommands::setnx),
    SETEX(4, "write denyoom", 1, 1, 1, StringCommands::setex),
    PSETEX(4, "write denyoom", 1, 1, 1, StringCommands::setex),
    GETSET(3, "write denyoom fast", 1, 1, 1, StringCommands::getset),
    GETDEL(2, "write fast", 1, 1, 1, StringCommands::getdel),
    GETEX(-2, "write fast", 1, 1, 1, StringCommands::getex),
    MGET(-2, "readonly fast", 1, -1, 1, StringCommands::mget),
    MSET(-3, "write denyoom", 1, -1, 2, StringCommands::mset),
    STRLEN(2, "readonly fast", 1, 1, 1, StringCommands::strlen),
    GETRANGE(4, "readonly", 1, 1, 1, StringCommands::getrange),
    SUBSTR(4, "readonly", 1, 1, 1, StringCommands::getrange),
    APPEND(3, "write denyoom fast", 1, 1, 1, StringCommands::append),
    SETRANGE(4, "write denyoom", 1, 1, 1, StringCommands::setrange),
    INCR(2, "write denyoom fast", 1, 1, 1, CounterCommands::incr),
    DECR(2, "write denyoom fast", 1, 1, 1, CounterCommands::incr),
    INCRBY(3, "write denyoom fast", 1, 1, 1, CounterCommands::incrby),
    DECRBY(3, "write denyoom fast", 1, 1, 1, CounterCommands::decrby),
    INCRBYFLOAT(3, "write denyoom fast", 1, 1, 1, CounterCommands::incrbyfloat),

    DEL(-2, "write", 1, -1, 1, KeyCommands::del),
    UNLINK(-2, "write fast", 1, -1, 1, KeyCommands::del),
    EXISTS(-2, "readonly fast", 1, -1, 1, KeyCommands::exists),
    TOUCH(-2, "readonly fast", 1, -1, 1, KeyCommands::exists),
    TYPE(2, "readonly fast", 1, 1, 1, KeyCommands::type),
    EXPIRE(-3, "write fast", 1, 1, 1, ExpiryCommands::expire),
    PEXPIRE(-3, "write fast", 1, 1, 1, ExpiryCommands::expire),
    EXPIREAT(-3, "write fast", 1, 1, 1, ExpiryCommands::expire),
    PEXPIREAT(-3, "write fast", 1, 1, 1, ExpiryCommands::expire),
    PERSIST(2, "write fast", 1, 1, 1, ExpiryCommands::persist),
    TTL(2, "readonly fast", 1, 1, 1, ExpiryCommands::ttl),
    PTTL(2, "readonly fast", 1, 1, 1, ExpiryCommands::ttl),
    EXPIRETIME(2, "readonly fast", 1, 1, 1, ExpiryCommands::expiretime),
    PEXPIRETIME(2, "readonly fast", 1, 1, 1, ExpiryCommands::expiretime),
    OBJECT(-2, "readonly", 2, 2, 1, KeyCommands::object),
    MEMORY(-2, "readonly", 2, 2, 1, KeyCommands::memory),

    SCAN(-2, "readonly", 0, 0, 0, ScanCommands::scan),
    KEYS(2, "readonly", 0, 0, 0, ScanCommands::keys),
    DBSIZE(1, "readonly fast", 0, 0, 0, ScanCommands::dbsize),
    RANDOMKEY(1, "readonly", 0, 0, 0, ScanCommands::randomkey),
    FLUSHDB(-1, "write", 0, 0, 0, ScanCommands::flush),
    FLUSHALL(-1, "write", 0, 0, 0, ScanCommands::flush),

    MSETNX(-3, "write denyoom", 1, -1, 2, StringCommands::msetnx),
    RENAME(3, "write", 1, 2, 1, KeyCommands::rename),
    RENAMENX(3, "write fast", 1, 2, 1, KeyCommands::rename),
    COPY(-3, "write denyoom", 1, 2, 1, KeyCommands::copy),

    MULTI(1, "noscript loading stale fast", 0, 0, 0, TransactionCommands::multi),
    EXEC(1, "noscript loading stale", 0, 0, 0, TransactionCommands::exec),
    DISCARD(1, "noscript loading stale fast", 0, 0, 0, TransactionCommands::discard),
    WATCH(-2, "noscript loading stale fast", 1, -1, 1, TransactionCommands::watch),
    UNWATCH(1, "noscript loading stale fast", 0, 0, 0, TransactionCommands::unwatch),

    EVAL(-3, "noscript may_replicate", 0, 0, 0, ScriptCommands::eval),
    EVALSHA(-3, "noscript may_replicate", 0, 0, 0, ScriptCommands::eval),
    EVAL_RO(-3, "readonly noscript", 0, 0, 0, ScriptCommands::eval),
    EVALSHA_RO(-3, "readonly noscript", 0, 0, 0, ScriptCommands::eval),
    SCRIPT(-2, "noscript", 0, 0, 0, ScriptCommands::script),

    HELLO(-1, "noscript loading stale fast no_auth", 0, 0, 0, ConnectionCommands::hello),
    AUTH(-2, "noscript loading stale fast no_auth", 0, 0, 0, ConnectionCommands::auth),
    PING(-1, "fast", 0, 0, 0, ConnectionCommands::ping),
    ECHO(2, "loading stale fast", 0, 0, 0, ConnectionCommands::echo),
    SELECT(2, "loading stale fast", 0, 0, 0, ConnectionCommands::select),
    CLIENT(-2, "noscript loading stale", 0, 0, 0, ConnectionCommands::client),
    RESET(1, "noscript loading stale fast no_auth", 0, 0, 0, ConnectionCommands::reset),
    QUIT(-1, "noscript loading stale fast no_auth", 0, 0, 0, ConnectionCommands::quit),
    WAIT(3, "noscript", 0, 0, 0, ConnectionCommands::await),

    CLUSTER(-2, "", 0, 0, 0, ClusterCommands::cluster),
    READONLY(1, "loading stale fast", 0, 0, 0, ClusterCommands::readonly),
    READWRITE(1, "loading stale fast", 0, 0, 0, ClusterCommands::readwrite),
    ASKING(1, "fast", 0, 0, 0, ClusterCommands::asking),

    ACL(-2, "noscript loading stale", 0, 0, 0, AclCommands::acl),
    COMMAND(-1, "loading stale", 0, 0, 0, ServerCommands::command),
    CONFIG(-2, "admin noscript loading stale", 0, 0, 0, ServerCommands::config),
    INFO(-1, "loading stale", 0, 0, 0, ServerCommands::info),
    SLOWLOG(-2, "admin loading stale", 0, 0, 0, ServerCommands::slowlog),
    TIME(1, "loading stale fast", 0, 0, 0, ServerCommands::time);

    /** Carries out a command, or throws the error that refuses it. */
    @FunctionalInterface
    interface Handler {
        void run(Call call) throws RespException;
    }

    private static final int NAME_BYTES_MAX = 128;

    /** Other clients wait while a command becomes requests, about a microsecond for each key. */
    static final int KEYS_MAX = 100_000;

    private final String lower = name().toLowerCase(Locale.ROOT);
    private final byte[] ascii = lower.getBytes(StandardCharsets.US_ASCII);
    private final int arity;
    private final List<String> flags;
    private final int firstKey;
    private final int lastKey;
    private final int keyStep;
    private final Handler handler;

    RespCommand(int arity, String flags, int firstKey, int lastKey, int keyStep, Handler handler) {
        this.arity = arity;
        this.flags = flags.isEmpty() ? List.of() : List.of(flags.split(" "));
        this.firstKey = firstKey;
        this.lastKey = lastKey;
        this.keyStep = keyStep;
        this.handler = handler;
    }

    private static final RespCommand[] ALL = values();

    /** Returns the command of this name in any case, or null. */
    static @Nullable RespCommand find(byte[] name) {
        for (RespCommand command : ALL) {
            if (command.isNamed(name)) {
                return command;
            }
        }
        return null;
    }

    private boolean isNamed(byte[] name) {
        boolean same = name.length == ascii.length;
        for (int i = 0; same && i < ascii.length; i++) {
            boolean capital = name[i] >= 'A' && name[i] <= 'Z';
            same = (capital ? name[i] + 0x20 : name[i]) == ascii[i];
        }
        return same;
    }

    static void run(Call call) throws RespException {
        RespCommand command = find(call.bytes(0));
        if (command == null || !command.takes(call.count())) {
            RespException refusal = command == null ? unknown(call) : wrongNumber(command.lower);
            call.transaction().spoil();
            if (command == EXEC && call.transaction().isOpen()) {
                call.transaction().end();
                throw new RespException("EXECABORT Transaction discarded because of: "
                        + refusal.words().substring("ERR ".length()));
            }
            throw refusal;
        }
        if (!call.login().isFree()) {
            CommandRights.require(call, command);
        }
        if (call.transaction().isOpen() && !command.runsInMulti()) {
            if (call.count() > 1 && !Subcommands.take(command, call.word(1))) {
                call.transaction().spoil();
                throw unknownSubcommand(call);
            }
            call.transaction().queue(call);
            call.answer(to -> to.simple("QUEUED"));
            return;
        }
        if (call.count() == 2 && Subcommands.has(command) && call.word(1).equals("help")) {
            Subcommands.list(command, call);
        } else {
            command.handler.run(call);
        }
    }

    static boolean hasTooManyKeys(Call call) {
        RespCommand command = find(call.bytes(0));
        return command != null
                && command.lastKey < 0
                && (call.count() - 1) / command.keyStep > KEYS_MAX;
    }

    /** Whether the command is carried out at once, also between MULTI and EXEC. */
    private boolean runsInMulti() {
        return switch (this) {
            case MULTI, EXEC, DISCARD, WATCH, RESET, QUIT -> true;
            default -> false;
        };
    }

    /** Whether the command takes so many arguments, its name included. */
    boolean takes(int count) {
        return arity < 0 ? count >= -arity : count == arity;
    }

    /**
     * Returns the keys of a command.
     *
     * @param from the place of the command's name among the arguments
     */
    List<byte[]> keysIn(Call call, int from) {
        int count = call.count() - from;
        int last = lastKey < 0 ? count + lastKey : Math.min(lastKey, count - 1);
        List<byte[]> keys = new ArrayList<>();
        for (int i = firstKey; firstKey > 0 && i <= last; i += keyStep) {
            keys.add(call.bytes(from + i));
        }
        return keys;
    }

    static RespException wrongNumber(String command) {
        return new RespException("ERR wrong number of arguments for '" + command + "' command");
    }

    static RespException unknownSubcommand(Call call) {
        return new RespException("ERR unknown subcommand '" + shown(call.text(1), NAME_BYTES_MAX)
                + "'. Try " + call.text(0).toUpperCase(Locale.ROOT) + " HELP.");
    }

    private static RespException unknown(Call call) {
        StringBuilder arguments = new StringBuilder();
        for (int i = 1; i < call.count() && arguments.length() < NAME_BYTES_MAX; i++) {
            int left = NAME_BYTES_MAX - arguments.length();
            arguments.append('\'').append(shown(call.text(i), left)).append("' ");
        }
        return new RespException("ERR unknown command '" + shown(call.text(0), NAME_BYTES_MAX)
                + "', with args beginning with: " + arguments);
    }

    private static String shown(String text, int max) {
        return text.length() > max ? text.substring(0, max) : text;
    }

    String lower() {
        return lower;
    }

    int arity() {
        return arity;
    }

    List<String> flags() {
        return flags;
    }

    int firstKey() {
        return firstKey;
    }

    int lastKey() {
        return lastKey;
    }

    int keyStep() {
        return keyStep;
    }
}
