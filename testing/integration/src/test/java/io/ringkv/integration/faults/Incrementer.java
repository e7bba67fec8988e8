package io.ringkv.integration.faults;

import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Status;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Increments a counter with a read and a compare-and-set, and retries the same request until its outcome is definite.
 * Stops only between increments.
 */
final class Incrementer {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final long PAUSE_NANOS = 2_000_000L;

    private final int port;
    private final String key;
    private final boolean withRequestIds;
    private Wire wire;
    private String session;
    private long number;
    private long applied;
    private long retries;
    private long conflicts;

    Incrementer(int port, String key, boolean withRequestIds) {
        this.port = port;
        this.key = key;
        this.withRequestIds = withRequestIds;
    }

    long applied() {
        return applied;
    }

    long retries() {
        return retries;
    }

    /** Returns the number of increments whose final reply was a conflict, because the counter had changed. */
    long conflicts() {
        return conflicts;
    }

    static long number(Reply reply) {
        return reply.status() == Status.VALUE
                ? Long.parseLong(new String(reply.block(), StandardCharsets.UTF_8))
                : 0;
    }

    Incrementer runWhile(BooleanSupplier keepRunning) throws IOException {
        while (session == null) {
            Reply hello = trySend("HELLO 1");
            session = hello == null ? null : hello.field("session");
        }
        while (keepRunning.getAsBoolean()) {
            Reply read = trySend("GET " + key);
            if (read != null && !read.isError()) {
                increment(read);
            }
        }
        disconnect();
        return this;
    }

    private void increment(Reply read) throws IOException {
        String version = read.field("v");
        String id = withRequestIds ? " --request-id=" + session + "-" + ++number : "";
        String line = "PUT --if=" + (read.status() == Status.VALUE ? version : "absent") + id + " "
                + key + " " + (number(read) + 1);
        Reply reply = trySend(line);
        while (reply == null || reply.isError()) {
            retries++;
            LockSupport.parkNanos(PAUSE_NANOS);
            reply = trySend(line);
        }
        if (reply.isOk()) {
            applied++;
        } else {
            conflicts++;
        }
    }

    private Reply trySend(String line) throws IOException {
        try {
            if (wire == null) {
                wire = Wire.open("127.0.0.1", port, TIMEOUT);
            }
            return wire.call(line);
        } catch (IOException e) {
            disconnect();
            return null;
        }
    }

    private void disconnect() throws IOException {
        if (wire != null) {
            wire.close();
            wire = null;
        }
    }
}
