package io.ringkv.integration.harness;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;

import io.ringkv.coordinator.server.CoordinatorCommand;
import io.ringkv.node.server.NodeCommand;
import io.ringkv.runtime.process.ServerCommand;
import io.ringkv.runtime.process.ServerMain;
import io.ringkv.server.BothRolesCommand;

import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A server that runs in the test's JVM, with real sockets and files. It needs a fraction of the CPU of a process, which
 * spends most of its short life loading and compiling code. It can be stopped, but neither killed nor paused.
 */
final class EmbeddedServer extends Process {
    /** The log of the server that started this thread. */
    private static final ThreadLocal<PrintStream> LOG = new InheritableThreadLocal<>();

    static {
        ((LoggerContext) LoggerFactory.getILoggerFactory()).addTurboFilter(new ToServerLog());
    }

    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private final Thread main;
    private volatile int exitCode = ServerMain.FAILED;

    /** @param words those that follow {@code kv} on a command line; paths must be absolute */
    EmbeddedServer(List<String> words, Map<String, String> environment, Path logFile)
            throws IOException {
        ServerCommand command = switch (words.get(0)) {
            case "coordinator" -> new CoordinatorCommand();
            case "node" -> new NodeCommand();
            case "server" -> new BothRolesCommand();
            default -> throw new IllegalArgumentException("not a server: " + words);
        };
        String[] options = words.stream().skip(1).toArray(String[]::new);
        List<String> problems = ServerMain.problems(command, environment, options);
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(problems.toString());
        }
        PrintStream log = new PrintStream(
                new FileOutputStream(logFile.toFile(), true), true, StandardCharsets.UTF_8);
        main = new Thread(() -> run(command, log), "embedded " + words.get(0));
        main.setDaemon(true);
        main.start();
    }

    private void run(ServerCommand command, PrintStream log) {
        LOG.set(log);
        try {
            ServerCommand.Running running = command.start(stop::completeExceptionally);
            log.println(running.ready());
            try (AutoCloseable stopping = running::stop) {
                stop.join();
            }
            exitCode = 0;
        } catch (Exception failure) {
            failure.printStackTrace(log);
        } finally {
            log.close();
        }
    }

    @Override
    public void destroy() {
        stop.complete(null);
    }

    @Override
    public Process destroyForcibly() {
        throw new UnsupportedOperationException("only a process can be killed");
    }

    @Override
    public int waitFor() throws InterruptedException {
        main.join();
        return exitCode;
    }

    @Override
    public int exitValue() {
        if (main.isAlive()) {
            throw new IllegalThreadStateException("the server is still running");
        }
        return exitCode;
    }

    @Override
    public OutputStream getOutputStream() {
        return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }

    /** Gives each server a log of its own, although all share the loggers of this JVM. */
    private static final class ToServerLog extends TurboFilter {
        @Override
        public FilterReply decide(
                Marker marker,
                Logger logger,
                Level level,
                String format,
                Object[] arguments,
                Throwable thrown) {
            PrintStream log = LOG.get();
            if (log == null
                    || format == null
                    || !level.isGreaterOrEqual(logger.getEffectiveLevel())) {
                return FilterReply.NEUTRAL;
            }
            String message = MessageFormatter.basicArrayFormat(format, arguments);
            log.println(Instant.now() + " " + level + " " + message
                    + (thrown == null ? "" : " " + thrown));
            return FilterReply.DENY;
        }
    }
}
