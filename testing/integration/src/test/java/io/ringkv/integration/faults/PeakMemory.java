package io.ringkv.integration.faults;

import io.ringkv.integration.harness.RealServer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the peak resident memory of a process. */
final class PeakMemory {
    private static final String LINE = "VmHWM:";

    private PeakMemory() {}

    static long megabytesOf(RealServer server) throws IOException {
        Path status = Path.of("/proc", Long.toString(server.process().pid()), "status");
        return Files.readAllLines(status).stream()
                .filter(line -> line.startsWith(LINE))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10)
                .findFirst()
                .orElseThrow();
    }
}
