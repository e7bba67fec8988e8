package io.ringkv.cli.bench;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;

/** Parses replies from the bytes of a connection. Values are skipped, never stored. */
final class ReplyLineReader {
    /** The line whose block is still incomplete; null between replies. */
    private @Nullable ReplyLine pendingLine;

    private int blockBytesLeft;

    /** Returns the next complete reply, or null. An incomplete line stays in the buffer. */
    @Nullable
    ReplyLine next(ByteBuffer in, Workload workload) {
        if (pendingLine == null) {
            int end = lineEnd(in);
            if (end < 0) {
                return null;
            }
            pendingLine = workload.parseReply(in, end);
            blockBytesLeft = pendingLine.blockBytes();
            in.position(end);
        }
        int arrived = Math.min(blockBytesLeft, in.remaining());
        in.position(in.position() + arrived);
        blockBytesLeft -= arrived;
        if (blockBytesLeft > 0) {
            return null;
        }
        ReplyLine complete = pendingLine;
        pendingLine = null;
        return complete;
    }

    /** Returns the index after the line that starts at the buffer's position, or -1 if the line is incomplete. */
    private static int lineEnd(ByteBuffer in) {
        for (int i = in.position(); i < in.limit(); i++) {
            if (in.get(i) == '\n') {
                return i + 1;
            }
        }
        return -1;
    }
}
