package io.ringkv.redis.request;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.DefaultTimeout;
import io.ringkv.protocol.Run;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A {@link Run} of at least two commands. Only a primary of its whole database executes it, wholly or not at all.
 * Otherwise its client's node splits it.
 */
public final class RunAction implements Action {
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

    public static DataRequest requestOf(Run run) {
        if (run.size() == 1) {
            return requestOf((Args) run.command(0), run.database(), run.resp3());
        }
        List<Args> commands = new ArrayList<>(run.size());
        for (int i = 0; i < run.size(); i++) {
            commands.add((Args) run.command(i));
        }
        return new DataRequest(
                new RunAction(commands, run.database(), run.resp3()),
                ROUTES.get(run.database()),
                Origin.DEFAULT);
    }

    /** Returns the request that sends one command alone. */
    public DataRequest requestOf(int index) {
        return requestOf(commands.get(index), database, resp3);
    }

    private static DataRequest requestOf(Args command, int database, boolean resp3) {
        Route route = command.isInOneSlot(database) && !command.usesOtherSlots(database)
                ? ROUTES.get(database)
                : ROUTES.get(database).with(Route.Scope.CROSS_SLOT);
        long factor = DefaultTimeout.factorFor(command);
        return new DataRequest(
                new CommandAction(command, resp3),
                factor == 1 ? route : route.with(new Timeout(-1, factor)),
                Origin.DEFAULT);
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
