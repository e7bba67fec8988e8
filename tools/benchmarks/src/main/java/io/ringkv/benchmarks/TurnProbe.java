package io.ringkv.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Measures the event loop turns of a node on this machine. Its arguments are {@code port pid}. It sends a PING every few
 * milliseconds, and prints one line per second until the node exits: the longest wait for a reply, and the most CPU time
 * that the event loop used during one wait. The wait includes garbage collection and other processes; the CPU time
 * excludes these, and waits for the disk. A wait may span two turns.
 */
public final class TurnProbe {
    private static final byte[] PING = "PING\n".getBytes(StandardCharsets.US_ASCII);
    private static final long PAUSE_MILLIS = 3;

    private TurnProbe() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        if (args.length != 2) {
            System.err.println("usage: port pid");
            System.exit(2);
        }
        Path schedstat = eventLoopOf(args[1]).resolve("schedstat");
        try (Socket socket =
                        new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0]));
                BufferedReader replies = new BufferedReader(new InputStreamReader(
                        socket.getInputStream(), StandardCharsets.US_ASCII))) {
            while (true) {
                long second = System.currentTimeMillis() / 1_000;
                long waitMax = 0;
                long cpuMax = 0;
                while (System.currentTimeMillis() / 1_000 == second) {
                    long cpuBefore = cpuNanos(schedstat);
                    long sentAt = System.nanoTime();
                    socket.getOutputStream().write(PING);
                    if (replies.readLine() == null) {
                        return;
                    }
                    waitMax = Math.max(waitMax, System.nanoTime() - sentAt);
                    cpuMax = Math.max(cpuMax, cpuNanos(schedstat) - cpuBefore);
                    Thread.sleep(PAUSE_MILLIS);
                }
                System.out.printf(
                        Locale.ROOT,
                        "at=%d wait=%.1f cpu=%.1f%n",
                        second,
                        waitMax / 1e6,
                        cpuMax / 1e6);
            }
        }
    }

    private static Path eventLoopOf(String pid) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc", pid, "task"))) {
            for (Path thread : threads.toList()) {
                if (Files.readString(thread.resolve("comm")).startsWith("node-")) {
                    return thread;
                }
            }
        }
        throw new IOException("process " + pid + " has no event loop of a node");
    }

    private static long cpuNanos(Path schedstat) throws IOException {
        String numbers = Files.readString(schedstat);
        return Long.parseLong(numbers.substring(0, numbers.indexOf(' ')));
    }
}
