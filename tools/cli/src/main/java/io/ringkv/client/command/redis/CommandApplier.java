package io.ringkv.client.command.redis;

import io.ringkv.client.RingKvClient;
import io.ringkv.client.command.content.KeyCalls;
import io.ringkv.client.command.content.LoadRequests;
import io.ringkv.client.command.rdb.LeftOut;
import io.ringkv.hashing.Slots;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.CollectionPart;
import io.ringkv.protocol.keys.PartBuilder;
import io.ringkv.redis.CallRequests;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespValue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Applies a replication stream in rounds. Within a round, the commands for one key form a batch, and the batches run
 * concurrently, so each key keeps its order. Transactions are applied command by command.
 */
final class CommandApplier {
    private static final Set<String> WITHOUT_DATA =
            Set.of("PING", "REPLCONF", "MULTI", "EXEC", "PUBLISH", "SPUBLISH");
    /** The commands on several keys whose effect does not depend on any of them. */
    private static final Set<String> BLIND_WRITES = Set.of("del", "unlink", "mset");

    private static final int ROUND_COMMANDS_MAX = 4_000;
    private static final int ROUND_BYTES_MAX = 8 << 20;
    private static final int WARNINGS_MAX = 100;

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
    private final Limits limits;
    private final LeftOut leftOut;
    private final SuspectKeys suspects;
    private final boolean ownsAllKeys;

    private final List<Batch> round = new ArrayList<>();
    private final Map<Key, Batch> byKey = new HashMap<>();
    private int roundCommands;
    private long roundBytes;
    private int database;
    private int warnings;

    /** @param ownsAllKeys whether every key in RingKV comes from this stream, so that a flush may be applied */
    CommandApplier(
            RingKvClient client,
            Duration timeout,
            int valueBytesMax,
            LeftOut leftOut,
            SuspectKeys suspects,
            boolean ownsAllKeys) {
        this.client = client;
        this.timeout = timeout;
        this.limits = Limits.DEFAULT.withValueBytesMax(valueBytesMax);
        this.leftOut = leftOut;
        this.suspects = suspects;
        this.ownsAllKeys = ownsAllKeys;
    }

    boolean isFull() {
        return roundCommands >= ROUND_COMMANDS_MAX || roundBytes >= ROUND_BYTES_MAX;
    }

    void add(List<byte[]> words) {
        roundCommands++;
        String name = CollectionPart.name(words).toUpperCase(Locale.ROOT);
        if (name.equals("SELECT")) {
            database = Integer.parseInt(new String(words.get(1), StandardCharsets.US_ASCII));
        } else if (!WITHOUT_DATA.contains(name)) {
            try {
                add(parse(name, words));
            } catch (RespException e) {
                String error = e.error()
                        .replaceFirst("^ERR ", "")
                        .replaceFirst(", with args beginning.*(?s:.*)", "");
                leftOut.add(
                        describe(database, words),
                        error + "; RingKV keeps what it had before this command");
            }
        }
    }

    private Args parse(String name, List<byte[]> words) throws RespException {
        if (database >= Slots.DATABASES) {
            throw new RespException("RingKV has the databases 0 to " + (Slots.DATABASES - 1));
        }
        boolean isFlush =
                name.startsWith("FLUSH") || name.equals("FUNCTION") && isWord(words, 1, "FLUSH");
        if (isFlush && !ownsAllKeys || name.equals("SWAPDB")) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    "Redis has run " + describe(0, words) + ", which "
                            + (isFlush
                                    ? "here would delete data from elsewhere too"
                                    : "RingKV lacks"));
        }
        Args command = RedisCommands.TABLE.parse(translate(name, words));
        if (command.command().name().equals("function|load")) {
            // Every shard of a cluster sends the library.
            return RedisCommands.TABLE.parse(
                    KeyCalls.words("FUNCTION", "LOAD", "REPLACE", words.get(words.size() - 1)));
        }
        CallRequests.requireValueLengths(words, limits);
        command.validateKeys(limits);
        return command;
    }

    /** Replaces the commands that only a replication stream has, or that newer servers send in place of older ones. */
    private static List<byte[]> translate(String name, List<byte[]> words) {
        if (name.equals("RESTORE-ASKING")) {
            return withRest(KeyCalls.words("RESTORE"), words, 1);
        }
        // Redis 8 replicates HINCRBYFLOAT as HSETEX key KEEPTTL FIELDS 1 field value.
        if (name.equals("HSETEX") && isWord(words, 2, "KEEPTTL") && isWord(words, 3, "FIELDS")) {
            return withRest(KeyCalls.words("HSET", words.get(1)), words, 5);
        }
        return words;
    }

    private static List<byte[]> withRest(List<byte[]> start, List<byte[]> words, int from) {
        words.stream().skip(from).forEach(start::add);
        return start;
    }

    private static boolean isWord(List<byte[]> words, int index, String word) {
        return index < words.size()
                && new String(words.get(index), StandardCharsets.US_ASCII).equalsIgnoreCase(word);
    }

    private void add(Args command) {
        if (command.keys().size() > 1
                && !BLIND_WRITES.contains(command.command().name())) {
            suspects.add(database, command);
        }
        List<Key> keys = command.keys().stream()
                .map(key -> new Key(database, ByteBuffer.wrap(key)))
                .toList();
        boolean runsAlone = keys.isEmpty() || command.usesOtherSlots(database);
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
        if (runsAlone) {
            flush();
        }
    }

    /** Returns once all commands so far are applied. */
    void flush() {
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

    /** A command can fail here although it succeeded in Redis: its key may have expired while the command was on its way. */
    private void check(int inDatabase, Args command, Reply reply) {
        String error = reply.isError() ? reply.text() : RespValue.errorIn(reply.block());
        if (error == null || error.contains("Library not found")) {
            return;
        }
        String subject = describe(inDatabase, command.words());
        if (reply.isError() && ExitCode.of(reply) != ExitCode.REJECTED) {
            throw new CommandException(ExitCode.of(reply), subject + ": " + error);
        }
        suspects.add(inDatabase, command);
        if (command.keys().isEmpty()) {
            leftOut.add(subject, error);
        } else if (++warnings <= WARNINGS_MAX) {
            leftOut.warn(subject + " has failed: " + error
                    + "; the final comparison repairs or reports the key"
                    + (warnings == WARNINGS_MAX ? ", and those of further failures" : ""));
        }
    }

    private static String describe(int database, List<byte[]> words) {
        int key = isWord(words, 0, "MSETEX") ? 2 : 1;
        return LeftOut.name(0, words.get(0))
                + (words.size() <= key ? "" : " " + LeftOut.name(database, words.get(key)));
    }
}
