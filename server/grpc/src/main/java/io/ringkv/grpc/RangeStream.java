package io.ringkv.grpc;

import com.google.protobuf.ByteString;

import io.grpc.stub.ServerCallStreamObserver;
import io.ringkv.client.KeyPage;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.ScanOptions;
import io.ringkv.grpc.v1.Entry;
import io.ringkv.grpc.v1.Value;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.keys.ListedKey;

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

    private final CompletableFuture<RingKvClient> client;
    private final ServerCallStreamObserver<Entry> caller;
    private final boolean isLimited;

    private long remaining;
    private Iterator<ListedKey> page = Collections.emptyIterator();
    private Optional<ScanOptions> next;
    private boolean isFetching;
    private boolean hasEnded;

    /** @param limit the maximum number of keys; 0 for all */
    private RangeStream(
            CompletableFuture<RingKvClient> client,
            ServerCallStreamObserver<Entry> caller,
            ScanOptions first,
            long limit) {
        this.client = client;
        this.caller = caller;
        next = Optional.of(first);
        isLimited = limit != 0;
        remaining = limit;
    }

    /** @param limit the maximum number of keys; 0 for all */
    static void begin(
            CompletableFuture<RingKvClient> client,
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
        while (!hasEnded && !isFetching && caller.isReady()) {
            boolean limitReached = isLimited && remaining == 0;
            if (page.hasNext() && !limitReached) {
                remaining--;
                caller.onNext(entry(page.next()));
            } else if (next.isPresent() && !limitReached) {
                fetchPage(next.get());
            } else {
                hasEnded = true;
                caller.onCompleted();
            }
        }
    }

    private void fetchPage(ScanOptions options) {
        isFetching = true;
        ScanOptions limited =
                isLimited ? options.withLimit((int) Math.min(remaining, PAGE)) : options;
        CompletableFuture<KeyPage> unused =
                client.thenCompose(loggedIn -> loggedIn.scan(limited)).whenComplete(this::received);
    }

    private synchronized void received(@Nullable KeyPage received, @Nullable Throwable failure) {
        isFetching = false;
        if (hasEnded) {
            return;
        }
        if (received == null) {
            hasEnded = true;
            caller.onError(GrpcStatuses.status(Objects.requireNonNull(failure, "no page")));
            return;
        }
        page = received.keys().iterator();
        next = received.next();
        send();
    }

    private static Entry entry(ListedKey found) {
        Entry.Builder entry = Entry.newBuilder().setKey(ByteString.copyFrom(found.key()));
        if (found.type() != null) {
            entry.setType(found.type().typeName());
        }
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
