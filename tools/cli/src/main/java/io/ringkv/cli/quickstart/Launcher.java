package io.ringkv.cli.quickstart;

import io.ringkv.runtime.process.DirectoryTrees;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Starts server processes that outlive this one. They use the same Java and class path, and write their output to a
 * log.
 */
final class Launcher {
    private static final String SLOW_DISK = "a sync of this disk takes";

    private static final String COORDINATOR_MAIN =
            "io.ringkv.coordinator.server.CoordinatorCommand";
    private static final String SERVER_MAIN = "io.ringkv.server.BothRolesCommand";
    private static final String NODE_MAIN = "io.ringkv.node.server.NodeCommand";

    /** A server begins a line with this word when it is ready. */
    private static final String READY = "ready ";

    /**
     * The log has one of these texts if the server cannot bind its port. The second comes from the metadata log, if its
     * port is taken after the check.
     */
    private static final List<String> CANNOT_LISTEN =
            List.of("cannot listen on ", "Failed to bind to address");

    private static final long START_MILLIS_MAX = 60_000;

    /** The name of the data directory within a server's own directory. */
    static final String DATA = "data";

    private final Path dir;
    /** The length of each log when this launcher started its server. */
    private final Map<String, Long> logOffsets = new TreeMap<>();

    Launcher(Path dir) {
        this.dir = dir;
    }

    Path log(String name) {
        return dir.resolve(name).resolve("log");
    }

    /**
     * Starts one coordinator of a group, with the others as its peers.
     *
     * @param all the names and ports of all coordinators
     */
    ServerProcess coordinator(
            String name, Map<String, Integer> all, int replicas, String... extraOptions)
            throws IOException {
        List<String> options = new ArrayList<>(
                List.of("--replicas", Integer.toString(replicas), "--form-after", "60s"));
        if (all.size() > 1) {
            options.addAll(List.of("--id", name, "--peers", peers(all)));
        }
        options.addAll(Arrays.asList(extraOptions));
        return start(name, all.getOrDefault(name, 0), COORDINATOR_MAIN, options);
    }

    /**
     * Starts one process with both roles, with the others as its peers.
     *
     * @param all the names and ports of all processes
     */
    ServerProcess server(String name, Map<String, Integer> all) throws IOException {
        List<String> options = new ArrayList<>(List.of("--id", name, "--form-after", "60s"));
        if (all.size() > 1) {
            options.addAll(List.of("--peers", peers(all)));
        }
        return start(name, all.getOrDefault(name, 0), SERVER_MAIN, options);
    }

    /** Restarts a node, or a process with both roles, with its previous options. */
    ServerProcess restart(ServerProcess stopped, List<ServerProcess> all) throws IOException {
        List<ServerProcess> coordinators =
                all.stream().filter(ServerProcess::isCoordinator).toList();
        if (stopped.hasBothRoles()) {
            Map<String, Integer> ports = new TreeMap<>();
            coordinators.forEach(coordinatorProcess ->
                    ports.put(coordinatorProcess.name(), coordinatorProcess.port()));
            return server(stopped.name(), ports);
        }
        return node(
                stopped.name(),
                stopped.port(),
                coordinators.stream().map(ServerProcess::port).toList());
    }

    private static String peers(Map<String, Integer> all) {
        List<String> peers = new ArrayList<>();
        all.forEach((name, port) -> peers.add(name + "=" + ServerProcess.HOST + ":" + port));
        return String.join(",", peers);
    }

    Path data(String name) {
        return dir.resolve(name).resolve(DATA);
    }

    ServerProcess node(String name, int port, Collection<Integer> coordinatorPorts)
            throws IOException {
        String coordinators = coordinatorPorts.stream()
                .map(coordinator -> ServerProcess.HOST + ":" + coordinator)
                .collect(Collectors.joining(","));
        return start(name, port, NODE_MAIN, List.of("--id", name, "--coordinator", coordinators));
    }

    /** Waits until the server has reported that it is ready, or has exited. */
    void awaitStarted(ServerProcess server) {
        LocalCluster.await(() -> !server.isRunning() || isReady(server.name()), START_MILLIS_MAX);
    }

    private boolean isReady(String name) {
        return !readyLine(name).isEmpty();
    }

    /** Returns the line in which a server last reported that it is ready; empty if its log has none. */
    String readyLine(String name) {
        return logged(name).stream()
                .filter(line -> line.startsWith(READY))
                .reduce("", (earlier, later) -> later);
    }

