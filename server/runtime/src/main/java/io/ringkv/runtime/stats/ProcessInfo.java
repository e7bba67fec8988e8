package io.ringkv.runtime.stats;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.runtime.process.Version;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code INFO process}: the runtime environment of this process, with the same fields for every kind of process.
 * Comparing them between processes reveals skewed clocks and mixed versions.
 */
public final class ProcessInfo {
    public static final String SECTION = "process";

    private static final String VERSION = Version.number();

    private ProcessInfo() {}

    public static Reply reply(ClientCounts clients) {
        Runtime runtime = Runtime.getRuntime();
        List<Item> items = new ArrayList<>(List.of(
                Item.of("version", VERSION),
                Item.of("jvm", property("java.vendor") + " " + Runtime.version()),
                Item.of("os", property("os.name") + " " + property("os.arch")),
                Item.of("pid", Long.toString(ProcessHandle.current().pid())),
                Item.of("clock", Long.toString(System.currentTimeMillis())),
                Item.of("uptime", ManagementFactory.getRuntimeMXBean().getUptime() / 1000 + "s"),
                Item.of("processors", Integer.toString(runtime.availableProcessors())),
                Item.of("heap-max", Long.toString(runtime.maxMemory())),
                Item.of("heap-used", Long.toString(runtime.totalMemory() - runtime.freeMemory())),
                Item.of("files-max", Long.toString(openFilesMax()))));
        items.addAll(clients.items());
        return Reply.ok().withItems(items).with("section", SECTION);
    }

    private static String property(String name) {
        return System.getProperty(name, "unknown");
    }

    /** Returns how many files and sockets the process may have open, or -1 if the system does not say. */
    private static long openFilesMax() {
        return ManagementFactory.getOperatingSystemMXBean()
                        instanceof com.sun.management.UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : -1;
    }
}
