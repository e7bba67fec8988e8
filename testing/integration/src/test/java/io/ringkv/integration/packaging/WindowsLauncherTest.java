package io.ringkv.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs the Windows launchers in wine's cmd, from a directory with a space. The java.exe that they start is a script
 * that wraps this machine's Java, so the arguments, the class path and the classes are the real ones. Wine does not
 * wait for such a program, so the script writes its output to a file.
 */
@Tag("process")
@Tag("machine")
@Tag("packages")
class WindowsLauncherTest {
    private static final int LINES_MAX = 60;
    private static final String SYSTEM_PROGRAMS = ".wine/drive_c/windows/system32";

    private static Path dir;
    private static Path outputFile;

    @BeforeAll
    static void setUpWine() throws IOException {
        dir = Files.createTempDirectory("ringkv-windows");
        outputFile = dir.resolve("said");
        Files.createSymbolicLink(dir.resolve("a place"), Tool.ROOT);
        Path java = Files.createDirectories(dir.resolve("a java/bin")).resolve("java.exe");
        Files.writeString(
                java,
                String.join(
                        "\n",
                        "#!/bin/sh",
                        "[ \"$*\" != -version ] || exit 0",
                        "path=$(printf %s \"$CLASSPATH\" | tr '\\\\' / | cut -c 3-)",
                        "java='" + System.getProperty("java.home") + "/bin/java'",
                        "{ CLASSPATH=$path \"$java\" \"$@\" 2>&1; echo \"exit $?\"; } >'"
                                + outputFile + ".part'",
                        "mv '" + outputFile + ".part' '" + outputFile + "'",
                        ""));
        assertThat(java.toFile().setExecutable(true)).isTrue();
        // Keep wineserver running during these tests: a program that connects while it is shutting
        // down exits silently.
        Files.createDirectory(dir.resolve(".wine"));
        Tool.runOrFail(dir, "wineserver", "-p");
        Tool.runOrFail(
                dir, "env", "WINEDEBUG=-all", "WINEDLLOVERRIDES=mscoree,mshtml=", "wineboot");
    }

    @AfterAll
    static void end() throws IOException {
        Tool.run(dir, "", "wineserver", "-k", "-w");
        Tool.delete(dir);
    }

    @BeforeEach
    void deleteOutput() throws IOException {
        Files.deleteIfExists(outputFile);
    }

    /** Runs a line as if it were typed at the prompt, with this directory as JAVA_HOME. */
    private static Tool.Result cmd(String java, String line) throws IOException {
        Path typed = dir.resolve("typed.bat");
        Files.writeString(typed, "@echo off\r\ncall " + line + "\r\n");
        return Tool.run(
                dir,
                "",
                "env",
                "WINEDEBUG=fixme-all",
                "JAVA_HOME=Z:" + dir.resolve(java).toString().replace('/', '\\'),
                "wine",
                "cmd",
                "/c",
                typed.getFileName().toString());
    }

    /** Returns the program's output, followed by its exit code. */
    private static String programStartedBy(String line) throws IOException {
        Tool.Result result = cmd("a java", line);
        Await.until(
                line + " starts a program; " + result,
                Tool.TIMEOUT,
                () -> Files.exists(outputFile));
        return Files.readString(outputFile);
    }

    @Test
    void aCommandRunsFromADirectoryWithASpace() throws IOException {
        assertThat(programStartedBy("\"a place\\bin\\kv.bat\" ring --simulate 5"))
                .contains("placement", "bounded")
                .endsWith("exit 0\n");
    }

    @Test
    void spacesCommasAndBarsInQuotesReachACommand() throws IOException {
        assertThat(programStartedBy("\"a place\\bin\\kv.bat\" help \"a, b & (c) | d=e\""))
                .contains("'a, b & (c) | d=e'")
                .endsWith("exit 2\n");
    }

    @Test
    void spacesCommasAndBarsInQuotesReachAServer() throws IOException {
        assertThat(programStartedBy("\"a place\\bin\\kv.bat\" node \"a, b & c | d=e\" --id n1"))
                .contains("a, b & c | d=e")
                .endsWith("exit 2\n");
    }

    @Test
    void serversAndTheSimulatorAreCommandsOfTheirOwn() throws IOException {
        for (String name :
                List.of("coordinator", "node", "grpc", "sim", "migrate-store", "check-history")) {
            deleteOutput();
            assertThat(programStartedBy("\"a place\\bin\\kv.bat\" " + name + " --help"))
                    .contains("Usage: kv " + name)
                    .endsWith("exit 0\n");
        }
    }

    @Test
    void theJvmGetsTheOptionsOfItsKindAndThoseOfTheUser() throws IOException {
        String flags = "set \"KV_JAVA_OPTS=-XX:+PrintCommandLineFlags -XX:+UseG1GC\" & call ";
        assertThat(programStartedBy(flags + "\"a place\\bin\\kv.bat\" server --help"))
                .contains("-XX:+ExitOnOutOfMemoryError", "-XX:ErgoHeapSizeLimit=", "-XX:+UseG1GC")
                .doesNotContain("TieredStopAtLevel", "UseSerialGC")
                .endsWith("exit 0\n");
        deleteOutput();
        assertThat(programStartedBy(flags + "\"a place\\bin\\kv.bat\" coordinator --help"))
                .contains("-XX:TieredStopAtLevel=1");
    }

    @Test
    void theQuickstartFindsItsJavaAndItsJars() throws IOException {
        assertThat(programStartedBy("\"a place\\quickstart.bat\" status"))
                .contains("UNAVAILABLE\n  no cluster runs in ringkv-data")
                .endsWith("exit 2\n");
    }

    /** In this test only, java.exe is a Windows program, which rejects Java's options. */
    @Test
    void theExitCodeIsTheProgramsOwn() throws IOException {
        Path bin = Files.createDirectories(dir.resolve("no java/bin"));
        Files.copy(dir.resolve(SYSTEM_PROGRAMS).resolve("reg.exe"), bin.resolve("java.exe"));
        for (String words : List.of("ring --simulate 5", "node --id n1")) {
            Tool.Result result = cmd("no java", "\"a place\\bin\\kv.bat\" " + words);
            assertThat(result.out() + result.err()).contains("Invalid option");
            assertThat(result.exitCode()).isEqualTo(1);
        }
    }

    @Test
    void aMissingJavaOrMissingJarsAreReported() throws IOException {
        Tool.Result noJava = cmd("nothing here", "\"a place\\bin\\kv.bat\" status");
        assertThat(noJava.exitCode()).isEqualTo(1);
        assertThat(noJava.err()).contains("JAVA_HOME is", "nothing here", "no bin\\java.exe");

        Path bin = Files.createDirectories(dir.resolve("no jars/bin"));
        Files.copy(Tool.ROOT.resolve("bin/kv.bat"), bin.resolve("kv.bat"));
        Tool.Result noJars = cmd("a java", "\"no jars\\bin\\kv.bat\" status");
        assertThat(noJars.exitCode()).isEqualTo(1);
        assertThat(noJars.err()).contains("there are no jars in", "mvnw.cmd");
    }

    @Test
    void theLaunchersAreShortAndHaveWindowsLineEndings() throws IOException {
        for (String name : List.of("bin/kv.bat", "quickstart.bat")) {
            String text = Files.readString(Tool.ROOT.resolve(name));
            assertThat(text.lines()).as(name).hasSizeLessThanOrEqualTo(LINES_MAX);
            assertThat(text.replace("\r\n", "")).as(name).doesNotContain("\n", "\r");
        }
    }
}
