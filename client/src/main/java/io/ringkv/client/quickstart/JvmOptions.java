package io.ringkv.client.quickstart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The options for the JVM of a server. Those that make it fast are the same as in {@code bin/kv}, which has the reasons.
 *
 * @param hugePages whether the kernel gives transparent huge pages to those who ask
 * @param own the user's {@code KV_JAVA_OPTS}
 */
record JvmOptions(int javaVersion, int processors, boolean hugePages, String own) {
    /** From this version on, Java warns about Netty's use of Unsafe, which does not help a reader of the log. */
    private static final int UNSAFE_WARNS_SINCE = 24;

    /** Others, such as a debugger with its port, cannot be given to several processes. */
    private static final Pattern SHARED = Pattern.compile("-Xm.*|-XX:.*|-D.*");

    private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+Use.*GC");

    static JvmOptions ofThisMachine() {
        return new JvmOptions(
                Runtime.version().feature(),
                Runtime.getRuntime().availableProcessors(),
                hasHugePages(),
                System.getenv().getOrDefault("KV_JAVA_OPTS", ""));
    }

    private static boolean hasHugePages() {
        try {
            String modes = Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/enabled"));
            return !modes.contains("[never]");
        } catch (IOException notLinux) {
            return false;
        }
    }

    /** @param coordinator it is never busy, so a fast start matters more than its speed */
    List<String> of(boolean coordinator) {
        List<String> given = Pattern.compile("\\s+")
                .splitAsStream(own)
                .filter(SHARED.asMatchPredicate())
                .toList();
        List<String> all = new ArrayList<>(List.of(
                "--enable-native-access=ALL-UNNAMED",
                "-Xmx256m",
                "-XX:MaxDirectMemorySize=1t",
                "-XX:+ExitOnOutOfMemoryError"));
        if (given.stream().noneMatch(COLLECTOR.asMatchPredicate())) {
            all.add("-XX:+UseSerialGC");
        }
        if (javaVersion >= UNSAFE_WARNS_SINCE) {
            all.add("--sun-misc-unsafe-memory-access=allow");
        }
        if (hugePages) {
            all.add("-XX:+UseTransparentHugePages");
        }
        if (coordinator) {
            all.add("-XX:TieredStopAtLevel=1");
        } else if (processors <= 2) {
            all.addAll(List.of(
                    "-XX:FreqInlineSize=150", "-XX:MaxInlineSize=20", "-XX:InlineSmallCode=500"));
        }
        all.addAll(given);
        return all;
    }
}
