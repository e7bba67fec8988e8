package io.ringkv.server;

import io.ringkv.runtime.process.DirectoryTrees;
import io.ringkv.runtime.process.Version;

import picocli.CommandLine;
import picocli.CommandLine.Command;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** {@code kv train}: records a scratch server under load, and has the JVM create an ahead-of-time cache from it. */
@Command(
        name = "kv train",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        description = {
            "Creates an ahead-of-time cache, with which servers reach their full speed sooner. It needs Java 25 or later.",
            "",
            "It runs a scratch server on loopback for about a minute. Servers that this kv starts afterwards use the cache."
                    + " Run it again after you have upgraded RingKV or Java."
        },
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:the cache was created",
            "1:failed; nothing was changed",
            "2:usage, or Java is too old"
        })
public final class TrainCommand implements Callable<Integer> {
    private static final int JAVA_MIN = 25;
    private static final long STEP_MINUTES_MAX = 5;
    private static final int LOG_LINES_SHOWN = 10;
    private static final int REQUESTS = 300_000;

    /** Java 25 would cache machine code without checking the CPU, and a cache in an image could crash on another machine. */
    private static final String NO_MACHINE_CODE =
            " -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching";

    /** The launcher sets both. */
    private final String launcher = System.getProperty("kv.command", "");

    private final String cache = System.getProperty("kv.jvm.cache", "");

    public static void main(String[] args) {
        System.exit(new CommandLine(new TrainCommand()).execute(args));
    }

    @Override
    public Integer call() throws InterruptedException {
        int java = Runtime.version().feature();
        if (java < JAVA_MIN) {
            System.err.println("kv train: this is Java " + java + ", and a cache needs " + JAVA_MIN
                    + " or later; set JAVA_HOME to one");
            return CommandLine.ExitCode.USAGE;
        }
        if (cache.isEmpty()) {
            System.err.println(
                    "kv train: there is no writable cache directory, or this is kv.bat, which uses no cache");
            return CommandLine.ExitCode.SOFTWARE;
        }
        try {
            train(Path.of(cache).toAbsolutePath());
            System.out.println("created " + cache);
            return CommandLine.ExitCode.OK;
        } catch (IOException e) {
            System.err.println("kv train: " + e.getMessage() + "; nothing was changed");
            return CommandLine.ExitCode.SOFTWARE;
        }
    }

    private void train(Path target) throws IOException, InterruptedException {
        Path work = Files.createDirectory(
                Path.of(target + "." + ProcessHandle.current().pid()));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(work)));
        System.err.println(
                "kv train: sending requests to a scratch server; this takes about a minute");
        Map<String, Integer> ports = freePorts();
        List<String> options = new ArrayList<>(List.of("--data-dir=data", "--shards=1"));
        ports.forEach((option, port) -> options.add(option + "=" + port));
        Process server = start(work, "-XX:AOTMode=record", options);
        awaitReady(work, server);
        try (TrainingLoad load = new TrainingLoad()) {
            load.connect(Objects.requireNonNull(ports.get("--port")));
            int sent = 0;
            while (sent < REQUESTS) {
                sent += load.sendRound();
            }
        }
        server.destroy();
        awaitSuccess(work, server);
        awaitSuccess(
                work,
                start(work, "-XX:AOTMode=create -XX:AOTCache=kv.aot" + NO_MACHINE_CODE, List.of()));
        // A power cut must not leave the name with a part of the bytes.
        try (FileChannel created = FileChannel.open(work.resolve("kv.aot"))) {
            created.force(true);
        }
        Files.move(work.resolve("kv.aot"), target, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns a port for each option. */
    private static Map<String, Integer> freePorts() throws IOException {
        Map<String, Integer> ports = new TreeMap<>();
        List<ServerSocket> free = new ArrayList<>();
        for (String option : List.of("--port", "--coordinator-port", "--log-port", "--http-port")) {
            free.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            ports.put(option, free.get(free.size() - 1).getLocalPort());
        }
        for (ServerSocket socket : free) {
            socket.close();
        }
        return ports;
    }

    private Process start(Path work, String jvmOptions, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(List.of("sh", launcher, "server"));
        command.addAll(options);
        ProcessBuilder builder = new ProcessBuilder(command).directory(work.toFile());
        // The user's settings could make the scratch server join a real cluster.
        builder.environment()
                .keySet()
                .removeIf(name -> name.startsWith("KV_") || name.matches(".*JAVA.*_OPTIONS"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home", ""));
        builder.environment()
                .put("KV_JAVA_OPTS", "-Xmx512m -XX:AOTConfiguration=kv.conf " + jvmOptions);
        return builder.redirectErrorStream(true)
                .redirectOutput(work.resolve("log").toFile())
                .start();
    }

    private static void awaitReady(Path work, Process server)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(STEP_MINUTES_MAX);
        while (log(work).stream().noneMatch(line -> line.startsWith("ready server"))) {
            if (server.waitFor(1, TimeUnit.SECONDS) || System.nanoTime() > deadline) {
                throw failure(work, "the scratch server has not started");
            }
        }
    }

    private static void awaitSuccess(Path work, Process process)
            throws IOException, InterruptedException {
        if (!process.waitFor(STEP_MINUTES_MAX, TimeUnit.MINUTES) || process.exitValue() != 0) {
            throw failure(work, "the JVM has not written the cache");
        }
    }

    private static List<String> log(Path work) throws IOException {
        return Files.readAllLines(work.resolve("log"), StandardCharsets.ISO_8859_1);
    }

    private static IOException failure(Path work, String message) throws IOException {
        List<String> lines = log(work);
        lines.stream()
                .skip(Math.max(0, lines.size() - LOG_LINES_SHOWN))
                .forEach(System.err::println);
        return new IOException(message);
    }

    private static void cleanUp(Path work) {
        ProcessHandle.current().children().forEach(child -> {
            child.destroyForcibly();
            child.onExit().join();
        });
        try {
            DirectoryTrees.delete(work);
        } catch (IOException e) {
            System.err.println("kv train: cannot delete " + work + ": " + e.getMessage());
        }
    }
}