    /** Returns the warning of a node whose disk syncs slowly, without the prefix of its log. */
    Optional<String> slowDiskWarning(String name) {
        return logged(name).stream()
                .filter(line -> line.contains(SLOW_DISK))
                .map(line -> line.substring(line.indexOf(SLOW_DISK)).strip())
                .findFirst();
    }

    /** Whether a server exited because it could not bind its port. */
    boolean portWasTaken(String name) {
        return logged(name).stream()
                .anyMatch(line -> CANNOT_LISTEN.stream().anyMatch(line::contains));
    }

    /** Returns what the server has logged since this launcher started it. */
    private List<String> logged(String name) {
        return ServerLog.tail(log(name), logOffsets.getOrDefault(name, 0L));
    }

    /** Deletes the files of a server that has exited. */
    void deleteFiles(String name) throws IOException {
        DirectoryTrees.delete(dir.resolve(name));
    }

    private ServerProcess start(String name, int port, String main, List<String> extraOptions)
            throws IOException {
        Path home = Files.createDirectories(dir.resolve(name)).toAbsolutePath();
        List<String> command = new ArrayList<>(detachPrefix());
        command.add(Path.of(System.getProperty("java.home", ""), "bin", "java").toString());
        command.addAll(JvmOptions.fromLauncher().of(main.equals(COORDINATOR_MAIN)));
        String archiveOption = System.getProperty("kv.jvm.archive");
        if (archiveOption != null) {
            command.add(archiveOption);
        }
        command.addAll(List.of("-cp", absolute(System.getProperty("java.class.path", ""))));
        command.addAll(List.of(main, "--port", Integer.toString(port)));
        command.addAll(List.of("--data-dir", home.resolve(DATA).toString()));
        command.addAll(extraOptions);
        command.addAll(RedisAccess.optionsOf(name, Ports::acceptsConnections));
        command.addAll(SentinelAccess.optionsOf(name));
        File log = log(name).toFile();
        logOffsets.put(name, log.length());
        ProcessBuilder builder = new ProcessBuilder(command);
        // The servers share the machine's cores already.
        builder.environment().putIfAbsent("KV_SHARDS", "1");
        Process process = builder.directory(home.toFile())
                .redirectInput(ProcessBuilder.Redirect.from(nullDevice()))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log))
                .redirectErrorStream(true)
                .start();
        long started = process.info().startInstant().orElseGet(Instant::now).toEpochMilli();
        ServerProcess server = new ServerProcess(name, port, process.pid(), started);
        server.write(dir);
        return server;
    }

    /** Whether the directory lies within the unpacked archive of this program. */
    static boolean isInArchive(Path dir) {
        Path jars = Path.of(System.getProperty("java.class.path", "")
                        .split(File.pathSeparator, -1)[0]
                        .replace("*", ""))
                .toAbsolutePath();
        Path lib = Files.isDirectory(jars) ? jars : jars.getParent();
        Path home = lib != null && lib.endsWith("lib") ? lib.getParent() : null;
        return home != null
                && Files.isDirectory(home.resolve("bin"))
                && dir.toAbsolutePath().normalize().startsWith(home.normalize());
    }

    /** Makes the class path absolute, because the servers run in their own directories. */
    private static String absolute(String classPath) {
        List<String> entries = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            boolean all = entry.endsWith("*");
            String plain = all ? entry.substring(0, entry.length() - 1) : entry;
            entries.add(Path.of(plain).toAbsolutePath() + (all ? File.separator + "*" : ""));
        }
        return String.join(File.pathSeparator, entries);
    }

    /**
     * Returns the command prefix that detaches the server from this terminal, so that neither Ctrl-C nor closing the
     * terminal stops it. The server ignores SIGHUP, and gets its own session if setsid exists. Its process id stays the
     * same.
     */
    private static List<String> detachPrefix() {
        if (File.separatorChar == '\\') {
            return List.of();
        }
        Path setsid = Path.of("/usr/bin/setsid");
        String session = Files.isExecutable(setsid) ? setsid + " " : "";
        return List.of("/bin/sh", "-c", "trap '' HUP; exec " + session + "\"$@\"", "sh");
    }

    private static File nullDevice() {
        boolean windows = File.separatorChar == '\\';
        return new File(windows ? "NUL" : "/dev/null");
    }
}
