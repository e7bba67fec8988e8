package io.ringkv.redis.command;

import io.ringkv.hashing.Slots;
import io.ringkv.model.access.Databases;
import io.ringkv.model.record.PageKeys;
import io.ringkv.protocol.Invocation;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.call.KeyPositions;
import io.ringkv.redis.wire.Doubles;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** A command with its arguments, whose number fits its arity. The name is argument 0. Parsing errors have Redis' texts. */
public final class Args implements Invocation {
    private final Command command;
    private final List<byte[]> words;
    private final List<byte[]> keys;
    private final long size;
    private final boolean writes;

    public Args(Command command, List<byte[]> words) {

        this.command = command;
        this.words = words;
        this.keys = command.keysIn(words);
        this.size = sizeFrom(0);
        this.writes = command.has(Flag.WRITE) || command.has(Flag.MAY_REPLICATE);
    }

    /** Returns the command of a {@code CALL} request that has been resolved. */
    public static Args of(Request request) {
        if (request.invocation() instanceof Args args) {
            return args;
        }
        throw new IllegalArgumentException(request.verb() + " carries no resolved command");
    }

    /** Returns the database of the parts of a batch that follow this one. */
    public int databaseAfter(int current) {
        int selected = selectedDatabase();
        return selected < 0 ? current : selected;
    }

    /** Returns the database of a valid {@code SELECT}; otherwise -1. */
    public int selectedDatabase() {
        return name().equals("select") ? databaseAt(1).firstNotIn(Databases.NONE) : -1;
    }

    /** Whether this is a command without keys that can be a part of a batch. */
    public boolean canJoinBatch() {
        return KeylessCommands.includes(command);
    }

    public Command command() {
        return command;
    }

    /** Returns the number of arguments, the name included. */
    public int count() {
        return words.size();
    }

    public byte[] bytes(int i) {
        return words.get(i);
    }

    /** Returns the arguments from this one on. */
    public List<byte[]> from(int i) {
        return words.subList(i, words.size());
    }

    /** Returns the total length of the arguments from this one on. */
    public long sizeFrom(int first) {
        long sum = 0;
        for (int i = first; i < words.size(); i++) {
            sum += words.get(i).length;
        }
        return sum;
    }

    /** Applies an action to the arguments from this one on, and counts those for which it returns true. */
    public int countFrom(int first, Predicate<byte[]> action) {
        int count = 0;
        for (int i = first; i < words.size(); i++) {
            count += action.test(words.get(i)) ? 1 : 0;
        }
        return count;
    }

    public String text(int i) {
        return new String(words.get(i), StandardCharsets.UTF_8);
    }

    /** Returns an argument in lower case, for comparing it with the names of options. */
    public String option(int i) {
        return text(i).toLowerCase(Locale.ROOT);
    }

    public long integer(int i) throws RespException {
        byte[] text = words.get(i);
        if (!WholeNumber.isNumber(text)) {
            throw RespException.notAnInteger();
        }
        return WholeNumber.parse(text);
    }

    /** Parses an integer within bounds. Any other argument gets this error, without its {@code ERR}. */
    public long integer(int i, long min, long max, String error) throws RespException {
        byte[] text = words.get(i);
        if (!WholeNumber.isNumber(text)
                || WholeNumber.parse(text) < min
                || WholeNumber.parse(text) > max) {
            throw new RespException("ERR " + error);
        }
        return WholeNumber.parse(text);
    }

    /** Parses the cursor of a scan, which is an unsigned number. */
    public long cursor(int i) throws RespException {
        try {
            return Long.parseUnsignedLong(new String(words.get(i), StandardCharsets.US_ASCII));
        } catch (NumberFormatException e) {
            throw new RespException("ERR invalid cursor");
        }
    }

    /** Parses a count that may be 0. */
    public long notNegative(int i) throws RespException {
        return integer(i, 0, Long.MAX_VALUE, "value is out of range, must be positive");
    }

    /** Parses an integer whose negation is an integer too. */
    public long negatable(int i) throws RespException {
        long number = integer(i);
        if (number == Long.MIN_VALUE) {
            throw new RespException("ERR value is out of range, value must between "
                    + -Long.MAX_VALUE + " and " + Long.MAX_VALUE);
        }
        return number;
    }

    public double decimal(int i) throws RespException {
        double number = Doubles.parse(words.get(i));
        if (Double.isNaN(number)) {
            throw RespException.notAFloat();
        }
        return number;
    }

    /** Whether an argument is this option, given in lower case, and at least this many arguments follow it. */
    public boolean is(int i, String option, int followers) {
        return i + followers < words.size() && CommandTable.isName(words.get(i), option, 0);
    }

