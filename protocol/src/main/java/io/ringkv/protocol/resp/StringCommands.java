package io.ringkv.protocol.resp;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.value.WholeNumber;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Commands about whole values and parts of them. */
final class StringCommands {
    static final String TOO_LONG = "ERR string exceeds maximum allowed size (proto-max-bulk-len)";
    private static final byte[] EMPTY = {};
    private static final Answer LENGTH =
            Answers.withWords(Answers.number("bytes"), TOO_LONG, TOO_LONG);

    private StringCommands() {}

    static Request.Builder about(Verb verb, byte[] key) {
        return Request.builder(verb).key(key);
    }

    static void get(Call call) throws RespException {
        call.ask(Request.of(Verb.GET, call.bytes(1), null), Answers.VALUE);
    }

    static void set(Call call) throws RespException {
        if (call.count() == 3) {
            call.ask(Request.of(Verb.PUT, call.bytes(1), call.bytes(2)), Answers.OK);
        } else {
            setWithOptions(call);
        }
    }

    private static void setWithOptions(Call call) throws RespException {
        Request.Builder put = about(Verb.PUT, call.bytes(1)).value(call.bytes(2));
        ExpiryOption expiry = new ExpiryOption("set");
        String condition = "";
        boolean get = false;
        for (int i = 3; i < call.count(); i++) {
            String word = call.word(i);
            if (expiry.isOption(word)) {
                expiry.take(call, i++, word);
            } else if (word.equals("keepttl")) {
                expiry.takeAlone();
                put.option(Option.KEEP_TTL);
            } else if (word.equals("get")) {
                get = true;
                put.option(Option.GET);
            } else if ((word.equals("nx") || word.equals("xx"))
                    && (condition.isEmpty() || condition.equals(word))) {
                condition = word;
            } else {
                throw RespException.syntax();
            }
        }
        expiry.addTo(put);
        if (!condition.isEmpty()) {
            put.option(Option.IF, condition.equals("nx") ? "absent" : "present");
        }
        call.ask(
                put,
                get ? Answers.VALUE : condition.isEmpty() ? Answers.OK : Answers.OK_OR_NOTHING);
    }

    static void setnx(Call call) throws RespException {
        call.ask(
                about(Verb.PUT, call.bytes(1)).value(call.bytes(2)).option(Option.IF, "absent"),
                Answers.WHETHER);
    }

    static void setex(Call call) throws RespException {
        String name = call.word(0);
        ExpiryOption expiry = new ExpiryOption(name);
        expiry.take(call, 1, name.equals("setex") ? "ex" : "px");
        Request.Builder put = about(Verb.PUT, call.bytes(1)).value(call.bytes(3));
        expiry.addTo(put);
        call.ask(put, Answers.OK);
    }

    static void getset(Call call) throws RespException {
        call.ask(
                about(Verb.PUT, call.bytes(1)).value(call.bytes(2)).option(Option.GET),
                Answers.VALUE);
    }

    static void getdel(Call call) throws RespException {
        call.ask(about(Verb.DELETE, call.bytes(1)).option(Option.GET), Answers.VALUE);
    }

    static void getex(Call call) throws RespException {
        ExpiryOption expiry = new ExpiryOption("getex");
        boolean persist = false;
        for (int i = 2; i < call.count(); i++) {
            String word = call.word(i);
            if (expiry.isOption(word)) {
                expiry.take(call, i++, word);
            } else if (word.equals("persist")) {
                expiry.takeAlone();
                persist = true;
            } else {
                throw RespException.syntax();
            }
        }
        if (persist) {
            call.ask(about(Verb.PERSIST, call.bytes(1)).option(Option.GET), Answers.VALUE);
        } else if (expiry.isGiven()) {
            Request.Builder expire = about(Verb.EXPIRE, call.bytes(1)).option(Option.GET);
            try {
                expiry.addTo(expire);
            } catch (RespException wrongTime) {
                refuseIfPresent(call, wrongTime);
                return;
            }
            call.ask(expire, Answers.VALUE);
        } else {
            get(call);
        }
    }

    /** Redis looks for the key of a GETEX before it reads the time. */
    private static void refuseIfPresent(Call call, RespException refusal) throws RespException {
        call.ask(about(Verb.EXISTS, call.bytes(1)), Answers.one((reply, to) -> {
            if (reply.isOk()) {
                to.error(refusal.words());
            } else {
                Answers.value(null, to);
            }
        }));
    }

    static void mget(Call call) throws RespException {
        List<Request> gets = KeyCommands.all(call, Verb.GET);
        Together.ask(call, gets, Answers.gathered(gets, (all, to) -> {
            to.array(all.size());
            all.forEach(reply -> Answers.value(reply.block(), to));
        }));
    }

    /** The keys of each slot are written as one. Of a key that is named twice the last value counts. */
    static void mset(Call call) throws RespException {
        if (call.count() % 2 == 0) {
            throw RespCommand.wrongNumber("mset");
        }
        List<Request> puts = puts(call, false);
        Together.ask(call, puts, Answers.gathered(puts, (all, to) -> to.ok()));
    }

    private static List<Request> puts(Call call, boolean ifAbsent) {
        List<Request> puts = new ArrayList<>();
        for (int i = 1; i < call.count(); i += 2) {
            Request.Builder put = about(Verb.PUT, call.bytes(i)).value(call.bytes(i + 1));
            puts.add((ifAbsent ? put.option(Option.IF, "absent") : put).build());
        }
        return puts;
    }

    static void msetnx(Call call) throws RespException {
        if (call.count() % 2 == 0) {
            throw RespCommand.wrongNumber("msetnx");
        }
        Map<byte[], Request> last = new TreeMap<>(Arrays::compare);
        puts(call, true).forEach(put -> last.put(put.key(), put));
        List<Request> puts = List.copyOf(last.values());
        Transaction.requireOneSlot(call, puts);
        if (call.gathers()) {
            // If keys exist, the other commands of the transaction still count.
            ScriptCommands.askAsScript(call, puts.stream().map(Request::key).toList());
            return;
        }
        call.ask(Request.builder(Verb.BATCH).parts(puts), Answers.WHETHER);
    }

    static void strlen(Call call) throws RespException {
        call.ask(about(Verb.EXISTS, call.bytes(1)), Answers.number("bytes"));
    }

    static void getrange(Call call) throws RespException {
        long from = call.number(2);
        long to = call.number(3);
        call.ask(
                about(Verb.GET, call.bytes(1)),
                Answers.one((reply, out) -> out.bulk(part(reply, from, to))));
    }

    /** Both ends count from the end of the value if they are negative. */
    private static byte[] part(Reply reply, long from, long to) {
        byte[] value = reply.block();
        if (value == null || from < 0 && to < 0 && from > to) {
            return EMPTY;
        }
        long first = Math.max(0, from < 0 ? value.length + from : from);
        long last = Math.min(value.length - 1, Math.max(0, to < 0 ? value.length + to : to));
        return first > last || value.length == 0
                ? EMPTY
                : Arrays.copyOfRange(value, (int) first, (int) last + 1);
    }

    static void append(Call call) throws RespException {
        call.ask(about(Verb.APPEND, call.bytes(1)).value(call.bytes(2)), LENGTH);
    }

    static void setrange(Call call) throws RespException {
        if (!WholeNumber.isNumber(call.bytes(2))) {
            throw RespException.notANumber();
        }
        long at = call.number(2);
        if (at < 0) {
            throw new RespException("ERR offset is out of range");
        }
        call.ask(
                about(Verb.APPEND, call.bytes(1)).value(call.bytes(3)).option(Option.AT, at),
                LENGTH);
    }
}
