package io.ringkv.integration.quickstart;

import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The base class of tests that run the quickstart, in a directory with a space in its name. */
abstract class QuickstartTestBase {
    private static final Pattern PROCESS = Pattern.compile("process ([0-9]+)");

    private Path parent;
    protected Path dir;

    @BeforeEach
    void makeDirectory() throws IOException {
        parent = Files.createTempDirectory("ringkv-quickstart");
        dir = Files.createDirectory(parent.resolve("a new place"));
    }

    @AfterEach
    void end() throws IOException {
        quickstart("stop");
        Tool.delete(parent);
    }

    protected Tool.Result quickstart(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "KV_JAVA_OPTS=-XX:TieredStopAtLevel=1",
                Tool.ROOT.resolve("quickstart.sh").toString()));
        command.addAll(Arrays.asList(arguments));
        return Tool.run(dir, "", Duration.ofSeconds(360), command);
    }

    /** Runs in this JVM, because tests poll it. */
    protected Tool.Result status() {
        return Tool.kv(
                dir, "", List.of("quickstart", "status", "--dir=" + dir.resolve("ringkv-data")));
    }

    protected static List<Long> processes(Tool.Result status) {
        List<Long> ids = new ArrayList<>();
        Matcher found = PROCESS.matcher(status.out());
        while (found.find()) {
            ids.add(Long.parseLong(found.group(1)));
        }
        return ids;
    }

    /** A process that has exited stays a zombie until its new parent reaps it, which may take seconds. */
    protected static boolean isRunning(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
            return !stat.startsWith("Z", stat.lastIndexOf(')') + 2);
        } catch (IOException gone) {
            return false;
        }
    }
}
