package io.ringkv.protocol.codec;

import io.netty.buffer.ByteBuf;
import io.netty.util.ByteProcessor;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * Decodes text protocol requests from the bytes of one connection, however they are fragmented. An incomplete line
 * stays in the buffer, and a block is consumed as it arrives. The decoder never holds more than one line, one key and
 * one value within the limits. It never scans a byte of an incomplete line twice. After an error that closes the
 * connection, it reads nothing more.
 */
public final class RequestDecoder {
    private enum State {
        LINE,
        BLOCKS,
        CLOSED
    }

    private static final ByteProcessor NOT_BLANK = b -> b == ' ' || b == '\r';

    private final LineFinder finder;
    private final LineBytes lineBytes = new LineBytes();
    private final RequestLine line;
    private final BlockReader blocks;
    private final BatchReader batch;
    private State state = State.LINE;
    private boolean firstByteSeen;
    private boolean firstLineSeen;
    private int blockIndex;
    private byte @Nullable [] key;
    private byte @Nullable [] value;

    public RequestDecoder(Limits limits) {
        this(limits, bytes -> true, name -> false);
    }

    /**
     * Creates a decoder that shares a memory limit with the other connections of its process.
     *
     * @param mayHold whether {@link #heldBytes} may grow to the given size; if not, the request is rejected and the
     *     connection closes
     * @param isRedisCommand whether a first word that is not a verb names a Redis command; the line is then a {@code
     *     CALL} of that command
     */
    public RequestDecoder(Limits limits, LongPredicate mayHold, Predicate<String> isRedisCommand) {
        blocks = new BlockReader(size -> mayHold.test(heldBytesOutsideBlock() + size));
        finder = new LineFinder(limits.lineBytesMax());
        line = new RequestLine(limits, isRedisCommand);
        batch = new BatchReader(limits);
    }

    /**
     * Returns the next request or refusal, or null if more bytes are needed. Call this method until it returns null.
     * The next call must get the bytes left in the buffer, followed by those that arrived since.
     */
    public @Nullable Inbound next(ByteBuf in) {
        Inbound found = decodeOne(in);
        while (found != null) {
            Inbound complete = batch.accept(found);
            if (complete != null) {
                return complete instanceof Refusal refusal && refusal.closes()
                        ? close(refusal)
                        : complete;
            }
            found = decodeOne(in);
        }
        return null;
    }

    private @Nullable Inbound decodeOne(ByteBuf in) {
        Inbound found = null;
        while (found == null && in.isReadable()) {
            State before = state;
            int unread = in.readableBytes();
            found = switch (state) {
                case LINE -> readLine(in);
                case BLOCKS -> readBlock(in);
                case CLOSED -> discard(in);
            };
            if (state == before && in.readableBytes() == unread) {
                return found;
            }
        }
        return found;
    }

    /**
     * Handles the end of the input. Returns the error for a truncated request, or null if there is none. The buffer
     * still holds any incomplete line.
     */
    public @Nullable Refusal onEndOfInput(ByteBuf in) {
        if (state == State.BLOCKS) {
            return close(Refusal.of(truncatedError("within the block that it announced"), true));
        }
        return state == State.LINE && (batch.isOpen() || in.forEachByte(NOT_BLANK) >= 0)
                ? close(Refusal.of(
                        truncatedError(
                                batch.isOpen() ? "within a BATCH" : "before the end of its line"),
                        true))
                : null;
    }

    private Reply truncatedError(String where) {
        Reply earlier = state == State.BLOCKS ? line.error() : null;
        return earlier != null
                ? earlier
                : Reply.error(
                                ErrorCode.SYNTAX,
                                "the connection ended " + where + ", so nothing was applied. Send"
                                        + " the whole request, with a line end after it")
                        .withTag(state == State.BLOCKS ? line.tag() : null);
    }

    /**
     * Returns the memory used by a request whose blocks are incomplete. An incomplete line is still in the buffer, and
     * is not counted.
     */
    public long heldBytes() {
        return state == State.BLOCKS
                ? heldBytesOutsideBlock() + blocks.heldBytes()
                : batch.heldBytes();
    }

    /** See {@link BlockReader#announcedBytes}. */
    public long announcedBytes() {
        return blocks.announcedBytes();
    }

    private long heldBytesOutsideBlock() {
        byte[] keyBlock = key;
        return batch.heldBytes() + line.heldBytes() + (keyBlock == null ? 0 : keyBlock.length);
    }

    /** Stops reading, and frees all buffered data. */
    public void close() {
        state = State.CLOSED;
        blocks.drop();
        batch.clear();
        key = null;
        value = null;
    }

