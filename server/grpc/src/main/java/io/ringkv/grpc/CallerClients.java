package io.ringkv.grpc;

import io.grpc.Context;
import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** One client of the cluster for each {@link Caller}, because a login belongs to a connection. Thread-safe. */
final class CallerClients implements AutoCloseable {
    /** Each client has a thread, and connections to the nodes. */
    private static final int CLIENTS_MAX = 128;

    private static final int IDLE_MAX = 32;

    private static final class Entry {
        private final RingKvClient client;
        private int calls;
        private volatile boolean isAdmitted;

        Entry(RingKvClient client) {
            this.client = client;
        }
    }

    private final Function<Request, RingKvClient> connect;

    /** The least recently used is first. */
    private final Map<Caller, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    /** @param connect returns a new client with this login */
    CallerClients(Function<Request, RingKvClient> connect) {
        this.connect = connect;
    }

    /** Returns the client for the current call, once the cluster has accepted its credentials. It is open until the call ends. */
    CompletableFuture<RingKvClient> logIn(Duration timeout) {
        Caller caller = Caller.current();
        Entry entry = acquire(caller);
        if (entry == null) {
            return CompletableFuture.failedFuture(new KvException(
                    ErrorClass.BUSY,
                    ErrorCode.OVERLOADED.name(),
                    "calls with " + CLIENTS_MAX
                            + " other credentials are running; nothing was applied"));
        }
        CompletableFuture<RingKvClient> loggedIn = entry.client
                .checkLogin(timeout)
                .whenComplete((done, failure) -> entry.isAdmitted = failure == null)
                .thenApply(done -> entry.client);
        // gRPC cancels the context of every call that has ended.
        Context.current().addListener(ended -> release(caller, entry), Runnable::run);
        return loggedIn;
    }

    private synchronized @Nullable Entry acquire(Caller caller) {
        Entry entry = entries.get(caller);
        if (entry == null) {
            if (entries.size() >= CLIENTS_MAX) {
                return null;
            }
            entry = new Entry(connect.apply(caller.login()));
            entries.put(caller, entry);
        }
        entry.calls++;
        return entry;
    }

    /** Wrong credentials are dropped at once, so that they displace no others. */
    private synchronized void release(Caller caller, Entry entry) {
        if (--entry.calls > 0) {
            return;
        }
        if (!entry.isAdmitted) {
            drop(caller);
        } else if (entries.size() > IDLE_MAX) {
            List<Caller> idle = entries.entrySet().stream()
                    .filter(each -> each.getValue().calls == 0)
                    .map(Map.Entry::getKey)
                    .toList();
            if (idle.size() > IDLE_MAX) {
                drop(idle.get(0));
            }
        }
    }

    private void drop(Caller caller) {
        Entry entry = entries.remove(caller);
        if (entry != null) {
            // Closing waits for the client's thread, which an I/O thread must not do.
            var unused = CompletableFuture.runAsync(entry.client::close);
        }
    }

    @Override
    public void close() {
        List<Entry> all;
        synchronized (this) {
            all = List.copyOf(entries.values());
            entries.clear();
        }
        all.forEach(entry -> entry.client.close());
    }
}
