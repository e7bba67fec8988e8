package io.ringkv.cli.command.invocation;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A shutdown hook that runs if the command is interrupted, as by Ctrl-C, before this is closed. Commands use it to
 * report an unknown outcome or to clean up.
 */
public final class InterruptHook implements AutoCloseable {
    private final AtomicBoolean armed = new AtomicBoolean(true);
    private final Thread hook;

    /** @param onInterrupt runs on the shutdown hook's thread */
    public InterruptHook(Runnable onInterrupt) {
        hook = new Thread(
                () -> {
                    if (armed.get()) {
                        onInterrupt.run();
                    }
                },
                "interruption");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    @Override
    public void close() {
        armed.set(false);
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down.
        }
    }
}
