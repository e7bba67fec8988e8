package io.ringkv.cli.command.transfer.redis.live;

import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.cli.command.transfer.content.LoadRequests;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.client.RingKvClient;
import io.ringkv.model.keys.PartBuilder;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.wire.RespValue;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Applies a replication stream or an append-only file in rounds. Within a round, the commands for one key form a batch,
 * and the batches run concurrently, so each key keeps its order. Transactions are applied command by command.
 */
public final class CommandApplier {
    public interface Listener {
        /** Is told of each command once it has its reply. */
        default void applied(int database, Args command) {}

        /** Is told of a write that was left out. */
        default void skipped(int database, List<byte[]> words) {}

        /** Is told of a command that RingKV has rejected. May throw to end the load. */
        void failed(int database, Args command, String error);
    }

    private static final int ROUND_COMMANDS_MAX = 4_000;
    private static final int ROUND_BYTES_MAX = 8 << 20;

    private record Key(int database, ByteBuffer bytes) {}

    private static final class Batch {
        private final int database;
        private final List<Args> commands = new ArrayList<>();
        private long bytes;

        Batch(int database) {
            this.database = database;
        }

        boolean accepts(Args command) {
            return command.keys().size() == 1
                    && commands.get(0).keys().size() == 1
                    && commands.size() < PartBuilder.COMMANDS_MAX
                    && bytes + command.size() < PartBuilder.BYTES;
        }

        Request request() {
            List<Request> calls = commands.stream().map(Request::call).toList();
            return calls.size() == 1
                    ? calls.get(0)
                    : Request.builder(Verb.BATCH)
                            .option(Option.EACH)
                            .parts(calls)
                            .build();
        }
    }

    private final RingKvClient client;
    private final Duration timeout;
    private final LeftOut leftOut;
    private final Listener listener;
    private final List<Batch> round = new ArrayList<>();
    private final Map<Key, Batch> byKey = new HashMap<>();
    private int roundCommands;
    private long roundBytes;

    public CommandApplier(
            RingKvClient client, Duration timeout, LeftOut leftOut, Listener listener) {
        this.leftOut = leftOut;
        this.client = client;
        this.timeout = timeout;
        this.listener = listener;
    }

    /** Whether all commands so far are applied. */
    boolean isFlushed() {
        return round.isEmpty();
    }

    /** Applies the next command of the log, at the latest with the next {@link #flush}. */
    public void add(LoggedCommands log, List<byte[]> words) {
        Args command = log.parse(words);
        if (command != null) {
            add(log.database(), command);
        } else if (LoggedCommands.changesData(words)) {
            listener.skipped(log.database(), words);
        }
    }

    private void add(int database, Args command) {

        List<Key> keys = command.keys().stream()
                .map(key -> new Key(database, ByteBuffer.wrap(key)))
                .toList();
        boolean runsAlone =
                keys.isEmpty() || command.usesOtherSlots(database) || usesUndeclaredKeys(command);
        Batch batch = keys.size() == 1 ? byKey.get(keys.get(0)) : null;
        if (runsAlone || batch == null || !batch.accepts(command)) {
            if (runsAlone || keys.stream().anyMatch(byKey::containsKey)) {
                flush();
            }
            batch = new Batch(database);
            round.add(batch);
        }
        for (Key key : keys) {
            byKey.put(key, batch);
        }
        batch.commands.add(command);
        batch.bytes += command.size();
        roundBytes += command.size();
        if (runsAlone || ++roundCommands >= ROUND_COMMANDS_MAX || roundBytes >= ROUND_BYTES_MAX) {
            flush();
        }
    }

    /** Redis logs SORT with its patterns, and before version 7 it could log scripts instead of their effects. */
    private static boolean usesUndeclaredKeys(Args command) {
        String name = command.command().name();
        return name.equals("sort") || name.startsWith("eval");
    }

    /** Returns once all commands so far are applied. */
    public void flush() {
        List<CompletableFuture<Reply>> replies = round.stream()
                .map(batch -> LoadRequests.send(
                        client.database(batch.database), batch.request(), timeout))
                .toList();
        for (int i = 0; i < round.size(); i++) {
            Batch batch = round.get(i);
            Reply reply = Window.await(replies.get(i));
            boolean hasItems = batch.commands.size() > 1 && !reply.isError();
            for (int j = 0; j < batch.commands.size(); j++) {
                Reply own = hasItems
                        ? new Reply(null, List.of(), reply.items().get(j).line())
                        : reply;
                check(batch.database, batch.commands.get(j), own);
            }
        }
        round.clear();
        byKey.clear();
        roundCommands = 0;
        roundBytes = 0;
    }

    private void check(int inDatabase, Args command, Reply reply) {
        listener.applied(inDatabase, command);
        String error = reply.isError() ? reply.text() : RespValue.errorIn(reply.block());
        // Redis also logs an add that its full filter has refused.
        if (error == null
                || error.contains("Library not found")
                || error.endsWith("non scaling filter is full")) {
            return;
        }
        if (reply.isError() && ExitCode.of(reply) != ExitCode.REJECTED) {
            throw new CommandException(
                    ExitCode.of(reply),
                    LoggedCommands.describe(inDatabase, command.words()) + ": " + error);
        }
        if (command.command().group() != CommandGroup.SEARCH) {
            listener.failed(inDatabase, command, error);
        } else if (!LoggedIndexes.isRepetition(command.name(), error)) {
            leftOut.refused(LoggedCommands.describe(0, command.words()), error);
        }
    }
}
