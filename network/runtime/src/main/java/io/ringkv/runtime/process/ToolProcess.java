package io.ringkv.runtime.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Starts a class of the server's own jars in a JVM of its own, which takes nothing from the server's heap. */
public final class ToolProcess {
    /** The system property that makes {@code kv} report progress in lines for a log. */
    public static final String LOG_PROGRESS_PROPERTY = "kv.progress.log";

    /** What the JVM takes besides its heap and its direct buffers. */
    private static final int JVM_MIB = 128;

    private static final List<String> JVM_OPTIONS = List.of(
            "-Xms32m",
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:all=off:stdout",
            "-Xlog:all=error:stderr",
            "-XX:+UseSerialGC",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:FreqInlineSize=150",
            "-XX:InlineSmallCode=500",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Dio.netty.jfr.enabled=false",
            "-Dio.netty.machineId=02:00:00:00:00:01");

    private ToolProcess() {}

    /**
     * Returns a builder whose process writes its errors to its output.
     *
     * @param memoryMib the process fails by itself before it takes more. A container's limit would kill the server too
     * @param property a system property, as NAME=VALUE
     */
    public static ProcessBuilder builder(
            int memoryMib, String property, String mainClass, String... arguments)
            throws IOException {
        if (ToolProcess.class.getResource("/" + mainClass.replace('.', '/') + ".class") == null) {
            throw new IOException(
                    "this embedded server lacks the command line, which it needs for that");
        }
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JVM_OPTIONS);
        int directMib = (memoryMib - JVM_MIB) / 3;
        command.addAll(List.of(
                "-Xmx" + 2 * directMib + "m",
                "-XX:MaxDirectMemorySize=" + directMib + "m",
                "-D" + property,
                "-cp",
                System.getProperty("java.class.path"),
                mainClass));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        // These may start an agent on a port that the server has already.
        builder.environment()
                .keySet()
                .removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        return builder;
    }
}
