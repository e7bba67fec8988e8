package io.ringkv.redis.server;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Flag.ADMIN;
import static io.ringkv.redis.command.Flag.MAY_REPLICATE;
import static io.ringkv.redis.command.Flag.NOSCRIPT;
import static io.ringkv.redis.command.Flag.READONLY;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.model.actor.BusyScript;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.command.ScriptSource;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The commands that run Lua scripts and manage the script cache. */
public final class ScriptCommands {
    static final String ARGUMENTS = " numkeys [key...] [argument...]";

    public static final List<Command> ALL = CommandGroup.SCRIPTING.of(
            session("EVAL script" + ARGUMENTS, -3, call -> eval(call, false))
                    .countedKeys(2, READ_WRITE)
                    .flags(NOSCRIPT, MAY_REPLICATE)
                    .summary("Runs a Lua script atomically."),
            session("EVALSHA sha1" + ARGUMENTS, -3, call -> eval(call, true))
                    .countedKeys(2, READ_WRITE)
                    .flags(NOSCRIPT, MAY_REPLICATE)
                    .summary("Runs a cached script."),
            session("EVAL_RO script" + ARGUMENTS, -3, call -> eval(call, false))
                    .countedKeys(2, READ)
                    .flags(NOSCRIPT, READONLY)
                    .summary("Runs a script that may not write."),
            session("EVALSHA_RO sha1" + ARGUMENTS, -3, call -> eval(call, true))
                    .countedKeys(2, READ)
                    .flags(NOSCRIPT, READONLY)
                    .summary("Runs a cached script that may not write."),
            container(
                            "SCRIPT",
                            session("LOAD script", 3, ScriptCommands::load)
                                    .summary("Caches a script and returns its SHA-1."),
                            session("EXISTS sha1...", -3, ScriptCommands::exists)
                                    .summary("Checks whether scripts are cached."),
                            session(
                                            "SHOW sha1",
                                            3,
                                            call -> call.send(
                                                    request("SHOW").argument(call.option(2)),
                                                    ReplyHandlers.VALUE))
                                    .flags(ADMIN)
                                    .summary("Returns the source of a cached script."),
                            session("FLUSH [ASYNC|SYNC]", -2, ScriptCommands::flush)
                                    .summary("Empties the script cache."),
                            session("KILL", 2, ScriptCommands::kill)
                                    .summary("Stops the long-running scripts."))
                    .flags(NOSCRIPT)
                    .summary("Manages the script cache."));

    /** A script without keys can run anywhere. This key only selects a node. */
    private static final byte[] NO_KEY = "script".getBytes(StandardCharsets.US_ASCII);

    private ScriptCommands() {}

    private static void eval(Call call, boolean bySha1) throws RespException {
        byte[] script = bySha1 ? call.option(1).getBytes(StandardCharsets.UTF_8) : call.bytes(1);
        send(call, bySha1, script, null);
    }

    static void send(Call call, boolean bySha1, byte[] script, @Nullable String function)
            throws RespException {
        long keyCount = call.integer(2);
        if (keyCount > call.count() - 3) {
            throw new RespException("ERR Number of keys can't be greater than number of args");
        }
        if (keyCount < 0) {
            throw new RespException("ERR Number of keys can't be negative");
        }
        List<byte[]> keys = call.args().keys();
        List<byte[]> arguments = new ArrayList<>(call.args().from(3 + keys.size()));
        call.sendScript(
                keys.isEmpty() ? NO_KEY : keys.get(0),
                new ScriptCall(bySha1, new ScriptSource(script), keys, arguments, function));
    }

    private static void load(Call call) {
        call.send(request("LOAD").value(call.bytes(2)), (reply, out) -> {
            if (reply.isError()) {
                // The text of a compilation error has its code already.
                out.error(
                        reply.isError(ErrorCode.BAD_ARGUMENT)
                                ? reply.text()
                                : ReplyHandlers.error(reply));
            } else {
                out.bulk(String.valueOf(reply.field("sha1")));
            }
            return true;
        });
    }

    private static void exists(Call call) throws RespException {
        if (call.count() - 1 > Verb.SCRIPT.shape().max()) {
            throw new RespException(
                    "ERR SCRIPT EXISTS takes fewer than " + Verb.SCRIPT.shape().max() + " digests");
        }
        Request.Builder exists = request("EXISTS");
        for (int i = 2; i < call.count(); i++) {
            exists.argument(call.option(i));
        }
        call.send(exists, ReplyHandlers.single((reply, out) -> {
            out.array(reply.items().size());
            reply.items().forEach(item -> out.integer(item.longField("exists", 0)));
        }));
    }

    private static void flush(Call call) throws RespException {
        if (call.count() > 3
                || call.count() == 3 && !List.of("async", "sync").contains(call.option(2))) {
            throw new RespException("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        }
        call.send(request("FLUSH"), ReplyHandlers.OK);
    }

    static void kill(Call call) throws RespException {
        BusyScript busy = call.client().busyScript();
        if (busy != null && busy.isFunction() != call.args().name().equals("function|kill")) {
            throw new RespException(busy.error());
        }
        call.send(request("KILL"), ReplyHandlers.single((reply, out) -> {
            if (reply.longField("ended", 0) > 0) {
                out.ok();
            } else {
                out.error("NOTBUSY No scripts in execution right now.");
            }
        }));
    }

    private static Request.Builder request(String subcommand) {
        return Request.builder(Verb.SCRIPT).argument(subcommand);
    }
}
