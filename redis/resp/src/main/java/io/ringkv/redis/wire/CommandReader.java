package io.ringkv.redis.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.codec.BlockReader;
import io.ringkv.protocol.codec.LineFinder;
import io.ringkv.protocol.value.WholeNumber;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Parses the commands of one connection from input that may arrive in any fragments: arrays of bulk strings, or inline
 * commands. Memory is allocated for bytes that have arrived, never for a length that was only announced.
 */
public final class CommandReader {

    private static final int LINE_BYTES_MAX = 64 << 10;
    /** Enough for the header of an argument. */
    private static final int LINE_BYTES_RETAINED = 32;
    /** The memory that an argument takes beside its bytes. */
    private static final int ARGUMENT_BYTES = 24;

    private static final String RESTORE = "restore";

    private static final Limits UNLIMITED =
            Limits.DEFAULT.withValueBytesMax(1 << 30).withTransactionsFor(Long.MAX_VALUE);

    private final LineFinder finder = new LineFinder(LINE_BYTES_MAX);
    private final BlockReader bulk;
    private final CompleteCommandReader fastPath;
    private final Limits limits;
    /** The last line. The array is reused. */
    private byte[] line = new byte[LINE_BYTES_RETAINED];

    private List<byte[]> arguments = new ArrayList<>(4);
    private int expected;
    private boolean inBulk;
    private boolean tooLarge;
    private long held;

    /** @param mayHold reserves this much memory for an incomplete command, or returns false */
    public CommandReader(Limits limits, LongPredicate mayHold) {
        this.limits = limits;
        this.fastPath = new CompleteCommandReader(argumentBytesMax(List.of(), 0, limits));
        this.bulk = new BlockReader(size -> mayHold.test(held + size), true);
    }

    /**
     * Returns the arguments of the next command, its name first, or null if more bytes are needed.
     *
     * @throws RespProtocolException for malformed input from which the parser cannot recover
     */
    public @Nullable List<byte[]> next(ByteBuf in) throws RespProtocolException {
        List<byte[]> command = expected == 0 && !finder.isWithinLine() ? fastPath.read(in) : null;
        if (command == null) {
            return nextFromFragments(in);
        }
        tooLarge = false;
        return command;
    }

    /** Parses a block that holds exactly one command as an array. Throws IllegalArgumentException for anything else. */
    public static List<byte[]> parse(byte[] block) {
        ByteBuf in = Unpooled.wrappedBuffer(block);
        try {
            List<byte[]> command = new CompleteCommandReader(block.length).read(in);
            if (command == null && block.length > 0 && block[0] == '*') {
                command = new CommandReader(UNLIMITED, any -> true).next(in);
            }
            if (command == null || in.isReadable()) {
                throw new IllegalArgumentException("the block is not exactly one command in RESP");
            }
            return command;
        } catch (RespProtocolException e) {
            throw new IllegalArgumentException(
                    "the block is not a command in RESP: " + e.getMessage(), e);
        }
    }

    /** Returns the limit for the word at this index of a command, of which only the earlier words are needed. */
    public static int argumentBytesMax(List<byte[]> words, int index, Limits limits) {
        // The payload of RESTORE is a whole collection. Its elements are checked when it is parsed.
        return index == 3 && isRestore(words)
                ? (int) Math.min(limits.commandBytesMax(), Integer.MAX_VALUE)
                : Math.max(limits.valueBytesMax(), limits.keyBytesMax());
    }

    /** Returns the error for a command with a word above {@link #argumentBytesMax}. */
    public static RespException tooLarge(List<byte[]> words, Limits limits) {
        return isRestore(words)
                ? RespException.commandTooLarge(limits)
                : RespException.valueTooLong();
    }

    private static boolean isRestore(List<byte[]> words) {
        return words.get(0).length == RESTORE.length()
                && RESTORE.equalsIgnoreCase(new String(words.get(0), StandardCharsets.US_ASCII));
    }

