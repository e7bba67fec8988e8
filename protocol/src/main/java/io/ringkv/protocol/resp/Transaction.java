package io.ringkv.protocol.resp;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.ArrayList;
import java.util.List;

/** The commands that a client has sent since MULTI, and the places since which its watched keys must not change. */
final class Transaction {
    private static final int COMMANDS_MAX = 4096;
    private static final long BYTES_MAX = 16 << 20;

    /** What a watched key takes beside its name. */
    private static final long WATCH_BYTES = 256;

    private final List<Call> queued = new ArrayList<>();
    private final List<Request> watches = new ArrayList<>();
    private int watchedDatabase;
    private boolean open;
    private boolean spoilt;
    private int unanswered;
    private long bytes;
    private long watchedBytes;

    boolean isOpen() {
        return open;
    }

    /**
     * Whether the places of watched keys are not known yet, or EXEC has more to ask. Until then no further command is
     * read.
     */
    boolean waits() {
        return unanswered > 0;
    }

    /** Returns the memory that its commands and watched keys take. */
    long heldBytes() {
        return (queued.isEmpty() ? 0 : bytes) + watchedBytes;
    }

    void begin() throws RespException {
        if (open) {
            throw new RespException("ERR MULTI calls can not be nested");
        }
        open = true;
    }

    /** Notes that a command was refused, so that none of the others may run. */
    void spoil() {
        spoilt |= open;
    }

    /** Notes that a command was refused. If that was EXEC, the transaction ends. */
    void abort(Call refused) {
        if (refused.word(0).equals("exec")) {
            end();
        } else {
            spoil();
        }
    }

    /** Returns the number of arguments of all queued commands. */
    int arguments() {
        return queued.stream().mapToInt(Call::count).sum();
    }

    void queue(Call call) throws RespException {
        if (queued.size() == COMMANDS_MAX) {
            spoil();
            throw new RespException("ERR a transaction has up to " + COMMANDS_MAX + " commands");
        }
        bytes += call.size();
        if (bytes > BYTES_MAX) {
            spoil();
            queued.clear();
            throw new RespException(
                    "ERR the commands of a transaction have up to " + (BYTES_MAX >> 20) + " MiB");
        }
        if (call.word(0).equals("select")
                && !call.text(1).equals(Integer.toString(call.client().database()))) {
            spoil();
            throw new RespException(
                    "ERR a transaction is about one database; SELECT it before MULTI");
        }
        queued.add(call);
    }

    /** Ends the transaction, whatever becomes of it. */
    void end() {
        open = false;
        spoilt = false;
        bytes = 0;
        watchedBytes = 0;
        queued.clear();
        watches.clear();
    }

    void watch(Call call) throws RespException {
        if (open) {
            throw new RespException("ERR WATCH inside MULTI is not allowed");
        }
        requireWatched(call);
        watchedDatabase = call.client().database();
        List<Request> questions = KeyCommands.all(call, Verb.WATCH);
        call.ask(
                questions,
                Answers.withEnd(() -> unanswered--, Answers.gathered(questions, (all, to) -> {
                    for (int i = 0; i < all.size(); i++) {
                        watches.add(Request.builder(Verb.WATCH)
                                .option(Option.SINCE, String.valueOf(all.get(i).field("place")))
                                .argument(call.bytes(i + 1))
                                .build());
                    }
                    to.ok();
                })));
        unanswered++;
        watchedBytes += call.size() + WATCH_BYTES * questions.size();
    }

    private void requireWatched(Call call) throws RespException {
        if (!watches.isEmpty() && watchedDatabase != call.client().database()) {
            throw new RespException("CROSSSLOT the watched keys are in database " + watchedDatabase
                    + "; nothing was done. SELECT it, or UNWATCH them");
        }
    }

    void execute(Call call) throws RespException {
        if (!open) {
            throw new RespException("ERR EXEC without MULTI");
        }
        if (spoilt) {
            end();
            throw new RespException("EXECABORT Transaction discarded because of previous errors.");
        }
        try {
            requireWatched(call);
        } catch (RespException e) {
            end();
            throw e;
        }
        List<Request> watched = List.copyOf(watches);
        List<Call> calls = List.copyOf(queued);
        end();
        Execution execution = new Execution(call.partsOf(calls), watched, call::askMore);
        List<Request> first = execution.first(call);
        if (first.isEmpty()) {
            call.answer(to -> execution.write(Reply.ok(), to));
        } else if (execution.hasMore()) {
            call.ask(first, Answers.withEnd(() -> unanswered--, execution));
            unanswered++;
        } else {
            call.ask(first, execution);
        }
    }

    /** @throws RespException if not all requests are about keys of one slot */
    static void requireOneSlot(Call call, List<Request> all) throws RespException {
        Integer slot = null;
        for (Request request : all) {
            for (byte[] key : keysOf(request)) {
                int next = Slots.of(call.client().database(), key);
                if (slot != null && slot != next) {
                    throw new RespException(KeyRouting.CROSS_SLOT
                            + "; give them a common {tag}, as in {user:1}name and {user:1}mail,"
                            + " or use a database from 1 on, where all keys are together");
                }
                slot = next;
            }
        }
    }

    private static List<byte[]> keysOf(Request request) {
        boolean two = request.verb() == Verb.COPY || request.verb() == Verb.RENAME;
        return two ? request.arguments() : List.of(request.key());
    }
}
