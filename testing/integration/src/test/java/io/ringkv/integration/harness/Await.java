package io.ringkv.integration.harness;

import static org.assertj.core.api.Assertions.fail;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Polls for a condition, with a timeout. */
public final class Await {
    private static final long PAUSE_NANOS_MIN = 20_000_000L;
    private static final long PAUSE_NANOS_MAX = 250_000_000L;

    /** A condition that may not be checkable yet: an exception counts as false. */
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws Exception;
    }

    private Await() {}

    public static void until(String what, Duration timeout, Condition condition) {
        AtomicReference<Exception> last = new AtomicReference<>();
        if (!holdsWithin(timeout, condition, last::set)) {
            fail("not within " + timeout.toSeconds() + " s: " + what, last.get());
        }
    }

    /** Retries the action until it returns without an exception, and returns its result. */
    public static <T> T result(String what, Duration timeout, Callable<T> action) {
        List<T> results = new ArrayList<>();
        until(what, timeout, () -> results.add(action.call()));
        return results.get(0);
    }

    public static boolean holdsWithin(Duration timeout, Condition condition) {
        return holdsWithin(timeout, condition, notYet -> {});
    }

    private static boolean holdsWithin(
            Duration timeout, Condition condition, Consumer<Exception> thrown) {
        long deadline = System.nanoTime() + timeout.toNanos();
        // Most polls open a connection, so frequent ones would slow what they wait for.
        for (long pause = PAUSE_NANOS_MIN; ; pause = Math.min(pause * 5 / 4, PAUSE_NANOS_MAX)) {
            try {
                if (condition.holds()) {
                    return true;
                }
            } catch (Exception notYet) {
                thrown.accept(notYet);
            }
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            LockSupport.parkNanos(pause);
        }
    }
}
