package io.ringkv.cli.command.transfer.aof;

import io.ringkv.cli.command.transfer.content.CollectionReader;
import io.ringkv.cli.command.transfer.content.CommandServer;
import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.cli.command.transfer.redis.live.LoggedCommands;
import io.ringkv.client.KeyPage;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.ScanOptions;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.keys.ExpiringField;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.value.WholeNumber;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Keeps keys and hash fields from expiring while a log is replayed, as Redis does: a later command may renew a TTL that has run out by
 * now. Each deadline is moved into the far future, and back at the end. The servers then carry it through RENAME, COPY
 * and KEEPTTL, so this class needs no memory per key.
 */
final class PostponedExpiry {
    /** No load takes this long, so later deadlines stay as they are. */
    private static final Duration LOAD_TIME_MAX = Duration.ofDays(7);

    /** Offsets are multiples of this, which is 139 years. */
    private static final long OFFSET_STEP_MS = 1L << 42;

    /** The deadline of a hash field must be below this many steps. */
    private static final int FIELD_STEPS_MAX = 16;

    private static final int PAGE_KEYS = 1_000;
    private static final Pattern DEADLINE = Pattern.compile("[0-9]{1,18}");

    /** Random, so that loads that run at the same time do not take each other's keys for their own. */
    private final long offsetMs =
            OFFSET_STEP_MS * ThreadLocalRandom.current().nextLong(1 << 8, 1 << 17);

    private final long fieldOffsetMs =
            OFFSET_STEP_MS * ThreadLocalRandom.current().nextLong(2, FIELD_STEPS_MAX);
    private final long horizonMs = System.currentTimeMillis() + LOAD_TIME_MAX.toMillis();
    private boolean isUsed;
    private boolean isUsedForFields;

    long postponeField(long deadlineMs) {
        if (deadlineMs >= horizonMs) {
            return deadlineMs;
        }
        isUsedForFields = true;
        return fieldOffsetMs + Math.max(1, deadlineMs);
    }

    long postpone(long deadlineMs) {
        if (deadlineMs >= horizonMs) {
            return deadlineMs;
        }
        isUsed = true;
        return offsetMs + Math.max(1, deadlineMs);
    }

    /** Returns the command with its deadline postponed. Redis logs every TTL as a deadline in milliseconds. */
    List<byte[]> postpone(List<byte[]> words) {
        return switch (LoggedCommands.word(words, 0)) {
            // GT and LT would compare with a postponed deadline. The command is logged only if its
            // condition held.
            case "PEXPIREAT" -> postponeAt(words.subList(0, Math.min(3, words.size())), 2);
            case "SET" -> postponeAt(words, indexOf("PXAT", words, 3) + 1);
            case "MSETEX" -> {
                String pairs = LoggedCommands.word(words, 1);
                yield pairs.matches("[0-9]{1,9}")
                        ? postponeAt(
                                words, indexOf("PXAT", words, 2 + 2 * Integer.parseInt(pairs)) + 1)
                        : words;
            }
            case "HPEXPIREAT" -> postponeAt(withoutCondition(words), 2, this::postponeField);
            case "HSETEX" -> {
                int option = indexOf("PXAT", words, 2);
                yield option < indexOf("FIELDS", words, 2)
                        ? postponeAt(words, option + 1, this::postponeField)
                        : words;
            }
            case "RESTORE", "RESTORE-ASKING" ->
                indexOf("ABSTTL", words, 4) < words.size()
                                && !LoggedCommands.word(words, 2).equals("0")
                        ? postponeAt(words, 2)
                        : words;
            default -> words;
        };
    }

    private static List<byte[]> withoutCondition(List<byte[]> words) {
        List<byte[]> kept = new ArrayList<>(words);
        if (indexOf("FIELDS", words, 3) == 4 && words.size() > 4) {
            kept.remove(3);
        }
        return kept;
    }

    /** Returns the number of words if the option is absent. */
    private static int indexOf(String option, List<byte[]> words, int from) {
        return IntStream.range(from, words.size())
                .filter(i -> LoggedCommands.word(words, i).equals(option))
                .findFirst()
                .orElse(words.size());
    }

    private List<byte[]> postponeAt(List<byte[]> words, int index) {
        return postponeAt(words, index, this::postpone);
    }

    private static List<byte[]> postponeAt(List<byte[]> words, int index, LongUnaryOperator later) {
        String deadline = LoggedCommands.word(words, index);
        if (!DEADLINE.matcher(deadline).matches()) {
            return words;
        }
        List<byte[]> changed = new ArrayList<>(words);
        changed.set(index, WholeNumber.text(later.applyAsLong(Long.parseLong(deadline))));
        return changed;
    }

    boolean isUsed() {
        return isUsed || isUsedForFields;
    }

    /** Passes on the commands that give the keys of one database their real deadlines. Those in the past delete them. */
    void restore(RingKvClient database, Duration timeout, Consumer<List<byte[]>> commands) {
        Optional<ScanOptions> next = Optional.of(
                ScanOptions.ALL.withValues().ofAnyType().withLimit(PAGE_KEYS).withTimeout(timeout));
        CommandServer server = CommandServer.of(database, timeout);
        while (next.isPresent()) {
            KeyPage page = Window.await(database.scan(next.get()));
            for (ListedKey key : page.keys()) {
                if (isUsedForFields && key.type() == ValueType.HASH) {
                    new CollectionReader(server, key.key(), ValueType.HASH)
                            .read(Row.NEVER, part -> restoreFields(part, commands));
                }
                long deadlineMs = key.expiryMs() - offsetMs;
                if (deadlineMs > 0 && deadlineMs < horizonMs) {
                    commands.accept(KeyCalls.words("PEXPIREAT", key.key(), deadlineMs));
                }
            }
            next = page.next();
        }
    }

    private void restoreFields(CollectionPart part, Consumer<List<byte[]>> commands) {
        for (List<byte[]> command : part.commands()) {
            ExpiringField field = ExpiringField.ofCommand(command);
            long deadlineMs = field == null ? 0 : field.deadlineMs() - fieldOffsetMs;
            if (field != null && deadlineMs > 0 && deadlineMs < horizonMs) {
                commands.accept(KeyCalls.words(
                        "HPEXPIREAT", part.key(), deadlineMs, "FIELDS", 1, field.name()));
            }
        }
    }
}
