package io.ringkv.client.bench;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;

/** Parses replies from the bytes of a connection. Values are skipped, never stored. */
final class AnswerReader {
    /** The line whose block is still incomplete; null between replies. */
    private @Nullable Answer begun;

    private int blockLeft;

    /** Returns the next complete reply, or null. An incomplete line stays in the buffer. */
    @Nullable
    Answer next(ByteBuffer in, Workload workload) {
        if (begun == null) {
            int end = lineEnd(in);
            if (end < 0) {
                return null;
            }
            begun = workload.answer(in, end);
            blockLeft = begun.blockBytes();
            in.position(end);
        }
        int arrived = Math.min(blockLeft, in.remaining());
        in.position(in.position() + arrived);
        blockLeft -= arrived;
        if (blockLeft > 0) {
            return null;
        }
        Answer whole = begun;
        begun = null;
        return whole;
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
