package io.ringkv.runtime.stats;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.runtime.process.Version;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * {@code INFO process}: the runtime environment of this process, with the same fields for every kind of process.
 * Comparing them between processes reveals skewed clocks and mixed versions.
 */
public final class ProcessInfo {
    public static final String SECTION = "process";

    private static final String VERSION = Version.number();

    /** Tells this run of the process from earlier ones. As in Redis, it has 40 hexadecimal digits. */
    private static final String RUN_ID = HexFormat.of().formatHex(randomBytes(20));

    /** Linux reports CPU times in hundredths of a second. */
    private static final int MILLIS_PER_CLOCK_TICK = 10;

    /** Redis samples its resident memory as often. */
    private static final long SAMPLE_NANOS = 100_000_000L;

    /** What takes system calls to find out. */
    private record Sample(long takenAt, List<Item> items) {}

    private static volatile @Nullable Sample lastSample;

    private ProcessInfo() {}

    private static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        ThreadLocalRandom.current().nextBytes(bytes);
        return bytes;
    }

    public static Reply reply(ClientCounts clients, List<Item> connectionLimit) {
        Runtime runtime = Runtime.getRuntime();
        List<Item> items = new ArrayList<>(sample());
        items.add(Item.of("clock", Long.toString(System.currentTimeMillis())));
        items.add(Item.of("uptime", ManagementFactory.getRuntimeMXBean().getUptime() / 1000 + "s"));
        items.add(
                Item.of("heap-used", Long.toString(runtime.totalMemory() - runtime.freeMemory())));
        items.addAll(clients.items());
        items.addAll(connectionLimit);
        return Reply.ok().withItems(items).with("section", SECTION);
    }

    private static List<Item> sample() {
        long now = System.nanoTime();
        Sample sample = lastSample;
        if (sample == null || now - sample.takenAt > SAMPLE_NANOS) {
            sample = new Sample(now, measure());
            lastSample = sample;
        }
        return sample.items;
    }

    private static List<Item> measure() {
        Runtime runtime = Runtime.getRuntime();
        List<Item> items = new ArrayList<>(List.of(
                Item.of("version", VERSION),
                Item.of("jvm", property("java.vendor") + " " + Runtime.version()),
                Item.of("os", property("os.name") + " " + property("os.arch")),
                Item.of("pid", Long.toString(ProcessHandle.current().pid())),
                Item.of("processors", Integer.toString(runtime.availableProcessors())),
                Item.of("heap-max", Long.toString(runtime.maxMemory())),
                Item.of("files-max", Long.toString(openFilesMax())),
                Item.of("run-id", RUN_ID),
                Item.of("arch-bits", System.getProperty("sun.arch.data.model", "64")),
                Item.of("memory-allocated", Long.toString(allocatedBytes()))));
        items.addAll(resourceUsage());
        return items;
    }

    /** Returns what Linux reports, which the JVM does not; nothing on other systems. */
    private static List<Item> resourceUsage() {
        try {
            String stat = Files.readString(Path.of("/proc/self/stat"), StandardCharsets.ISO_8859_1);
            // The fields after the process name, which may contain anything.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return List.of(
                    cpuTime("cpu-user-ms", fields[11]),
                    cpuTime("cpu-system-ms", fields[12]),
                    cpuTime("cpu-children-user-ms", fields[13]),
                    cpuTime("cpu-children-system-ms", fields[14]),
                    Item.of(
                            "memory-resident",
                            Long.toString(bytesIn("/proc/self/status", "VmRSS:"))),
                    Item.of("memory-total", Long.toString(bytesIn("/proc/meminfo", "MemTotal:"))));
        } catch (IOException notLinux) {
            return List.of();
        }
    }

    private static Item cpuTime(String name, String ticks) {
        return Item.of(name, Long.toString(Long.parseLong(ticks) * MILLIS_PER_CLOCK_TICK));
    }

    /** Returns what is in use of the heap, of the JVM's other pools, and of direct buffers. */
    private static long allocatedBytes() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        return memory.getHeapMemoryUsage().getUsed()
                + memory.getNonHeapMemoryUsage().getUsed()
                + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                        .filter(pool -> pool.getName().equals("direct"))
                        .mapToLong(BufferPoolMXBean::getMemoryUsed)
                        .sum();
    }

    private static long bytesIn(String file, String label) throws IOException {
        String text = Files.readString(Path.of(file), StandardCharsets.ISO_8859_1);
        int start = text.indexOf(label);
        int end = text.indexOf("kB", start);
        if (start < 0 || end < 0) {
            throw new IOException(file + " has no " + label);
        }
        return Long.parseLong(text.substring(start + label.length(), end).strip()) << 10;
    }

    private static String property(String name) {
        return System.getProperty(name, "unknown");
    }

    /** Returns how many files and sockets the process may have open, or -1 if the system does not say. */
    public static long openFilesMax() {
        return ManagementFactory.getOperatingSystemMXBean()
                        instanceof com.sun.management.UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : -1;
    }
}
