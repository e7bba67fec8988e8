package io.ringkv.redis.server;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Flag.MAY_REPLICATE;
import static io.ringkv.redis.command.Flag.NOSCRIPT;
import static io.ringkv.redis.command.Flag.READONLY;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.model.actor.BusyScript;
import io.ringkv.model.keys.Glob;
import io.ringkv.model.library.Libraries;
import io.ringkv.model.library.Library;
import io.ringkv.model.library.LibraryChange;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BiConsumer;

/** The commands that call functions and manage their libraries. */
public final class FunctionCommands {
    public static final List<Command> ALL = CommandGroup.SCRIPTING.of(
            session("FCALL function" + ScriptCommands.ARGUMENTS, -3, FunctionCommands::call)
                    .countedKeys(2, READ_WRITE)
                    .flags(NOSCRIPT, MAY_REPLICATE)
                    .summary("Runs a function atomically."),
            session("FCALL_RO function" + ScriptCommands.ARGUMENTS, -3, FunctionCommands::call)
                    .countedKeys(2, READ)
                    .flags(NOSCRIPT, READONLY)
                    .summary("Runs a function that has the flag no-writes."),
            container(
                            "FUNCTION",
                            session("LOAD [REPLACE] library", -3, FunctionCommands::load)
                                    .flags(Flag.WRITE)
                                    .summary("Stores a library of functions."),
                            session(
                                            "DELETE name",
                                            3,
                                            call -> call.send(
                                                    request("DELETE").argument(call.bytes(2)),
                                                    ReplyHandlers.OK))
                                    .flags(Flag.WRITE)
                                    .summary("Deletes a library."),
                            session("FLUSH [ASYNC|SYNC]", -2, FunctionCommands::flush)
                                    .flags(Flag.WRITE)
                                    .summary("Deletes all libraries."),
                            session(
                                            "LIST [LIBRARYNAME pattern] [WITHCODE]",
                                            -2,
                                            FunctionCommands::list)
                                    .summary("Lists the libraries and their functions."),
                            session(
                                            "DUMP",
                                            2,
                                            call -> call.send(request("DUMP"), ReplyHandlers.VALUE))
                                    .summary(
                                            "Returns all libraries as a payload for FUNCTION RESTORE."),
                            session(
                                            "RESTORE payload [FLUSH|APPEND|REPLACE]",
                                            -3,
                                            FunctionCommands::restore)
                                    .flags(Flag.WRITE)
                                    .summary("Stores the libraries of a payload."),
                            session("STATS", 2, FunctionCommands::stats)
                                    .summary("Counts the libraries and functions."),
                            session("KILL", 2, ScriptCommands::kill)
                                    .summary("Stops the long-running functions and scripts."))
                    .flags(NOSCRIPT)
                    .summary("Manages the libraries of functions."));

    private static final String ENGINE = "LUA";
    /** Bounds the time that matching all names takes. */
    private static final int PATTERN_BYTES_MAX = 256;

    private FunctionCommands() {}

    private static void call(Call call) throws RespException {
        if (!WholeNumber.isNumber(call.bytes(2))) {
            throw new RespException("ERR Bad number of keys provided");
        }
        ScriptCommands.send(call, false, new byte[0], call.text(1));
    }

    private static void load(Call call) throws RespException {
        int last = call.count() - 1;
        for (int i = 2; i < last; i++) {
            if (!call.option(i).equals("replace")) {
                throw new RespException("ERR Unknown option given: " + call.text(i));
            }
        }
        Libraries.Policy policy = last > 2 ? Libraries.Policy.REPLACE : Libraries.Policy.NEW;
        call.send(
                request("LOAD").argument(policy.name()).value(call.bytes(last)),
                ReplyHandlers.single(
                        (reply, out) -> out.bulk(String.valueOf(reply.field("library")))));
    }

