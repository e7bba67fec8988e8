package io.ringkv.protocol.resp;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.value.WholeNumber;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Commands about keys, whatever their values. */
final class KeyCommands {
    /** What a row takes beside its key and its value. */
    private static final int ROW_BYTES = 128;

    private static final int SHORT_BYTES = 44;

    private KeyCommands() {}

    /** Returns the same request about each key that the command names. */
    static List<Request> all(Call call, Verb verb) {
        List<Request> requests = new ArrayList<>();
        for (int i = 1; i < call.count(); i++) {
            requests.add(StringCommands.about(verb, call.bytes(i)).build());
        }
        return requests;
    }

    static void del(Call call) throws RespException {
        List<Request> deletes = all(call, Verb.DELETE);
        Together.ask(call, deletes, Answers.sum(deletes, reply -> reply.longField("existed", 0)));
    }

    static void exists(Call call) throws RespException {
        List<Request> questions = all(call, Verb.EXISTS);
        Together.ask(
                call, questions, Answers.sum(questions, reply -> Answers.found(reply) ? 1 : 0));
    }

    static void rename(Call call) throws RespException {
        boolean onlyNew = call.word(0).equals("renamenx");
        Request.Builder rename =
                Request.builder(Verb.RENAME).argument(call.bytes(1)).argument(call.bytes(2));
        if (onlyNew) {
            rename.option(Option.IF, "absent");
        }
        Transaction.requireOneSlot(call, List.of(rename.build()));
        call.ask(rename, Answers.one((reply, to) -> {
            if (!Answers.found(reply)) {
                to.error("ERR no such key");
            } else if (onlyNew) {
                to.number(reply.isOk() ? 1 : 0);
            } else {
                to.ok();
            }
        }));
    }

    static void copy(Call call) throws RespException {
        boolean replaces = false;
        for (int i = 3; i < call.count(); i++) {
            if (call.word(i).equals("db") && i + 1 < call.count()) {
                if (ConnectionCommands.database(call, ++i) != call.client().database()) {
                    throw new RespException(
                            "ERR a key cannot be copied into another database at one moment; read it,"
                                    + " SELECT the other database, and write it");
                }
            } else if (call.word(i).equals("replace")) {
                replaces = true;
            } else {
                throw RespException.syntax();
            }
        }
        if (Arrays.equals(call.bytes(1), call.bytes(2))) {
            throw new RespException("ERR source and destination objects are the same");
        }
        Request.Builder copy =
                Request.builder(Verb.COPY).argument(call.bytes(1)).argument(call.bytes(2));
        if (!replaces) {
            copy.option(Option.IF, "absent");
        }
        Transaction.requireOneSlot(call, List.of(copy.build()));
        call.ask(copy, Answers.WHETHER);
    }

    static void type(Call call) throws RespException {
        call.ask(
                StringCommands.about(Verb.EXISTS, call.bytes(1)),
                Answers.one((reply, to) -> to.simple(Answers.found(reply) ? "string" : "none")));
    }

    static void object(Call call) throws RespException {
        String what = call.word(1);
        if (!what.equals("encoding") && !what.equals("refcount")) {
            throw RespCommand.unknownSubcommand(call);
        }
        if (call.count() != 3) {
            throw RespCommand.wrongNumber("object|" + what);
        }
        call.ask(StringCommands.about(Verb.GET, call.bytes(2)), Answers.one((reply, to) -> {
            byte[] value = reply.block();
            if (value == null) {
                to.nothing();
            } else if (what.equals("refcount")) {
                to.number(1);
            } else {
                to.bulk(encoding(value));
            }
        }));
    }

    private static String encoding(byte[] value) {
        return WholeNumber.isNumber(value) ? "int" : value.length <= SHORT_BYTES ? "embstr" : "raw";
    }

    static void memory(Call call) throws RespException {
        if (!call.word(1).equals("usage")) {
            throw RespCommand.unknownSubcommand(call);
        }
        boolean samples = call.count() == 5 && call.word(3).equals("samples");
        if (call.count() != 3 && (!samples || call.number(4) < 0)) {
            throw call.count() < 3
                    ? RespCommand.wrongNumber("memory|usage")
                    : RespException.syntax();
        }
        int key = call.bytes(2).length;
        call.ask(StringCommands.about(Verb.EXISTS, call.bytes(2)), Answers.one((reply, to) -> {
            if (Answers.found(reply)) {
                to.number(size(reply, key));
            } else {
                to.nothing();
            }
        }));
    }

    private static long size(Reply reply, int key) {
        return reply.longField("bytes", 0) + key + ROW_BYTES;
    }
}
