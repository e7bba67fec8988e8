package io.ringkv.redis.command;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.redis.tree.DamagedCollectionException;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** Executes commands, whether they come alone, in a transaction or from a script. It reuses a buffer, so each thread needs its own. */
public final class CommandExecutor {
    /** A buffer that has grown beyond this size is dropped after its reply. Growing one costs more than writing the reply. */
    private static final int BUFFER_BYTES_RETAINED = 256 << 10;

    /** Below half a region of the garbage collector, so that a chunk is an ordinary object. */
    private static final int CHUNK_BYTES = 448 << 10;

    private final RespWriter writer = new RespWriter();
    private final ScanCursors cursors = new ScanCursors();
    private final Limits limits;
    private ByteBuf buffer = Unpooled.buffer();

    /** The start of the current reply, whose rest is in the buffer. */
    private List<byte[]> chunks = new ArrayList<>();

    private long chunkBytes;

    public CommandExecutor(Limits limits) {
        this.limits = limits;
    }

    /** Returns the error for a reply that exceeds the limit of one operation. */
    public static String replyTooLarge(Limits limits) {
        return "ERR the values are longer than " + limits.commandBytesMax() + " bytes in total. "
                + Limits.READ_FEWER;
    }

    /** Executes a command of an operation, and returns its reply in RESP. The keyspace may be {@linkplain Keyspace#shared shared}. */
    public byte[] execute(Args args, Keyspace keys, boolean resp3) {
        return execute(args, false, keys, resp3);
    }

    byte[] execute(Args args, boolean inScript, Keyspace keys, boolean resp3) {
        boolean unused = run(
                args,
                KeylessCommands.handlerOf(args.command(), cursors, inScript),
                keys,
                resp3,
                limits.commandBytesMax());
        return chunks.isEmpty() ? takeBuffer() : join(takeChunks(), keys::requireMemory);
    }

    /** Starts the output of a run. */
    public void beginOutput(boolean resp3) {
        writer.to(buffer.clear(), resp3);
    }

    /**
     * Executes a command in a {@linkplain Keyspace#shared shared keyspace}, and appends its reply to the output. Returns false if it fails, or makes the output
     * longer than the limit. The keyspace and the store must then be discarded.
     */
    public boolean tryAppend(Args args, Keyspace keys, int outputBytesMax) {
        return run(
                args,
                args.command().handler(),
                keys,
                keys.nowMs(),
                writer,
                limits,
                (long) outputBytesMax - writer.position());
    }

    /** Appends a reply of the text protocol to the output. Returns false if that would make it longer than the limit. */
    public boolean tryAppend(Reply reply, int outputBytesMax) {
        if (buffer.writerIndex() + reply.blockBytes() > outputBytesMax) {
            return false;
        }
        ReplyEncoder.encode(reply, buffer);
        return buffer.writerIndex() <= outputBytesMax;
    }

    public byte[] takeOutput() {
        return takeBuffer();
    }

    /** Executes a command whose reply is limited only by the memory of its operation, and returns that in pieces. */
    public List<byte[]> executeInChunks(Args args, KeyStore store, boolean resp3) {
        boolean unused =
                run(args, args.command().handler(), new Keyspace(store), resp3, Long.MAX_VALUE);
        return takeChunks();
    }

    /** Writes a long reply in chunks, each of which counts as working memory. Returns false if the reply is an error. */
    private boolean run(
            Args args,
            @Nullable Handler handler,
            Keyspace keys,
            boolean resp3,
            long replyBytesMax) {
        chunkBytes = 0;
        // A command that was stopped has left a part of its reply.
        writer.to(buffer.clear(), resp3).whenFull(next -> endChunk(keys, next, replyBytesMax));
        boolean succeeded = false;
        try {
            succeeded = run(args, handler, keys, keys.nowMs(), writer, limits, CHUNK_BYTES);
            return succeeded;
        } finally {
            if (!succeeded) {
                chunks.clear();
            }
            // The action would keep the rows of a stopped operation in memory.
            writer.to(buffer, resp3);
        }
    }

    private void endChunk(Keyspace keys, int nextBytes, long replyBytesMax) {
        chunkBytes += buffer.readableBytes();
        if (chunkBytes + nextBytes > replyBytesMax) {
            throw new RespWriter.ReplyTooLargeException();
        }
        if (buffer.isReadable()) {
            keys.reserve(buffer.readableBytes());
            chunks.add(ByteBufUtil.getBytes(buffer));
            buffer.clear();
        }
        writer.limit(Math.min(CHUNK_BYTES, replyBytesMax - chunkBytes));
    }

    private List<byte[]> takeChunks() {
        List<byte[]> all = chunks;
        chunks = new ArrayList<>();
        all.add(takeBuffer());
        return all;
    }

    /** Returns a reply in one piece. */
    public static byte[] join(List<byte[]> chunks, LongConsumer requireMemory) {
        int bytes = chunks.stream().mapToInt(chunk -> chunk.length).sum();
        requireMemory.accept(2L * bytes);
        ByteBuffer joined = ByteBuffer.allocate(bytes);
        chunks.forEach(joined::put);
        return joined.array();
    }

    /** Returns an error reply in RESP. */
    byte[] error(String message) {
        writer.to(buffer.clear(), false).error(message);
        return takeBuffer();
    }

    private byte[] takeBuffer() {
        boolean isRetained = buffer.capacity() <= BUFFER_BYTES_RETAINED;
        byte[] reply = ByteBufUtil.getBytes(buffer, 0, buffer.writerIndex(), isRetained);
        buffer = isRetained ? buffer.clear() : Unpooled.buffer();
        writer.to(buffer, false);
        return reply;
    }

    /** Executes a command with a {@link Handler.Local} function, and writes its reply. */
    public static void executeLocal(Args args, long nowMs, RespWriter out, Limits limits) {
        run(args, args.command().handler(), null, nowMs, out, limits, limits.commandBytesMax());
    }

    /** Returns false if the reply is an error. */
    private static boolean run(
            Args args,
            @Nullable Handler handler,
            @Nullable Keyspace keys,
            long nowMs,
            RespWriter out,
            Limits limits,
            long bytesMax) {
        int start = out.position();
        out.limit(start + bytesMax);
        String error = null;
        try {
            if (handler instanceof Handler.Data function && keys != null) {
                args.validateKeys(limits);
                keys.begin(args.command());
                function.run(args, keys, out);
                keys.commit();
            } else if (handler instanceof Handler.Local function) {
                function.run(args, nowMs, out);
            } else {
                throw new IllegalArgumentException(args.command() + " cannot run here");
            }
        } catch (RespException e) {
            error = e.error();
        } catch (DamagedCollectionException e) {
            error = "ERR " + e.getMessage();
        } catch (RespWriter.ReplyTooLargeException e) {
            error = replyTooLarge(limits);
        } catch (Keyspace.StaleRowException e) {
            // No client sees this, because the command runs again with a keyspace of its own.
            error = "ERR the command needs a keyspace of its own";
        }
        if (error != null && keys != null) {
            keys.markFailed();
        }
        if (error != null) {
            out.truncate(start);
            out.error(error);
        }
        out.limit(Long.MAX_VALUE);
        return error == null;
    }
}