    private static void flush(Call call) throws RespException {
        requireAtMost(3, call);
        if (call.count() == 3 && !List.of("async", "sync").contains(call.option(2))) {
            throw new RespException("ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
        }
        call.send(
                LibraryChange.restore(Libraries.NONE.encode(), Libraries.Policy.FLUSH).toBuilder(),
                ReplyHandlers.OK);
    }

    private static void restore(Call call) throws RespException {
        requireAtMost(4, call);
        String policy = call.count() == 4 ? call.option(3) : "append";
        call.send(request("RESTORE").argument(policy).value(call.bytes(2)), ReplyHandlers.OK);
    }

    private static void requireAtMost(int count, Call call) throws RespException {
        if (call.count() > count) {
            throw new RespException("ERR unknown subcommand or wrong number of arguments for '"
                    + call.text(1) + "'. Try FUNCTION HELP.");
        }
    }

    private static void list(Call call) throws RespException {
        boolean withCode = false;
        String pattern = null;
        for (int i = 2; i < call.count(); i++) {
            if (!withCode && call.option(i).equals("withcode")) {
                withCode = true;
            } else if (pattern != null || !call.option(i).equals("libraryname")) {
                throw new RespException("ERR Unknown argument " + call.text(i));
            } else if (++i == call.count()) {
                throw new RespException("ERR library name argument was not given");
            } else if (call.bytes(i).length > PATTERN_BYTES_MAX) {
                throw new RespException(
                        "ERR the pattern may have at most " + PATTERN_BYTES_MAX + " bytes");
            } else {
                pattern = call.option(i);
            }
        }
        Glob glob = new Glob(bytes(pattern == null ? "*" : pattern));
        boolean showsCode = withCode;
        read(call, (libraries, out) -> {
            List<Library> matching = libraries.all().stream()
                    .filter(library -> glob.matches(bytes(library.name().toLowerCase(Locale.ROOT))))
                    .toList();
            out.array(matching.size());
            matching.forEach(library -> writeLibrary(library, showsCode, out));
        });
    }

    private static void writeLibrary(Library library, boolean withCode, RespWriter out) {
        out.map(withCode ? 4 : 3);
        List.of("library_name", library.name(), "engine", ENGINE, "functions").forEach(out::bulk);
        out.array(library.functions().size());
        for (Library.Function function : library.functions()) {
            String description = function.description();
            out.map(3);
            List.of("name", function.name(), "description").forEach(out::bulk);
            out.bulkOrNil(description == null ? null : bytes(description));
            out.bulk("flags");
            out.set(function.flags().size());
            function.flags().forEach(out::simple);
        }
        if (withCode) {
            out.bulk("library_code");
            out.bulk(library.source());
        }
    }

    private static void stats(Call call) {
        BusyScript busy = call.client().busyScript();
        read(call, (libraries, out) -> writeStats(libraries, busy, out));
    }

    /** Leaves out the keys and arguments, which the user may not be allowed to see. */
    private static void writeRunning(BusyScript script, RespWriter out) {
        out.map(3);
        List.of("name", script.function(), "command").forEach(out::bulk);
        out.array(3);
        List.of("fcall", script.function(), Integer.toString(script.keys())).forEach(out::bulk);
        out.bulk("duration_ms");
        out.integer(script.runMs());
    }

    private static void writeStats(Libraries libraries, @Nullable BusyScript busy, RespWriter out) {
        out.map(2);
        out.bulk("running_script");
        if (busy != null && busy.isFunction()) {
            writeRunning(busy, out);
        } else {
            out.nil();
        }
        out.bulk("engines");
        out.map(1);
        out.bulk(ENGINE);
        out.map(2);
        out.bulk("libraries_count");
        out.integer(libraries.all().size());
        out.bulk("functions_count");
        out.integer(libraries.functionCount());
    }

    /** Asks the node, which keeps the order with the connection's earlier and later changes. */
    private static void read(Call call, BiConsumer<Libraries, RespWriter> writer) {
        call.send(
                request("DUMP"),
                ReplyHandlers.single((reply, out) -> writer.accept(
                        Libraries.decode(Objects.requireNonNull(reply.block())), out)));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static Request.Builder request(String subcommand) {
        return Request.builder(Verb.LIBRARIES).argument(subcommand);
    }
}
