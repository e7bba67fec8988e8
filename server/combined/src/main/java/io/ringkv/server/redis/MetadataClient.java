package io.ringkv.server.redis;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.settings.Setting;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.process.ServerMain;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/** Changes the cluster's users and settings through the coordinator of this process, and waits until that is possible. */
final class MetadataClient {
    static final Duration POLL = Duration.ofMillis(50);

    private static final Logger LOG = LoggerFactory.getLogger(MetadataClient.class);
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

    /** The loop is replaced when an upgrade starts the coordinator again. */
    private final Supplier<ServerLoop> coordinator;

    private long loggedAt = System.nanoTime();
    private long version;

    MetadataClient(Supplier<ServerLoop> coordinator) {
        this.coordinator = coordinator;
    }

    /** Returns users that have all changes of this client, which its coordinator may learn after the leader. */
    Catalog catalog() throws InterruptedException {
        while (coordinator.get().receivedCatalog().version() < version) {
            pause("this coordinator has not heard from a leader");
        }
        Catalog catalog = coordinator.get().receivedCatalog();
        version = Math.max(version, catalog.version());
        return catalog;
    }

    /** Returns a version of the users that has everything that was read or changed so far. */
    long version() {
        return version;
    }

    /** Returns why the cluster refuses the change; null once it is made. Repeating it must be harmless. */
    @Nullable
    String tryChange(Request.Builder change) throws InterruptedException {
        Reply reply = call(request -> coordinator.get().submit(request), change.build());
        if (!reply.isOk()) {
            return reply.text();
        }
        version = Math.max(version, reply.longField("users", 0));
        return null;
    }

    /** Repeats a request until it succeeds, or fails for good. */
    Reply call(Function<Request, CompletableFuture<Reply>> server, Request request)
            throws InterruptedException {
        while (true) {
            try {
                Reply reply =
                        server.apply(request).get(REPLY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                if (!reply.isError() || reply.errorClass() == ErrorClass.FATAL) {
                    return reply;
                }
                pause(reply.text());
            } catch (ExecutionException | TimeoutException e) {
                pause("this server does not reply to its own request");
            }
        }
    }

    /** Like {@link #catalog}, with all changes that the leader has made so far. */
    Catalog currentCatalog() throws InterruptedException {
        // This setting never decreases, so the leader only replies with its version.
        change(set(Setting.BACKUP_REQUESTED, "0"), "read the settings");
        return catalog();
    }

    /** Like {@link #tryChange}, for a change without which the server must not run. */
    void change(Request.Builder change, String purpose) throws InterruptedException {
        String refusal = tryChange(change);
        if (refusal != null) {
            throw new ServerMain.OperatorError("cannot " + purpose + ": " + refusal, null);
        }
    }

    static Request.Builder setUser(String name, List<String> rules) {
        Request.Builder request = Request.builder(Verb.SET_USER).argument(name);
        rules.forEach(request::argument);
        return request;
    }

    /** An empty value resets the setting. */
    static Request.Builder set(Setting setting, String value) {
        Request.Builder request = Request.builder(Verb.SET_CONFIG).argument(setting.toString());
        return value.isEmpty() ? request : request.argument(value);
    }

    void pause(String reason) throws InterruptedException {
        if (System.nanoTime() - loggedAt > LOG_INTERVAL.toNanos()) {
            loggedAt = System.nanoTime();
            LOG.warn("clients wait until the configuration of Redis is applied: {}", reason);
        }
        Thread.sleep(POLL.toMillis());
    }
}