    private @Nullable List<byte[]> nextFromFragments(ByteBuf in) throws RespProtocolException {
        while (in.isReadable()) {
            if (inBulk) {
                if (!readBulk(in)) {
                    return null;
                }
            } else {
                int length = finder.find(in);
                if (length == LineFinder.INCOMPLETE) {
                    return null;
                }
                if (length == LineFinder.TOO_LONG) {
                    throw new RespProtocolException(tooLongLine(in));
                }
                if (length > line.length) {
                    line = new byte[length];
                }
                in.getBytes(in.readerIndex(), line, 0, length);
                in.skipBytes(finder.lengthWithEnd());
                readLine(length);
            }
            if (expected > 0 && arguments.size() == expected) {
                return take();
            }
        }
        return null;
    }

    private String tooLongLine(ByteBuf in) {
        return expected > 0
                ? "too big bulk count string"
                : in.getByte(in.readerIndex()) == '*'
                        ? "too big mbulk count string"
                        : "too big inline request";
    }

    /** Whether an argument of the last command was longer than a value may be; it was skipped. */
    public boolean wasTooLarge() {
        return tooLarge;
    }

    /** Returns the memory that an incomplete command takes so far. */
    public long heldBytes() {
        return expected == 0 ? 0 : held + bulk.heldBytes();
    }

    /** See {@link BlockReader#announcedBytes}. */
    public long announcedBytes() {
        return bulk.announcedBytes();
    }

    public void close() {
        arguments = List.of();
        line = new byte[0];
        bulk.drop();
    }

    private List<byte[]> take() {
        List<byte[]> command = arguments;
        arguments = new ArrayList<>(4);
        expected = 0;
        held = 0;
        if (line.length > LINE_BYTES_RETAINED) {
            line = new byte[LINE_BYTES_RETAINED];
        }
        return command;
    }

    private void readLine(int length) throws RespProtocolException {
        if (expected > 0) {
            startBulk(length);
        } else if (length > 0 && line[0] == '*') {
            if (!WholeNumber.isNumber(line, 1, length)
                    || WholeNumber.parse(line, 1, length) > Integer.MAX_VALUE) {
                throw new RespProtocolException("invalid multibulk length");
            }
            start((int) Math.max(0, WholeNumber.parse(line, 1, length)));
        } else {
            List<byte[]> words = InlineCommand.words(Arrays.copyOf(line, length));
            start(words.size());
            arguments.addAll(words);
        }
    }

    private void start(int count) throws RespProtocolException {
        if (count > limits.commandArgumentsMax()) {
            throw new RespProtocolException(
                    "a command may have at most " + limits.commandArgumentsMax()
                            + " arguments; nothing was applied. Split it, or " + Limits.RAISE_HEAP);
        }
        expected = count;
        tooLarge = false;
    }

    private void startBulk(int lineLength) throws RespProtocolException {
        if (lineLength == 0 || line[0] != '$') {
            String found = lineLength == 0 ? "\r" : String.valueOf((char) (line[0] & 0xFF));
            throw new RespProtocolException("expected '$', got '" + found + "'");
        }
        long length = WholeNumber.isNumber(line, 1, lineLength)
                ? WholeNumber.parse(line, 1, lineLength)
                : -1;
        int bytesMax = argumentBytesMax(arguments, arguments.size(), limits);
        if (length < 0 || length > Math.max(Limits.STRING_BYTES_CEILING, bytesMax)) {
            throw new RespProtocolException("invalid bulk length");
        }
        boolean fits = length <= bytesMax;
        tooLarge |= !fits;
        bulk.start((int) length, fits);
        inBulk = true;
    }

    /** Returns false if more bytes are needed. */
    private boolean readBulk(ByteBuf in) throws RespProtocolException {
        switch (bulk.read(in)) {
            case MORE -> {
                return false;
            }
            case OVER_BUDGET ->
                throw new RespProtocolException(
                        "too many incomplete requests on this server; nothing was applied");
            case BROKEN, DONE -> {
                byte[] argument = bulk.block();
                arguments.add(argument == null ? new byte[0] : argument);
                held += (argument == null ? 0 : argument.length) + ARGUMENT_BYTES;
                inBulk = false;
            }
        }
        return true;
    }
}
