package io.ringkv.script;

import io.ringkv.script.library.Library;
import io.ringkv.script.lua.Bytes;
import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.LuaError;
import io.ringkv.script.lua.Numbers;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;
import io.ringkv.script.lua.Values;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The {@code redis} library of scripts. */
final class RedisLibrary {
    private static final int LEVEL_MAX = 3;
    private static final int DIGEST_LENGTH = 40;
    private static final int REPLICATION_FLAGS = 3;

    private @Nullable Commands commands;
    private boolean resp3;

    void begin(Commands executor) {
        commands = executor;
        resp3 = false;
    }

    /** Releases the command executor, which references the script's rows. */
    void end() {
        commands = null;
    }

    boolean usesResp3() {
        return resp3;
    }

    Table make(Library library) {
        return library.add("call", call -> call(call, true, this::execute))
                .add("pcall", call -> call(call, false, this::execute))
                .add(
                        "acl_check_cmd",
                        call -> call(call, true, words -> commands().checkPermission(words)))
                .add("error_reply", RedisLibrary::errorReply)
                .add("status_reply", RedisLibrary::statusReply)
                .add("sha1hex", RedisLibrary::digest)
                .add("log", this::log)
                .add("setresp", this::setResp)
                .add("set_repl", RedisLibrary::setReplication)
                .add("replicate_commands", call -> Call.result(true))
                .add("breakpoint", call -> Call.result(false))
                .add("debug", call -> Call.nothing())
                .set("LOG_DEBUG", 0.0)
                .set("LOG_VERBOSE", 1.0)
                .set("LOG_NOTICE", 2.0)
                .set("LOG_WARNING", (double) LEVEL_MAX)
                .set("REPL_NONE", 0.0)
                .set("REPL_AOF", 1.0)
                .set("REPL_SLAVE", 2.0)
                .set("REPL_REPLICA", 2.0)
                .set("REPL_ALL", (double) REPLICATION_FLAGS)
                .set("REDIS_VERSION", "8.4.0")
                .set("REDIS_VERSION_NUM", (double) 0x80400)
                .table();
    }

    private byte[] execute(List<byte[]> command) {
        return commands().call(command, resp3);
    }

    private static Object[] call(Call call, boolean raises, Function<List<byte[]>, byte[]> server) {
        if (call.count() == 0) {
            return failed(
                    call, "Please specify at least one argument for this redis lib call", raises);
        }
        List<byte[]> command = new ArrayList<>(call.count());
        for (Object argument : call.arguments()) {
            if (argument instanceof Text text) {
                call.memory().chargeText(text.length());
                command.add(text.bytes().clone());
            } else if (argument instanceof Double number) {
                command.add(Numbers.shortest(number).getBytes(StandardCharsets.ISO_8859_1));
            } else {
                return failed(
                        call,
                        "Lua redis lib command arguments must be strings or integers",
                        raises);
            }
        }
        byte[] reply = server.apply(command);
        Object value = new ReplyReader(call.memory(), reply).read();
        if (raises && reply[0] == '-') {
            throw new LuaError(value);
        }
        return Call.result(value);
    }

    private Commands commands() {
        if (commands == null) {
            throw new IllegalStateException("no script is running");
        }
        return commands;
    }

    private static Object[] failed(Call call, String message, boolean raises) {
        Table error = RedisError.table(call.memory(), message);
        if (raises) {
            throw new LuaError(error);
        }
        return Call.result(error);
    }

    private static Object[] errorReply(Call call) {
        if (call.count() != 1 || !(call.get(1) instanceof Text text)) {
            return failed(call, "wrong number or type of arguments", false);
        }
        String message = text.toString();
        return Call.result(
                RedisError.table(call.memory(), message.startsWith("-") ? message : "-" + message));
    }

    private static Object[] statusReply(Call call) {
        if (call.count() != 1 || !(call.get(1) instanceof Text)) {
            return failed(call, "wrong number or type of arguments", false);
        }
        Table status = new Table(call.memory());
        status.set("ok", call.get(1));
        return Call.result(status);
    }

    private static Object[] digest(Call call) {
        if (call.count() != 1) {
            return failed(call, "wrong number of arguments", true);
        }
        call.memory().chargeText(DIGEST_LENGTH);
        return Call.result(Text.of(Sha1.of(Call.text(call.get(1)).bytes())));
    }

    private Object[] log(Call call) {
        if (call.count() < 2) {
            return failed(call, "redis.log() requires two arguments or more.", true);
        }
        Double level = Numbers.of(call.get(1));
        if (level == null) {
            return failed(call, "First argument must be a number (log level).", true);
        }
        if ((int) (double) level < 0 || (int) (double) level > LEVEL_MAX) {
            return failed(call, "Invalid debug level.", true);
        }
        Bytes message = new Bytes(call.machine());
        for (int i = 2; i <= call.count(); i++) {
            Text text = Values.asText(call.get(i));
            if (text != null) {
                message.add(i == 2 ? "" : " ").add(text);
            }
        }
        commands().log((int) (double) level, message.toText().toString());
        return Call.nothing();
    }

    private Object[] setResp(Call call) {
        if (call.count() != 1) {
            return failed(call, "redis.setresp() requires one argument.", true);
        }
        Double version = Numbers.of(call.get(1));
        int requested = version == null ? 0 : (int) (double) version;
        if (requested != 2 && requested != 3) {
            return failed(call, "RESP version must be 2 or 3.", true);
        }
        resp3 = requested == 3;
        return Call.nothing();
    }

    /** Only validates its argument: a script's writes are always replicated. */
    private static Object[] setReplication(Call call) {
        if (call.count() != 1) {
            return failed(call, "redis.set_repl() requires two arguments.", true);
        }
        Double flags = Numbers.of(call.get(1));
        if (flags != null && ((int) (double) flags & ~REPLICATION_FLAGS) != 0) {
            return failed(
                    call,
                    "Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.",
                    true);
        }
        return Call.nothing();
    }
}
