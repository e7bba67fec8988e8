package io.ringkv.redis.request;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * At least two consecutive Redis commands of one connection, on keys of one database. They take effect in order. Only a primary of
 * the whole database executes a run, wholly or not at all. Otherwise its client's node splits it.
 *
 * <p>If all commands have succeeded at once, the block of the reply is their output in RESP. If the run was split, the reply has an
 * item for each command. An error applies to all of them.
 */
public final class RunAction implements Action {
    /** The data of more keys would not stay in the CPU cache between its prefetch and its use. */
    public static final int KEYS_MAX = 64;

    /** A run with a longer output is split. */
    public static final int REPLY_BYTES_MAX = 256 << 10;

    private static final Reply NOT_READ = Reply.error(
            ErrorCode.UNAVAILABLE, "the key's primary is changing; nothing was applied. Try again");

    private static final List<Route> ROUTES = IntStream.range(0, Slots.DATABASES)
            .mapToObj(database -> Route.in(database).withOrder(true))
            .toList();

    private final List<Args> commands;
    private final int database;
    private final boolean resp3;
    private final List<byte[]> names;

    private final long wordCount;
    private final long bytes;
    private final int writeCount;

    /** @param commands each has a key; the list must not change any more */
    public RunAction(List<Args> commands, int database, boolean resp3) {
        this.database = database;
        this.commands = commands;
        this.resp3 = resp3;
        names = new ArrayList<>(commands.size());
        long words = 0;
        long size = 0;
        int writes = 0;
        for (int i = 0; i < commands.size(); i++) {
            Args command = commands.get(i);
            for (int key = 0; key < command.keys().size(); key++) {
                names.add(command.keys().get(key));
            }
            words += command.count();
            size += command.size();
            writes += command.writes() ? 1 : 0;
        }

        wordCount = words;
        bytes = size;
        writeCount = writes;
    }

    public DataRequest toRequest() {
        return new DataRequest(this, ROUTES.get(database), Origin.DEFAULT);
    }

    /** Returns the request that sends one command alone. */
    public DataRequest requestOf(int index) {
        return requestOf(commands.get(index), database, resp3);
    }

    /** Returns the ordered request for a command that has no other to form a run with. */
    public static DataRequest requestOf(Args command, int database, boolean resp3) {
        Action action = new CommandAction(command, resp3);
        Route route = command.isInOneSlot(database) && !command.usesOtherSlots(database)
                ? ROUTES.get(database)
                : ROUTES.get(database).with(Route.Scope.CROSS_SLOT);
        return new DataRequest(
                action,
                action.copiesValues() ? route.with(Timeout.defaultFor(action)) : route,
                Origin.DEFAULT);
    }

    /** Returns the reply to one command of a run that was split. */
    public static Reply replyIn(Reply split, int index) {
        return new Reply(null, List.of(), split.items().get(index).line());
    }

    /** Returns the part of the run's reply that concerns one command. An output of all commands is returned whole. */
    public Reply replyTo(int index, Reply reply) {
        if (!reply.items().isEmpty()) {
            return replyIn(reply, index);
        }
        // A read never ends UNKNOWN (rule Q2).
        return reply.errorClass() == ErrorClass.UNKNOWN && !commands.get(index).writes()
                ? NOT_READ
                : reply;
    }

    public List<Args> commands() {
        return commands;
    }

    public int database() {
        return database;
    }

    public boolean resp3() {
        return resp3;
    }

    /** Returns the number of commands that may change data. */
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
        return commands.stream()
                .<Action>map(command -> new CommandAction(command, resp3))
                .toList();
    }
}
