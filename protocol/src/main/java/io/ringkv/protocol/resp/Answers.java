package io.ringkv.protocol.resp;

import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/** The answers that many commands share. */
final class Answers {
    /** Programs look for the words of Redis. */
    private static final String OUT_OF_MEMORY =
            "OOM command not allowed when used memory > 'maxmemory'.";

    private static final String WRONG_PASSWORD =
            "WRONGPASS invalid username-password pair or user is disabled.";

    static final Answer OK = one((reply, to) -> to.ok());
    /** The value, or nothing. */
    static final Answer VALUE = one((reply, to) -> value(reply.block(), to));
    /** 1 if something was written, else 0. */
    static final Answer WHETHER = one((reply, to) -> to.number(reply.isOk() ? 1 : 0));
    /** OK if something was written, else nothing. */
    static final Answer OK_OR_NOTHING = one((reply, to) -> {
        if (reply.isOk()) {
            to.ok();
        } else {
            to.nothing();
        }
    });

    private Answers() {}

    /** An answer from one reply that is no error. */
    static Answer one(BiConsumer<Reply, RespWriter> writing) {
        return (reply, to) -> {
            if (reply.isError()) {
                to.error(error(reply));
            } else {
                writing.accept(reply, to);
            }
            return true;
        };
    }

    /** An answer that needs no reply; the connection's own refusal only keeps its place. */
    static Answer immediate(Consumer<RespWriter> writing) {
        return (reply, to) -> {
            writing.accept(to);
            return true;
        };
    }

    /** Runs something once the answer is written. */
    static Answer withEnd(Runnable end, Answer answer) {
        return (reply, to) -> {
            boolean written = answer.write(reply, to);
            if (written) {
                end.run();
            }
            return written;
        };
    }

    /** A number that a field of the reply has. */
    static Answer number(String field) {
        return one((reply, to) -> to.number(reply.longField(field, 0)));
    }

    /** The sum over several replies. */
    static Answer sum(List<Request> requests, ToLongFunction<Reply> part) {
        return gathered(
                requests, (all, to) -> to.number(all.stream().mapToLong(part).sum()));
    }

    /** The same command in Redis has its own words for two errors. */
    static Answer withWords(Answer answer, String notNumber, String outOfRange) {
        return (reply, to) -> {
            if (reply.isError(ErrorCode.NOT_A_NUMBER)) {
                to.error(notNumber);
                return true;
            }
            if (reply.isError(ErrorCode.OUT_OF_RANGE)) {
                to.error(outOfRange);
                return true;
            }
            return answer.write(reply, to);
        };
    }

    /** Waits for the replies to all these requests. */
    static Answer gathered(List<Request> requests, BiConsumer<List<Reply>, RespWriter> writing) {
        return new GatheredReplies(requests, requests.size(), writing);
    }

    static void value(byte @Nullable [] value, RespWriter to) {
        if (value == null) {
            to.nothing();
        } else {
            to.bulk(value);
        }
    }

    static boolean found(Reply reply) {
        return reply.status() != Status.NOT_FOUND;
    }

    /** Returns the error with the word that clients act on. They repeat TRYAGAIN, so nothing may have been applied. */
    static String error(Reply reply) {
        if (reply.isError(ErrorCode.DISK_FULL)) {
            return OUT_OF_MEMORY;
        }
        if (reply.isError(ErrorCode.CROSS_SLOT)) {
            return "CROSSSLOT " + reply.text();
        }
        if (reply.isError(ErrorCode.NO_SCRIPT)) {
            return "NOSCRIPT No matching script. Please use EVAL.";
        }
        if (reply.isError(ErrorCode.NOT_LOGGED_IN)) {
            return WRONG_PASSWORD;
        }
        if ("coordinator".equals(reply.field("role"))) {
            // Not TRYAGAIN: repeating the command here cannot help.
            String node = reply.field("addr");
            return "ERR this is a coordinator, which holds no data; "
                    + (node == null
                            ? "connect to a storage node, of which none is up"
                            : "connect to any storage node, such as " + node);
        }
        String primary = reply.field("cluster-addr");
        if (primary != null && reply.isError(ErrorCode.NOT_PRIMARY)) {
            return "MOVED " + reply.field("slot") + " " + primary;
        }
        String word =
                switch (reply.errorClass() == null ? ErrorClass.UNKNOWN : reply.errorClass()) {
                    case RETRY -> reply.isError(ErrorCode.UNAVAILABLE) ? "CLUSTERDOWN" : "TRYAGAIN";
                    case REDIRECT, BUSY -> "TRYAGAIN";
                    case UNKNOWN -> "UNKNOWN";
                    case FATAL -> "ERR";
                    case AUTH -> "NOPERM";
                };
        return word.equals("UNKNOWN")
                ? "UNKNOWN the command may have been carried out; read its keys before you repeat it"
                : word + " " + reply.text();
    }
}