    /** Stops reading, because the process has no memory left for this request. */
    public Refusal closeOutOfMemory() {
        return close(Refusal.of(outOfMemoryError(), true));
    }

    private Reply outOfMemoryError() {
        return Reply.error(
                        ErrorCode.OVERLOADED,
                        "clients of this process have sent too many incomplete requests, so the"
                                + " connection closes and nothing was applied. Send the whole"
                                + " request again, without pausing")
                .with("retry-after", "1s")
                .withTag(state == State.BLOCKS ? line.tag() : null);
    }

    /** Whether a BATCH still needs more requests. */
    public boolean isInBatch() {
        return batch.isOpen();
    }

    /** Whether the decoder is closed, so that it returns no more requests. */
    public boolean closed() {
        return state == State.CLOSED;
    }

    private static @Nullable Inbound discard(ByteBuf in) {
        in.skipBytes(in.readableBytes());
        return null;
    }

    private @Nullable Inbound readLine(ByteBuf in) {
        Refusal foreign = ForeignProtocols.firstByte(in.getByte(in.readerIndex()), firstByteSeen);
        firstByteSeen = true;
        if (foreign != null) {
            return close(foreign);
        }
        int length = finder.find(in);
        if (length == LineFinder.INCOMPLETE) {
            return null;
        }
        if (length == LineFinder.TOO_LONG) {
            return close(lineTooLong());
        }
        lineBytes.load(in, length);
        Inbound found = read(lineBytes.bytes(), lineBytes.from(), lineBytes.from() + length);
        lineBytes.release();
        in.skipBytes(finder.lengthWithEnd());
        return found;
    }

    private @Nullable Inbound read(byte[] bytes, int from, int to) {
        if (isBlank(bytes, from, to)) {
            return null;
        }
        Refusal foreign = firstLineSeen ? null : ForeignProtocols.firstLine(bytes, from, to);
        // An inline PING does not count as the first line, because redis-benchmark repeats the
        // same inline command.
        firstLineSeen = foreign == null || foreign.closes();
        if (foreign != null) {
            return foreign.closes() ? close(foreign) : foreign;
        }
        line.read(bytes, from, to);
        Reply error = line.error();
        if (error != null && (line.closes() || line.isRejectedBatch())) {
            return close(Refusal.of(error, true));
        }
        if (line.blocks().count() == 0) {
            return error == null ? line.takeRequest().build() : Refusal.of(error, false);
        }
        state = State.BLOCKS;
        startBlock(0);
        return null;
    }

    private void startBlock(int i) {
        blockIndex = i;
        // The blocks of a rejected request are only skipped, and use no memory.
        blocks.start(line.blocks().at(i), line.error() == null);
    }

    private @Nullable Inbound readBlock(ByteBuf in) {
        switch (blocks.read(in)) {
            case MORE -> {
                return null;
            }
            case OVER_BUDGET -> {
                return closeOutOfMemory();
            }
            case BROKEN -> {
                return close(unterminatedBlockError());
            }
            case DONE -> storeBlock();
        }
        if (blockIndex + 1 < line.blocks().count()) {
            startBlock(blockIndex + 1);
            return null;
        }
        state = State.LINE;
        return finish();
    }

    private void storeBlock() {
        if (blockIndex == 0 && line.blocks().hasKey()) {
            key = blocks.block();
        } else {
            value = blocks.block();
        }
    }

    private Inbound finish() {
        byte[] keyBlock = key;
        byte[] valueBlock = value;
        key = null;
        value = null;
        Reply error = line.error();
        if (error != null) {
            return Refusal.of(error, false);
        }
        Request.Builder request = line.takeRequest();
        if (keyBlock != null) {
            request.key(keyBlock);
        }
        return (valueBlock == null ? request : request.value(valueBlock)).build();
    }

    private Refusal close(Refusal refusal) {
        close();
        return refusal;
    }

    private Refusal lineTooLong() {
        Reply error = Reply.error(
                ErrorCode.TOO_LARGE,
                "the line is longer than the limit, so the connection closes and nothing was"
                        + " applied. Send long keys and values in blocks (--key-length=n,"
                        + " --length=n)");
        return Refusal.of(error.with("max", finder.bytesMax()), true);
    }

    private Refusal unterminatedBlockError() {
        Reply error = Reply.error(
                ErrorCode.SYNTAX,
                "a block of " + line.blocks().at(blockIndex) + " bytes was announced, and no"
                        + " line end follows it, so the connection closes and nothing was applied. Count bytes, not"
                        + " characters, and end the block with a line end that is not counted");
        return Refusal.of(error.withTag(line.tag()), true);
    }

    private static boolean isBlank(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] != ' ') {
                return false;
            }
        }
        return true;
    }
}
