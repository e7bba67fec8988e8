package io.ringkv.runtime.process;

import java.util.function.Consumer;

/** A command that starts a process, which runs until it is stopped. */
public interface ServerCommand {
    /** Removes and keeps the arguments that have another syntax than picocli's. Returns the others. */
    default String[] takeForeignArguments(String[] args) {
        return args;
    }

    /** Checks the options, and keeps what {@link #start} needs. */
    void check(Problems problems);

    /**
     * Starts everything, and returns once the process is serving.
     *
     * @param onFailure receives a fatal failure, from any thread
     */
    Running start(Consumer<Throwable> onFailure) throws Exception;

    /** A started process. */
    interface Running {
        /** Returns the line to print when the server is ready. */
        String ready();

        /** Does the part of a shutdown whose time depends on the size of the data, and so has no limit. */
        default void prepareStop() throws InterruptedException {}

        /** Shuts down gracefully. Everything is on disk when this returns. */
        void stop();
    }
}
