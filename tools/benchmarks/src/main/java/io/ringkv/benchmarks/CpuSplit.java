package io.ringkv.benchmarks;

import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedStackTrace;
import jdk.jfr.consumer.RecordedThread;
import jdk.jfr.consumer.RecordingFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/**
 * Splits the CPU time of a node's event loop into store, core and transport, from JDK Flight Recorder files. A sample
 * belongs to the part whose frame is nearest to the top of its stack. Time in epoll_wait is excluded.
 */
public final class CpuSplit {
    /** The part whose code was running. */
    private enum Part {
        /** The store, including its native code. */
        STORE,
        /** The node core, and the records and views that it uses. */
        CORE,
        /** Netty, connections, the event loop, the codec, and their system calls. */
        TRANSPORT
    }

    private CpuSplit() {}

    /** @param args recordings, one for each node */
    public static void main(String[] args) throws IOException {
        Map<Part, Integer> samples = new EnumMap<>(Part.class);
        for (String recording : args) {
            try (RecordingFile file = new RecordingFile(Path.of(recording))) {
                while (file.hasMoreEvents()) {
                    count(file.readEvent(), samples);
                }
            }
        }
        int totalSamples = samples.values().stream().mapToInt(Integer::intValue).sum();
        System.out.printf(Locale.ROOT, "node event loop samples: %d%n", totalSamples);
        samples.forEach((part, count) -> System.out.printf(
                Locale.ROOT,
                "%-10s %5.1f %%%n",
                part.name().toLowerCase(Locale.ROOT),
                100.0 * count / totalSamples));
    }

    private static void count(RecordedEvent event, Map<Part, Integer> samples) {
        String type = event.getEventType().getName();
        boolean isSample =
                type.equals("jdk.ExecutionSample") || type.equals("jdk.NativeMethodSample");
        RecordedStackTrace stack = event.getStackTrace();
        if (!isSample || stack == null || !isEventLoopThread(event.getThread("sampledThread"))) {
            return;
        }
        for (RecordedFrame frame : stack.getFrames()) {
            String className = frame.getMethod().getType().getName();
            if (frame.getMethod().getName().startsWith("epollWait")) {
                return;
            }
            Part part = partOf(className);
            if (part != null) {
                samples.merge(part, 1, Integer::sum);
                return;
            }
        }
    }

    private static boolean isEventLoopThread(@Nullable RecordedThread thread) {
        return thread != null
                && thread.getJavaName() != null
                && thread.getJavaName().startsWith("node");
    }

    private static @Nullable Part partOf(String className) {
        if (className.startsWith("org.rocksdb") || className.startsWith("io.ringkv.node.store")) {
            return Part.STORE;
        }
        if (className.startsWith("io.netty")
                || className.startsWith("io.ringkv.transport")
                || className.startsWith("io.ringkv.runtime")
                || className.startsWith("io.ringkv.protocol.codec")) {
            return Part.TRANSPORT;
        }
        return className.startsWith("io.ringkv") ? Part.CORE : null;
    }
}
