package io.ringkv.cli.quickstart;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the servers that run in a directory by inspecting the command lines of all processes. This covers a pid file
 * that is missing or stale while another process uses the data. Windows does not expose command lines.
 */
final class RunningServers {
    private RunningServers() {}

    /** Returns the servers by name. */
    static Map<String, ServerProcess> in(Path dir) {
        Map<String, ServerProcess> running = new HashMap<>();
        Path home = dir.toAbsolutePath().normalize();
        ProcessHandle.allProcesses().forEach(process -> {
            List<String> words = commandLine(process);
            String name = nameIn(home, dataDir(process, words));
            if (!name.isEmpty()) {
                running.put(name, found(name, option(words, "--port"), process));
            }
        });
        return running;
    }

    /** Returns false if the OS shows that the process has another data directory. */
    static boolean mayBeIn(Path dir, ServerProcess server) {
        String data = ProcessHandle.of(server.pid())
                .map(process -> dataDir(process, commandLine(process)))
                .orElse("");
        Path here = dir.resolve(server.name()).resolve(Launcher.DATA).toAbsolutePath();
        try {
            // A symbolic link may lead to the same directory.
            return data.isEmpty()
                    || Path.of(data).equals(here.normalize())
                    || Files.isSameFile(Path.of(data), here);
        } catch (InvalidPathException | IOException elsewhere) {
            return false;
        }
    }

    /**
     * Returns the name of the server with this data directory.
     *
     * @param dataDir an argument of an arbitrary process, which may not be a valid path
     * @return empty if the data directory is elsewhere
     */
    static String nameIn(Path home, String dataDir) {
        Path data;
        try {
            data = Path.of(dataDir).normalize();
        } catch (InvalidPathException invalid) {
            return "";
        }
        boolean isOurs = data.startsWith(home)
                && data.getNameCount() == home.getNameCount() + 2
                && data.endsWith(Launcher.DATA);
        return isOurs ? data.getName(home.getNameCount()).toString() : "";
    }

    private static ServerProcess found(String name, String port, ProcessHandle process) {
        long started = process.info().startInstant().orElseGet(Instant::now).toEpochMilli();
        boolean isPort = port.matches("[0-9]{1,5}");
        return new ServerProcess(name, isPort ? Integer.parseInt(port) : 0, process.pid(), started);
    }

    /** Reads /proc directly, because on Linux Java truncates a command line at 4 KiB, which a long class path fills. */
    private static List<String> commandLine(ProcessHandle process) {
        try {
            Path file = Path.of("/proc", Long.toString(process.pid()), "cmdline");
            return List.of(
                    new String(Files.readAllBytes(file), Charset.defaultCharset()).split("\0", -1));
        } catch (IOException noLinux) {
            return process.info().arguments().map(List::of).orElse(List.of());
        }
    }

    /**
     * Returns the data directory; empty if the arguments name none. On Linux, a relative path is resolved against the
     * process's working directory.
     */
    private static String dataDir(ProcessHandle process, List<String> words) {
        String given = option(words, "--data-dir");
        try {
            Path from = Path.of("/proc", Long.toString(process.pid()), "cwd");
            return given.isEmpty() ? "" : from.toRealPath().resolve(given).toString();
        } catch (InvalidPathException | IOException unavailable) {
            return given;
        }
    }

    /** Returns the value of an option, in the same word or the next one; empty if there is none. */
    private static String option(List<String> words, String name) {
        for (int i = 0; i < words.size(); i++) {
            if (words.get(i).startsWith(name + "=")) {
                return words.get(i).substring(name.length() + 1);
            }
            if (words.get(i).equals(name) && i + 1 < words.size()) {
                return words.get(i + 1);
            }
        }
        return "";
    }
}
