package io.ringkv.http;

import io.netty.buffer.ByteBuf;
import io.ringkv.model.memory.Reservation;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;

/** Buffers the body of one request as it arrives. After a rejection, the rest is discarded. */
final class RequestBody {
    private static final int TOO_LONG = 413;

    private final Reservation memory;
    private final int bytesMax;
    private ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private @Nullable HttpReply refusal;

    RequestBody(Reservation memory, int bytesMax) {
        this.memory = memory;
        this.bytesMax = bytesMax;
    }

    void add(ByteBuf part) {
        int length = part.readableBytes();
        if (refusal != null || length == 0) {
            return;
        }
        if (bytes.size() + (long) length > bytesMax) {
            refuse(tooLong(bytesMax));
        } else if (!memory.fits(length) && !memory.admits((long) bytes.size() + length)) {
            refuse(Problem.of(
                            503,
                            ErrorClass.RETRY,
                            ErrorCode.OVERLOADED.name(),
                            memory.refuse().text())
                    .with("Retry-After", "1"));
        } else {
            memory.add(length);
            byte[] copy = new byte[length];
            part.getBytes(part.readerIndex(), copy);
            bytes.writeBytes(copy);
        }
    }

    static HttpReply tooLong(int bytesMax) {
        return Problem.of(
                TOO_LONG,
                ErrorClass.FATAL,
                ErrorCode.TOO_LARGE.name(),
                "a request body may have at most " + bytesMax + " bytes here; nothing was applied");
    }

    boolean isTooLong() {
        return refusal != null && refusal.status() == TOO_LONG;
    }

    private void refuse(HttpReply why) {
        free();
        refusal = why;
    }

    /** Returns the error response for a rejected body; null if the body is fine. */
    @Nullable
    HttpReply refusal() {
        return refusal;
    }

    byte[] bytes() {
        return bytes.toByteArray();
    }

    /** Returns the memory to the budget, once the response is sent or the connection has closed. */
    void free() {
        memory.release(bytes.size());
        bytes = new ByteArrayOutputStream();
    }
}
