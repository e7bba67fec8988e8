package io.ringkv.redis.request;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Fields;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Line;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Consecutive Redis commands or verbs of one connection, on keys of one database. They take effect in order. A primary executes a
 * run wholly or not at all. Unless one primary has the whole database, the client's node splits the run.
 *
 * <p>If all parts have succeeded at once, the block of the reply is their output in the client's protocol. If the run was split, the reply has an
 * item for each part. An error applies to all of them.
 */
public final class RunAction implements Action {
    /** The data of more keys would not stay in the CPU cache between its prefetch and its use. */
    public static final int KEYS_MAX = 64;

    /** A run with a longer output is split. */
    public static final int REPLY_BYTES_MAX = 256 << 10;

    /** This field has the first letter of each verb's status, for the metrics. It is absent unless a key was not found, or a condition has failed. */
    public static final String STATUSES = "statuses";

    private static final Reply NOT_READ = Reply.error(
            ErrorCode.UNAVAILABLE, "the key's primary is changing; nothing was applied. Try again");

    private static final List<Route> ROUTES = IntStream.range(0, Slots.DATABASES)
            .mapToObj(database -> Route.in(database).withOrder(true))
            .toList();

    private final List<Action> parts;
    private final int database;
    private final List<byte[]> names;
    private final long wordCount;
    private final long bytes;
    private final int writeCount;
    private final boolean hasOneName;

    /** @param parts either commands with keys, or verbs of which no two write the same key. The list must not change any more */
    public RunAction(List<Action> parts, int database) {
        this.database = database;
        this.parts = parts;
        names = new ArrayList<>(parts.size());
        long words = 0;
        long size = 0;
        int writes = 0;
        boolean isSame = true;
        for (int i = 0; i < parts.size(); i++) {
            Action part = parts.get(i);
            if (part.keyCount() == 1) {
                names.add(part.key());
            } else {
                names.addAll(part.keys());
            }
            words += part.wordCount();
            size += part.bytesAsPart();
            writes += part.writes() ? 1 : 0;
            isSame &= kindOf(part).equals(kindOf(parts.get(0)));
        }
        wordCount = words;
        bytes = size;
        writeCount = writes;
        hasOneName = isSame;
    }

    private static Object kindOf(Action part) {
        return part instanceof CommandAction command ? command.args().command() : part.verb();
    }

    /** See {@link RunAction#countParts}. */
    @FunctionalInterface
    public interface PartCounter {
        void count(int index, int times);
    }

    /** Passes each part to statistics, or only the first one if all have the same name and the same outcome. */
    public void countParts(boolean haveOneOutcome, PartCounter counter) {
        int times = haveOneOutcome && hasOneName ? parts.size() : 1;
        for (int i = 0; i < parts.size(); i += times) {
            counter.count(i, times);
        }
    }

    public DataRequest toRequest() {
        return new DataRequest(this, ROUTES.get(database), Origin.DEFAULT);
    }

    /** Returns the request that sends one part alone. */
    public DataRequest requestOf(int index) {
        return requestOf(parts.get(index), database);
    }

    /** Returns the ordered request for a command or verb that has no other to form a run with. */
    public static DataRequest requestOf(Action part, int database) {
        Route route =
                part instanceof CommandAction command && crossesSlots(command.args(), database)
                        ? ROUTES.get(database).with(Route.Scope.CROSS_SLOT)
                        : ROUTES.get(database);
        return new DataRequest(
                part,
                part.copiesValues() ? route.with(Timeout.defaultFor(part)) : route,
                Origin.DEFAULT);
    }

    private static boolean crossesSlots(Args command, int database) {
        return !command.isInOneSlot(database) || command.usesOtherSlots(database);
    }

    /** Returns the reply to a run that was split. */
    public static Reply replyOfParts(List<Reply> replies) {
        return Reply.ok()
                .withItems(replies.stream().map(reply -> new Item(reply.line())).toList());
    }

    /** Returns the reply to one part of a run that was split. */
    public static Reply replyIn(Reply split, int index) {
        return new Reply(null, List.of(), split.items().get(index).line());
    }

    /** Returns the reply to one part. Of a run that has succeeded as a whole, it has only the status. */
    public Reply replyTo(int index, Reply reply) {
        if (!reply.items().isEmpty()) {
            return replyIn(reply, index);
        }
        if (reply.isError()) {
            return errorOf(parts.get(index), reply);
        }
        String statuses = reply.field(STATUSES);
        return switch (statuses == null ? 'O' : statuses.charAt(index)) {
            case 'N' -> Reply.notFound();
            case 'C' -> Reply.conflict();
            default -> Reply.ok();
        };
    }

    /** The version and the slot that an error may name are not those of each part. */
    private static Reply errorOf(Action part, Reply error) {
        if (error.errorClass() == ErrorClass.UNKNOWN && !part.writes()) {
            // A read never ends UNKNOWN (rule Q2).
            return NOT_READ;
        }
        if (part instanceof CommandAction) {
            return error;
        }
        Fields fields = Fields.NONE;
        for (int i = 0; i < error.fields().size(); i++) {
            String name = error.fields().name(i);
            fields = name.equals("v") || name.equals("slot")
                    ? fields
                    : fields.with(name, error.fields().value(i));
        }
        return new Reply(
                null, List.of(), new Line(error.line().words(), fields, error.text(), null));
    }

    public boolean hasVerbs() {
        return parts.get(0) instanceof VerbAction;
    }

    public int database() {
        return database;
    }

    /** Returns the number of parts that may change data. */
    public int writeCount() {
        return writeCount;
    }

    @Override
    public Verb verb() {
        return Verb.BATCH;
    }

    @Override
    public byte[] key() {
        return names.get(0);
    }

    @Override
    public List<byte[]> keys() {
        return names;
    }

    @Override
    public int keyCount() {
        return names.size();
    }

    @Override
    public long wordCount() {
        return wordCount;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public boolean writes() {
        return writeCount > 0;
    }

    @Override
    public List<Action> parts() {
        return parts;
    }
}
