package io.ringkv.runtime;

import org.awaitility.Awaitility;

import java.time.Duration;
import java.util.concurrent.Callable;

/** Waits for what a loop's thread will do. The timeout of the test bounds the wait. */
final class Wait {
    private Wait() {}

    static void until(Callable<Boolean> condition) {
        Awaitility.await().pollInterval(Duration.ofMillis(2)).forever().until(condition);
    }
}
