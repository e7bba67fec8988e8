package io.ringkv.protocol.codec;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Collects the requests that follow a BATCH line into one request. If one of them is rejected, the whole batch is. */
final class BatchReader {
    private static final int REQUEST_BYTES = 256;
    private static final int ARGUMENT_BYTES = 24;

    /** More requests exceed the size limit of any server. */
    private static final int COUNT_MAX = (1 << 30) / REQUEST_BYTES;

    private static final List<Option> BATCH_OPTIONS = List.of(
            Option.DB,
            Option.LEVEL,
            Option.TIMEOUT,
            Option.EPOCH,
            Option.FORWARDED,
            Option.TRACE,
            Option.REQUEST_ID,
            Option.SETTLED);

    private final long bytesMax;
    private List<Request> parts = new ArrayList<>();
    private @Nullable Request batch;
    private @Nullable Reply error;
    private long expected;
    private long seen;
    private long bytes;

    BatchReader(Limits limits) {
        bytesMax = limits.commandBytesMax();
    }

    /** Returns the memory used by an incomplete batch. */
    long heldBytes() {
        return bytes;
    }

    /** Whether a batch still needs more requests. */
    boolean isOpen() {
        return batch != null;
    }

    /**
     * Returns the completed batch, or the input itself if it is not part of a batch; null if more requests are needed.
     */
    @Nullable
    Inbound accept(Inbound found) {
        Request header = batch;
        if (header == null) {
            return found instanceof Request request && request.verb() == Verb.BATCH
                    ? begin(request)
                    : found;
        }
        seen++;
        if (found instanceof Refusal refusal) {
            if (refusal.closes()) {
                return refusal;
            }
            refuse(refusal.reply() == null ? notInBatch("this line") : refusal.reply());
        } else if (found instanceof Request part) {
            add(part);
        }
        return seen < expected ? null : end(header);
    }

    private @Nullable Inbound begin(Request request) {
        expected = request.longOption(Option.COUNT, 0);
        if (expected < 1 || expected > COUNT_MAX) {
            // Close the connection, because the next lines would be executed as separate requests.
            Reply invalidCount = Reply.error(
                    expected < 1 ? ErrorCode.SYNTAX : ErrorCode.TOO_LARGE,
                    "BATCH needs --count= with the number of requests that follow, 1 to "
                            + COUNT_MAX
                            + "; the connection closes and nothing was applied");
            return Refusal.of(invalidCount.withTag(request.tag()), true);
        }
        batch = request;
        return null;
    }

    private void add(Request part) {
        bytes += REQUEST_BYTES + part.valueBytes() + (part.hasKey() ? part.key().length : 0);
        for (int i = 1; i < part.argumentCount(); i++) {
            bytes += ARGUMENT_BYTES + part.argumentBytes(i);
        }
        if (!part.verb().isData() || part.verb() == Verb.BATCH) {
            refuse(notInBatch(part.verb().name()));
        } else if (hasBatchOption(part)) {
            refuse(Reply.error(
                    ErrorCode.SYNTAX,
                    "a request of a BATCH has an option that applies to the whole batch, such as --level"
                            + " or --request-id; nothing was applied. Put it on the BATCH line"));
        } else if (bytes > bytesMax) {
            refuse(Reply.error(
                            ErrorCode.TOO_LARGE,
                            "the total size of a BATCH exceeds the limit; nothing was applied."
                                    + " Split it, or " + Limits.RAISE_HEAP)
                    .with("max", bytesMax));
        } else if (error == null) {
            parts.add(part.withTag(null));
        }
    }

    private static boolean hasBatchOption(Request part) {
        for (int i = 0; i < part.optionCount(); i++) {
            if (BATCH_OPTIONS.contains(part.optionAt(i))) {
                return true;
            }
        }
        return false;
    }

    private static Reply notInBatch(String what) {
        return Reply.error(
                ErrorCode.SYNTAX,
                "a BATCH may contain only data requests, such as PUT and GET; " + what
                        + " is not one. Nothing was applied");
    }

    private void refuse(Reply reason) {
        if (error == null) {
            error = reason.with("at", seen);
            parts.clear();
            bytes = 0;
        }
    }

    private Inbound end(Request header) {
        Reply refused = error;
        List<Request> all = parts;
        clear();
        return refused == null
                ? header.toBuilder().parts(all).build()
                : Refusal.of(refused.withTag(header.tag()), false);
    }

    void clear() {
        batch = null;
        error = null;
        parts = new ArrayList<>();
        seen = 0;
        bytes = 0;
    }
}
