package io.ringkv.integration.harness;

import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/**
 * An error after which a client may try again. A busy machine can stall a node for long enough to cause a failover at
 * any time, so tests repeat what fails in this way. A wrong reply is never repeated.
 */
public final class Transient extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int ATTEMPTS = 5;
    private static final long PAUSE_NANOS = 200_000_000L;
    private static final Pattern REDIS_ERROR =
            Pattern.compile("(-|: )(TRYAGAIN|CLUSTERDOWN|UNKNOWN) ");

    @FunctionalInterface
    public interface Attempt {
        void run() throws IOException;
    }

    @FunctionalInterface
    private interface Exchange {
        Reply reply() throws IOException;
    }

    private Transient(String reply) {
        super(reply);
    }

    /** Returns a reply in RESP, or the output of a Redis tool, unless it has a transient error. */
    public static String check(String reply) throws Transient {
        if (REDIS_ERROR.matcher(reply).find()) {
            throw new Transient(reply);
        }
        return reply;
    }

    /** Runs the attempt again if it ends with a transient error. */
    public static void repeat(Attempt attempt) throws IOException {
        for (int attempts = 1; ; attempts++) {
            try {
                attempt.run();
                return;
            } catch (Transient e) {
                if (attempts == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Sends an idempotent request until its reply is not a transient error. */
    public static Reply call(Wire wire, String line) throws IOException {
        return call(() -> wire.call(line));
    }

    public static Reply call(Wire wire, Request request) throws IOException {
        return call(() -> wire.call(request));
    }

    private static Reply call(Exchange exchange) throws IOException {
        long deadline = System.nanoTime() + Tool.TIMEOUT.toNanos();
        Reply reply = exchange.reply();
        while (isTransient(reply) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(PAUSE_NANOS);
            reply = exchange.reply();
        }
        return reply;
    }

    private static boolean isTransient(Reply reply) {
        return reply.errorClass() == ErrorClass.UNKNOWN
                || reply.errorClass() == ErrorClass.RETRY && !reply.isError(ErrorCode.DISK_FULL);
    }
}
