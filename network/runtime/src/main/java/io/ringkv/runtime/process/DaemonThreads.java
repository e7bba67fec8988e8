package io.ringkv.runtime.process;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** Creates named threads that do not keep the JVM alive. */
public final class DaemonThreads {
    private DaemonThreads() {}

    /** Returns a thread that has not been started. */
    public static Thread create(String name, Runnable work) {
        return create(Thread.currentThread().getThreadGroup(), name, work);
    }

    public static Thread create(ThreadGroup group, String name, Runnable work) {
        Thread thread = new Thread(group, work, name);
        thread.setDaemon(true);
        return thread;
    }

    /** Returns a scheduler with one thread. */
    public static ScheduledExecutorService scheduler(String name) {
        return Executors.newSingleThreadScheduledExecutor(work -> create(name, work));
    }
}
