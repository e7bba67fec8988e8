package io.ringkv.client.command.invocation;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A shutdown hook that runs if the command is interrupted, as by Ctrl-C, before this is closed. Commands use it to
 * report an unknown outcome or to clean up.
 */
public final class Interruption implements AutoCloseable {
    private final AtomicBoolean waiting = new AtomicBoolean(true);
    private final Thread hook;

    /** @param say runs on the shutdown hook's thread */
    public Interruption(Runnable say) {
        hook = new Thread(
                () -> {
                    if (waiting.get()) {
                        say.run();
                    }
                },
                "interruption");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    @Override
    public void close() {
        waiting.set(false);
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down.
        }
    }
}
