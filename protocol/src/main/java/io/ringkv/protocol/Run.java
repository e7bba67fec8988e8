package io.ringkv.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * Consecutive Redis commands of one connection, on keys of one database. They take effect in order, and have one reply together.
 *
 * <p>If all have succeeded at once, the block of that reply is their output in RESP. If the node has had to split the run, the reply
 * has an item for each command. An error applies to all of them.
 */
public final class Run implements Inbound {
    /** The data of more keys would not stay in the CPU cache between its prefetch and its use. */
    public static final int KEYS_MAX = 64;

    /** A run with a longer output is split. */
    public static final int REPLY_BYTES_MAX = 256 << 10;

    private static final int BYTES_MAX = 64 << 10;

    private static final Reply NOT_READ = Reply.error(
            ErrorCode.UNAVAILABLE, "the key's primary is changing; nothing was applied. Try again");

    private final List<Invocation> commands = new ArrayList<>();
    private final int commandsMax;
    private final int database;
    private final boolean resp3;
    private int keyCount;
    private long bytes;
    private boolean writes;

    public Run(Invocation first, int commandsMax, int database, boolean resp3) {
        this.database = database;
        this.commandsMax = commandsMax;
        this.resp3 = resp3;
        add(first);
    }

    /** Only the session adds commands, before it passes the run on. */
    public void add(Invocation command) {
        commands.add(command);
        keyCount += command.keys().size();
        bytes += command.size();
        writes |= command.writes();
    }

    public boolean isFull() {
        return commands.size() >= commandsMax || keyCount >= KEYS_MAX || bytes >= BYTES_MAX;
    }

    public int size() {
        return commands.size();
    }

    public Invocation command(int index) {
        return commands.get(index);
    }

    /** Returns the index after the commands that follow this one, and have its name. */
    public int endOfSameCommand(int first) {
        String name = command(first).name();
        int end = first + 1;
        while (end < size() && command(end).name().equals(name)) {
            end++;
        }
        return end;
    }

    public int database() {
        return database;
    }

    public boolean resp3() {
        return resp3;
    }

    /** Returns the total length of the words. */
    @Override
    public long valueBytes() {
        return bytes;
    }

    /** Whether any command may change data. */
    public boolean writes() {
        return writes;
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
        return reply.errorClass() == ErrorClass.UNKNOWN && !command(index).writes()
                ? NOT_READ
                : reply;
    }
}
