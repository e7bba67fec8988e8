package io.ringkv.runtime.process;

import io.netty.util.ResourceLeakDetector;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.PicocliException;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The lifecycle of a server process: option parsing, startup and shutdown. The exit code is 0 after a signal, 1 after a
 * failed start or a later failure, and 2 for a usage error. After a failure the process halts without cleanup, because
 * the state in memory cannot be trusted.
 */
public final class ServerMain {
    public static final int FAILED = 1;
    public static final int USAGE = 2;

    private static final long STOP_MILLIS_MAX = 9_000;
    private static final long FINAL_OUTPUT_MILLIS_MAX = 5_000;

    private final String name;
    private final AtomicBoolean exiting = new AtomicBoolean();
    private final AtomicReference<ServerCommand.@Nullable Running> started =
            new AtomicReference<>();

    private ServerMain(String name) {
        this.name = name;
    }

    /** Starts the command. Returns only if the server started successfully. */
    public static void run(ServerCommand command, String[] args) {
        DnsCache.shorten();
        CommandLine line = new CommandLine(command);
        new ServerMain(line.getCommandName()).begin(line, command, args);
    }

    /** Returns all problems with these arguments, and starts nothing. */
    public static List<String> problems(
            ServerCommand command, Map<String, String> environment, String... args) {
        Problems problems = new Problems();
        if (parse(new CommandLine(command), args, environment, problems) != null) {
            command.check(problems);
        }
        return problems.all();
    }

    private void begin(CommandLine line, ServerCommand command, String[] args) {
        Problems problems = new Problems();
        ParseResult parsed = parse(line, args, System.getenv(), problems);
        if (parsed != null && line.isUsageHelpRequested()) {
            line.usage(System.out);
            System.exit(0);
        }
        if (parsed != null && line.isVersionHelpRequested()) {
            line.printVersionHelp(System.out);
            System.exit(0);
        }
        if (parsed != null) {
            command.check(problems);
        }
        if (!problems.isEmpty()) {
            problems.all().forEach(problem -> System.err.println(name + ": " + problem));
            System.err.println("See " + name + " --help");
            System.exit(USAGE);
        }
        if (System.getProperty("io.netty.leakDetection.level") == null) {
            // The leak detector's stack traces cost a twentieth of a short request.
            ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
        }
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> failed(failure));
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
        try {
            ServerCommand.Running running = command.start(this::failed);
            started.set(running);
            System.out.println(running.ready());
            System.out.flush();
        } catch (Exception | LinkageError failure) {
            exiting.set(true);
            die(
                    "cannot start: " + FailureText.ofStart(failure, dataDir(line)),
                    unexpected(failure));
        }
    }

    private static @Nullable Path dataDir(CommandLine line) {
        OptionSpec option = line.getCommandSpec().findOption("--data-dir");
        String given = option == null ? null : option.getValue();
        return given == null ? null : Path.of(given);
    }

    /**
     * Parses the command line, and adds its errors to the problems. Returns null if the option values cannot be
     * determined at all.
     */
    static @Nullable ParseResult parse(
            CommandLine line, String[] given, Map<String, String> environment, Problems problems) {
        line.getCommandSpec().parser().collectErrors(true);
        String[] own = line.getCommand() instanceof ServerCommand server
                ? server.takeForeignArguments(given)
                : given;
        String[] args = OptionValue.cleanArguments(own, problems);
        LayeredDefaults defaults =
                LayeredDefaults.read(line.getCommandSpec(), args, environment, problems);
        if (defaults != null) {
            line.setDefaultValueProvider(defaults);
        }
        try {
            ParseResult parsed = line.parseArgs(args);
            parsed.errors().stream()
                    .flatMap(error -> problems(error, args).stream())
                    .distinct()
                    .forEach(problems::add);
            return defaults == null ? null : parsed;
        } catch (PicocliException e) {
            problems(e, args).forEach(problems::add);
            return null;
        }
    }

    private static List<String> problems(Exception error, String... args) {
        return error instanceof ParameterException usageError
                ? UsageProblem.all(usageError, args)
                : List.of(String.valueOf(error.getMessage()));
    }

    private void stop() {
        ServerCommand.Running running = started.get();
        if (running == null) {
            // A library that exits the process during startup has already logged why.
            LogSetup.flush();
            return;
        }
        try {
            // A failure of another thread still halts the process meanwhile.
            running.prepareStop();
        } catch (InterruptedException | RuntimeException failure) {
            failed(failure);
        }
        if (!exiting.compareAndSet(false, true)) {
            return;
        }
        Thread watchdog = DaemonThreads.create("late", () -> {
            try {
                Thread.sleep(STOP_MILLIS_MAX);
            } catch (InterruptedException e) {
                return;
            }
            die("did not stop in time; the next start treats this as a crash", null);
        });
        watchdog.start();
        try {
            running.stop();
        } catch (RuntimeException failure) {
            die("stopped with an error: " + FailureText.of(failure), failure);
        }
        haltSoon(0);
        LogSetup.flush();
        Runtime.getRuntime().halt(0);
    }

    /**
     * Halts the process after a timeout, even if its last output blocks. A paused terminal, or a log on a disk that
     * hangs, would otherwise keep the process alive.
     */
    private static void haltSoon(int code) {
        Thread halt = DaemonThreads.create("halt", () -> {
            try {
                Thread.sleep(FINAL_OUTPUT_MILLIS_MAX);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            Runtime.getRuntime().halt(code);
        });
        halt.start();
    }

    /** Halts the process, because its state cannot be trusted. */
    private void failed(Throwable failure) {
        if (exiting.compareAndSet(false, true)) {
            die(FailureText.of(failure), unexpected(failure));
        }
    }

    /**
     * Returns the failure if its message is not meant for operators, so that its stack trace is logged; null otherwise.
     */
    private static @Nullable Throwable unexpected(Throwable failure) {
        boolean isBug = failure.getCause() instanceof Error;
        boolean hasClearMessage = failure instanceof OperatorError
                || failure instanceof java.io.IOException
                || failure instanceof UnsatisfiedLinkError
                || FailureText.file(failure) != null;
        return !isBug && hasClearMessage ? null : failure;
    }

    private void die(String why, @Nullable Throwable trace) {
        haltSoon(FAILED);
        // Print this before anything that may block, because without this line an operator cannot
        // know what to do.
        System.err.println(name + ": " + why);
        System.err.flush();
        LogSetup.flush();
        if (trace != null) {
            Logger log = LoggerFactory.getLogger(ServerMain.class);
            log.error("{} is exiting", name, trace);
        }
        Runtime.getRuntime().halt(FAILED);
    }

    /** A failure whose message says all that an operator needs. */
    public static final class OperatorError extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public OperatorError(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }
}
