package io.ringkv.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

import picocli.CommandLine.Command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Some libraries log a fatal error and then exit the process. That log line must not be lost. */
@Timeout(60)
class FatalErrorReportTest {
    private static final long SLOW_NANOS = 200_000_000L;

    @Test
    void the_log_is_flushed_when_a_library_exits_during_startup() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        ExitingCommand.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isEqualTo(3);
        assertThat(output).contains("the port was lost");
    }

    @Command(name = "ended")
    static final class ExitingCommand implements ServerCommand {
        public static void main(String[] args) {
            PrintStream slow = new PrintStream(System.err, true, StandardCharsets.UTF_8) {
                @Override
                public void write(byte[] bytes) throws IOException {
                    LockSupport.parkNanos(SLOW_NANOS);
                    super.write(bytes);
                }
            };
            System.setErr(slow);
            ServerMain.run(new ExitingCommand(), args);
        }

        @Override
        public void check(Problems problems) {}

        @Override
        public Running start(Consumer<Throwable> onFailure) {
            LogSetup.startAsync(LogFormat.TEXT);
            LoggerFactory.getLogger(FatalErrorReportTest.class).error("the port was lost");
            System.exit(3);
            throw new AssertionError("System.exit returned");
        }
    }
}
