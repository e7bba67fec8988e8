package io.ringkv.protocol.resp;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Commands that run scripts, or keep them for later. */
final class ScriptCommands {
    /** A script without keys runs anywhere; this only chooses the node. */
    private static final byte[] NO_KEY = "script".getBytes(StandardCharsets.US_ASCII);

    private static final byte[] AS_GIVEN =
            "return redis.call(unpack(ARGV))".getBytes(StandardCharsets.US_ASCII);

    private ScriptCommands() {}

    static void eval(Call call) throws RespException {
        String name = call.word(0);
        long count = call.number(2);
        if (count > call.count() - 3) {
            throw new RespException("ERR Number of keys can't be greater than number of args");
        }
        if (count < 0) {
            throw new RespException("ERR Number of keys can't be negative");
        }
        List<byte[]> keys = new ArrayList<>();
        List<byte[]> arguments = new ArrayList<>();
        for (int i = 3; i < call.count(); i++) {
            (i < 3 + count ? keys : arguments).add(call.bytes(i));
        }
        boolean digest = name.startsWith("evalsha");
        byte[] script = digest ? call.word(1).getBytes(StandardCharsets.UTF_8) : call.bytes(1);
        run(call, new ScriptCall(digest, script, keys, arguments), name.endsWith("_ro"));
    }

    /** Asks for a command of which a script can do more than a batch. */
    static void askAsScript(Call call, List<byte[]> keys) throws RespException {
        List<byte[]> words = new ArrayList<>();
        for (int i = 0; i < call.count(); i++) {
            words.add(call.bytes(i));
        }
        run(call, new ScriptCall(false, AS_GIVEN, keys, words), false);
    }

    private static void run(Call call, ScriptCall script, boolean readOnly) throws RespException {
        Request.Builder request = Request.builder(Verb.EVAL)
                .argument(script.keys().isEmpty() ? NO_KEY : script.keys().get(0))
                .option(Option.RESP, call.client().resp3() ? 3 : 2)
                .value(script.encode());
        if (readOnly) {
            request.option(Option.READ_ONLY);
        }
        call.ask(request, Answers.one((reply, to) -> {
            byte[] answer = reply.block();
            to.raw(answer == null ? new byte[0] : answer);
        }));
    }

    /** Lets the scripts without keys run in the slot of the other requests of their transaction. */
    static List<Request> besidesOthers(List<Request> all) {
        return all.stream()
                .filter(request -> request.verb().isData() && !isWithoutKeys(request))
                .findFirst()
                .map(other -> all.stream()
                        .map(request -> isWithoutKeys(request) ? beside(other, request) : request)
                        .toList())
                .orElse(all);
    }

    private static boolean isWithoutKeys(Request request) {
        return request.verb() == Verb.EVAL
                && ScriptCall.decode(request.requiredValue()).keys().isEmpty();
    }

    private static Request beside(Request other, Request script) {
        Request.Builder moved = Request.builder(Verb.EVAL)
                .argument(other.key())
                .option(Option.RESP, script.longOption(Option.RESP, 2))
                .value(script.value());
        return (script.has(Option.READ_ONLY) ? moved.option(Option.READ_ONLY) : moved).build();
    }

    static void script(Call call) throws RespException {
        switch (call.word(1)) {
            case "load" -> load(call);
            case "exists" -> exists(call);
            case "flush" -> flush(call);
            case "kill" -> kill(call);
            default -> throw RespCommand.unknownSubcommand(call);
        }
    }

    private static void load(Call call) throws RespException {
        if (call.count() != 3) {
            throw RespCommand.wrongNumber("script|load");
        }
        Request.Builder load = request("load").value(call.bytes(2));
        call.ask(load, (reply, to) -> {
            if (reply.isError()) {
                to.error(
                        reply.isError(ErrorCode.BAD_ARGUMENT)
                                ? reply.text()
                                : Answers.error(reply));
            } else {
                to.bulk(String.valueOf(reply.field("sha1")));
            }
            return true;
        });
    }

    private static void exists(Call call) throws RespException {
        if (call.count() < 3) {
            throw RespCommand.wrongNumber("script|exists");
        }
        Request.Builder exists = request("exists");
        for (int i = 2; i < call.count(); i++) {
            exists.argument(call.word(i));
        }
        call.ask(exists, Answers.one((reply, to) -> {
            to.array(reply.items().size());
            reply.items().forEach(item -> to.number(item.longField("exists", 0)));
        }));
    }

    private static void flush(Call call) throws RespException {
        boolean known = call.count() == 2
                || call.count() == 3
                        && (call.word(2).equals("async") || call.word(2).equals("sync"));
        if (!known) {
            throw new RespException("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        }
        call.ask(request("flush"), Answers.OK);
    }

    private static void kill(Call call) throws RespException {
        if (call.count() != 2) {
            throw RespCommand.wrongNumber("script|kill");
        }
        call.ask(request("kill"), Answers.one((reply, to) -> {
            if (reply.longField("ended", 0) > 0) {
                to.ok();
            } else {
                to.error("NOTBUSY No scripts in execution right now.");
            }
        }));
    }

    private static Request.Builder request(String what) {
        return Request.builder(Verb.SCRIPT).argument(what.toUpperCase(Locale.ROOT));
    }
}