    /** Parses the number of a database. */
    public int database(int i) throws RespException {
        long number = integer(i);
        if (number < 0 || number >= Slots.DATABASES) {
            throw new RespException("ERR DB index is out of range");
        }
        return (int) number;
    }

    /** Checks what the arity cannot express: that every key has its value, and a length that can be stored. */
    public void validateKeys(Limits limits) throws RespException {
        for (int i = 0; i < command.keySpecs().size(); i++) {
            KeyPositions spec = command.keySpecs().get(i).positions();
            if (spec.step() > 1
                    && !spec.isMovable()
                    && (count() - spec.first()) % spec.step() != 0) {
                throw RespException.wrongArity(name());
            }
        }
        if (keys.isEmpty() && command.isData()) {
            command.parser().parse(this);
            throw RespException.syntax();
        }
        if (command.channels() != Declaration.Channels.NONE
                && channels().stream()
                        .anyMatch(channel -> channel.length > limits.channelBytesMax())) {
            throw new RespException(
                    "ERR a channel may have at most " + limits.channelBytesMax() + " bytes");
        }
        for (int i = 0; i < keys.size(); i++) {
            if (PageKeys.isReserved(keys.get(i))) {
                throw new RespException("ERR " + PageKeys.RESERVED);
            }
            int length = keys.get(i).length;
            if (length > limits.keyBytesMax()) {
                throw new RespException("ERR a key may have at most " + limits.keyBytesMax()
                        + " bytes, not " + length);
            }
        }
    }

    /** Checks that the command is small enough to be executed atomically. */
    public void requireWithinOperationLimits(Limits limits) throws RespException {
        if (size > limits.commandBytesMax()) {
            throw RespException.commandTooLarge(limits);
        }
    }

    /** Whether an option makes the command read the keys that it writes. */
    public boolean hasReadOption() {
        return IntStream.range(Math.abs(command.arity()), count())
                .anyMatch(i -> command.readOptions().stream().anyMatch(option -> is(i, option, 0)));
    }

    /** Whether all keys are in this slot. */
    public boolean isIn(int slot) {
        for (int i = 0; i < keys.size(); i++) {
            if (!Slots.has(slot, keys.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** Whether the keys are all in the same slot of a database. */
    public boolean isInOneSlot(int database) {
        return keys.size() <= 1 || isIn(Slots.of(database, keys.get(0)));
    }

    /** Whether the command uses another database, or keys of other slots that it does not name. */
    public boolean usesOtherSlots(int database) {
        return command.usesOtherSlots(this, database);
    }

    /** Returns the database that an argument names; none if it is invalid, which fails the command later. */
    public Databases databaseAt(int i) {
        try {
            return Databases.of(database(i));
        } catch (RespException invalid) {
            return Databases.NONE;
        }
    }

    /** Returns the channels or patterns that the command publishes or subscribes to. */
    public List<byte[]> channels() {
        return switch (command.channels()) {
            case NONE -> List.of();
            case FIRST -> words.subList(1, 2);
            case ALL, ALL_AS_PATTERNS -> from(1);
        };
    }

    /** Returns the message of {@code PUBLISH} or {@code SPUBLISH}. */
    public Message message() {
        return new Message(
                name().equals("publish") ? Message.Kind.PUBLISHED : Message.Kind.SHARD_PUBLISHED,
                bytes(1),
                bytes(2));
    }

    /** Whether the command waits if there is no data. */
    public boolean blocks() {
        Blocking blocking = command.blocking();
        return blocking != null && blocking.waits(this);
    }

    /** Whether a blocking command waits for keys of several slots. A move waits for its source alone. */
    public boolean waitsInSeveralSlots(int database) {
        Blocking blocking = command.blocking();
        return blocking != null
                && !isInOneSlot(database)
                && blocking.waitedKeys(this).size() > 1;
    }

    /** Validates a command that {@link #blocks}, and returns its timeout; 0 for none. */
    public long blockMillis() throws RespException {
        return Objects.requireNonNull(command.blocking()).timeoutMillis(this);
    }

    @Override
    public String name() {
        return command.name();
    }

    @Override
    public List<byte[]> words() {
        return words;
    }

    @Override
    public List<byte[]> keys() {
        return keys;
    }

    @Override
    public boolean writes() {
        return writes;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Args that
                && Arrays.deepEquals(words.toArray(), that.words.toArray());
    }

    @Override
    public int hashCode() {
        return Arrays.deepHashCode(words.toArray());
    }

    /** For logs, so it shows only the name and the first key. */
    @Override
    public String toString() {
        return command
                + (keys.isEmpty() ? "" : " " + new String(keys.get(0), StandardCharsets.UTF_8));
    }
}
