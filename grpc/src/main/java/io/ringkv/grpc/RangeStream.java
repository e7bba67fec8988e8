package io.ringkv.grpc;

import com.google.protobuf.ByteString;

import io.grpc.stub.ServerCallStreamObserver;
import io.ringkv.client.KeyPage;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.ScanOptions;
import io.ringkv.grpc.v1.Entry;
import io.ringkv.grpc.v1.Value;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.Row;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Streams the keys of a range, with flow control. It holds one page at a time, and requests the next once that is sent.
 */
final class RangeStream {
    private static final int PAGE = 1_000;

    private final RingKvClient client;
    private final ServerCallStreamObserver<Entry> caller;
    private final boolean isLimited;

    private long left;
    private Iterator<ListedKey> page = Collections.emptyIterator();
    private Optional<ScanOptions> next;
    private boolean isWaiting;
    private boolean hasEnded;

    /** @param limit the maximum number of keys; 0 for all */
    private RangeStream(
            RingKvClient client,
            ServerCallStreamObserver<Entry> caller,
            ScanOptions first,
            long limit) {
        this.client = client;
        this.caller = caller;
        next = Optional.of(first);
        isLimited = limit != 0;
        left = limit;
    }

    /** @param limit the maximum number of keys; 0 for all */
    static void begin(
            RingKvClient client,
            ServerCallStreamObserver<Entry> caller,
            ScanOptions options,
            long limit) {
        RangeStream stream = new RangeStream(client, caller, options, limit);
        caller.setOnCancelHandler(stream::end);
        caller.setOnReadyHandler(stream::send);
    }

    private synchronized void end() {
        hasEnded = true;
    }

    /** Sends until the caller is not ready for more, or the next page must be fetched. */
    private synchronized void send() {
        while (!hasEnded && !isWaiting && caller.isReady()) {
            boolean isEnough = isLimited && left == 0;
            if (page.hasNext() && !isEnough) {
                left--;
                caller.onNext(entry(page.next()));
            } else if (next.isPresent() && !isEnough) {
                ask(next.get());
            } else {
                hasEnded = true;
                caller.onCompleted();
            }
        }
    }

    private void ask(ScanOptions options) {
        isWaiting = true;
        CompletableFuture<KeyPage> unused = client.scan(
                        isLimited ? options.withLimit((int) Math.min(left, PAGE)) : options)
                .whenComplete(this::received);
    }

    private synchronized void received(@Nullable KeyPage received, @Nullable Throwable failure) {
        isWaiting = false;
        if (hasEnded) {
            return;
        }
        if (received == null) {
            hasEnded = true;
            caller.onError(Refusals.status(Objects.requireNonNull(failure, "no page")));
            return;
        }
        page = received.keys().iterator();
        next = received.next();
        send();
    }

    private static Entry entry(ListedKey found) {
        Entry.Builder entry = Entry.newBuilder().setKey(ByteString.copyFrom(found.key()));
        byte[] data = found.value();
        if (data != null) {
            Value.Builder value = Value.newBuilder()
                    .setData(ByteString.copyFrom(data))
                    .setVersion(found.version().toString());
            if (found.expiryMs() != Row.NEVER) {
                value.setTtlMs(Math.max(1, found.expiryMs() - System.currentTimeMillis()));
            }
            entry.setValue(value);
        }
        return entry.build();
    }
}
