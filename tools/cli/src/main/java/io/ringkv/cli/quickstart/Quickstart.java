package io.ringkv.cli.quickstart;

import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.DirectoryTrees;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Starts, shows, stops and removes a cluster of coordinators and nodes on this machine, without prompts. Each action
 * returns an exit code, and is idempotent.
 */
public final class Quickstart {
    public static final int NODES_MAX = 50;
    public static final int COORDINATORS_MAX = 7;
    private static final int FAILED = 1;
    private static final long STOP_MILLIS_MAX = 15_000;

    private final Path dir;
    private final PrintStream out;
    private final Launcher launcher;
    private final SuggestedCommands suggestedCommands;

    public Quickstart(Path dir, PrintStream out) {
        this.dir = dir;
        this.out = out;
        this.launcher = new Launcher(dir);
        this.suggestedCommands = SuggestedCommands.workingDir(dir);
    }

    /**
     * The number of processes that were started here; all 0 before the first start.
     *
     * @param servers processes with both roles, which also count as coordinators and as nodes
     * @param port the port of the first process; 0 before the first start
     */
    public record Counts(int coordinators, int nodes, int servers, int port) {}

    public Counts counts() throws IOException {
        StartedServers known = servers();
        return new Counts(
                known.coordinators().size(),
                known.nodes().size(),
                known.withBothRoles().size(),
                known.all().isEmpty() ? 0 : known.all().get(0).port());
    }

    /** Starts the servers that do not run yet, and waits until the cluster is healthy. */
    public int start(int coordinators, int nodes, int basePort) throws IOException {
        try (QuickstartLock lock = QuickstartLock.acquire(dir, this::print)) {
            return startLocked(() -> startNew(coordinators, nodes, basePort));
        }
    }

    /** Like {@link #start(int, int, int)}, for processes with both roles. */
    public int start(int servers, int basePort) throws IOException {
        try (QuickstartLock lock = QuickstartLock.acquire(dir, this::print)) {
            return startLocked(() -> startNew(servers, basePort));
        }
    }

    /** Starts a new cluster. */
    @FunctionalInterface
    private interface NewClusterStarter {
        void start() throws IOException;
    }

    private int startLocked(NewClusterStarter starter) throws IOException {
        StartedServers known = currentServers();
        if (known.areAllRunning()) {
            if (!known.nodes().isEmpty()) {
                print(RedisAccess.of(known, launcher).explanation());
            }
            print("the cluster in " + dir + " already runs; stop it with: "
                    + suggestedCommands.quickstart("stop"));
            return 0;
        }
        boolean neverFormed = known.nodes().isEmpty() && !known.isAnyRunning();
        if (neverFormed) {
            for (ServerProcess coordinator : known.all()) {
                launcher.deleteFiles(coordinator.name());
            }
            starter.start();
        } else {
            print("starting the cluster in " + dir + " again");
            new ClusterRestart(launcher, this::print).run(known);
        }
        if (!new StartWait(dir, launcher, suggestedCommands, this::print).await()) {
            return FAILED;
        }
        print(SentinelAccess.explanation(servers(), launcher));
        print(RedisAccess.of(servers(), launcher).explanation());
        return 0;
    }

    private void startNew(int coordinators, int nodes, int basePort) throws IOException {
        print("starting " + (coordinators == 1 ? "a coordinator" : coordinators + " coordinators")
                + " and " + (nodes == 1 ? "one node" : nodes + " nodes") + ", files in "
                + dir.toAbsolutePath());
        warnIfInArchive();
        new FirstStart(launcher, this::print, basePort).run(coordinators, nodes);
        StartedServers all = servers();
        List<Integer> ports = StartedServers.ports(all.coordinators());
        print((ports.size() == 1
                        ? "the coordinator has port " + ports.get(0)
                        : "the coordinators have ports " + ports)
                + ", the nodes have ports "
                + StartedServers.ports(all.nodes()));
    }

    private void startNew(int servers, int basePort) throws IOException {
        print("starting " + (servers == 1 ? "one server" : servers + " servers")
                + ", each with a coordinator and a node, files in " + dir.toAbsolutePath());
        warnIfInArchive();
        new FirstStart(launcher, this::print, basePort).run(servers);
        print("the servers have ports " + StartedServers.ports(servers().all()));
    }

    /** Warns if the files are inside an unpacked release archive, because they would be removed with that version. */
    private void warnIfInArchive() {
        if (Launcher.isInArchive(dir)) {
            print("these files are inside the installation directory, and are deleted with it; to "
                    + "keep them elsewhere, run this in another directory, or use --dir");
        }
    }

    /** Writes a key, kills a node, reads and writes, starts the node again, and reads. */
    public int demo() throws IOException {
        List<ServerProcess> all = currentServers().all();
        List<String> stopped = all.stream()
                .filter(server -> !server.isRunning())
                .map(ServerProcess::name)
                .toList();
        if (stopped.size() == all.size()) {
            print("the cluster in " + dir + " does not run; start it with: "
                    + suggestedCommands.quickstart("start"));
            return FAILED;
        }
        if (!stopped.isEmpty()) {
            print("not all of the cluster in " + dir + " runs: " + String.join(", ", stopped)
                    + (stopped.size() == 1 ? " is" : " are")
                    + " stopped; bring the rest back with: "
                    + suggestedCommands.quickstart("start"));
            return FAILED;
        }
        try (LocalCluster localCluster = LocalCluster.of(all)) {
            new Demonstration(localCluster, launcher, all, this::print).run();
        }
        return new StartWait(dir, launcher, suggestedCommands, this::print).await()
                ? printNextSteps(all)
                : FAILED;
    }

    private int printNextSteps(List<ServerProcess> all) throws IOException {
        int coordinator = all.get(0).port();
        int node = all.get(all.size() - 1).port();
        String server =
                coordinator == Address.FIRST_PORT ? "" : " --server 127.0.0.1:" + coordinator;
        print("");
        print("Try next:");
        print("  " + RedisAccess.of(servers(), launcher).command() + " set greeting hello");
        print("  " + suggestedCommands.kv("put greeting hello" + server));
        print("  " + suggestedCommands.kv("get greeting" + server));
        print("  " + suggestedCommands.kv("explain greeting" + server));
        print("  " + suggestedCommands.kv("status" + server));
        print("  printf 'PUT k v\\nGET k\\n' | nc -N 127.0.0.1 " + node);
        print("  telnet 127.0.0.1 " + node + "      then type: GET greeting");
        print("  " + suggestedCommands.quickstart("stop") + "      and later: "
                + suggestedCommands.quickstart("clean"));
        return 0;
    }

    public LocalStatus status() throws IOException {
        return new StatusInquiry(dir, suggestedCommands).of(currentServers());
    }

    /** Stops the nodes first, so that they can hand off their slots while the coordinators run. */
    public int stop() throws IOException {
        return withLock(this::stopLocked);
    }

    private int stopLocked() throws IOException {
        List<ServerProcess> running = new ArrayList<>(
                servers().all().stream().filter(ServerProcess::isRunning).toList());
        running.sort(Comparator.comparing(server -> !server.isNode()));
        for (ServerProcess server : running) {
            server.handle().ifPresent(process -> stop(server, process));
        }
        print((running.isEmpty() ? "nothing runs in " : "stopped; the data stays in ")
                + dir.toAbsolutePath());
        return 0;
    }

    private void stop(ServerProcess server, ProcessHandle process) {
        process.destroy();
        if (!LocalCluster.await(() -> !server.isRunning(), STOP_MILLIS_MAX)) {
            print(server.name() + " did not stop in time; killing it");
            process.destroyForcibly();
            LocalCluster.await(() -> !server.isRunning(), STOP_MILLIS_MAX);
        }
    }

    /** Whether there is anything to clean. */
    public boolean wasEverStarted() throws IOException {
        return !servers().all().isEmpty() || Files.exists(dir.resolve(QuickstartLock.FILE));
    }

    /** Whether any of the servers runs. */
    public boolean isRunning() throws IOException {
        return servers().isAnyRunning();
    }

    public int clean() throws IOException {
        if (!wasEverStarted()) {
            print("there is nothing to clean: no cluster was started in " + dir);
            return 0;
        }
        int exitCode = withLock(this::cleanLocked);
        if (exitCode == 0) {
            deleteIfEmpty();
            print("removed the cluster's files in " + dir);
        }
        return exitCode;
    }

    /** Returns the addresses of all servers that were ever started here. */
    public List<Address> addresses() throws IOException {
        return wasEverStarted()
                ? StartedServers.includingRemoved(dir).all().stream()
                        .map(ServerProcess::address)
                        .toList()
                : List.of();
    }

    private int cleanLocked() throws IOException {
        StartedServers all = StartedServers.includingRemoved(dir);
        if (all.isAnyRunning()) {
            print("the cluster in " + dir + " runs; stop it first: "
                    + suggestedCommands.quickstart("stop"));
            return FAILED;
        }
        for (ServerProcess server : all.all()) {
            DirectoryTrees.delete(dir.resolve(server.name()));
        }
        Files.deleteIfExists(dir.resolve(QuickstartLock.FILE));
        return 0;
    }

    private void deleteIfEmpty() throws IOException {
        if (Files.isDirectory(dir) && DirectoryTrees.isEmptyOrMissing(dir)) {
            Files.delete(dir);
        }
    }

    /** An action on the cluster that must run under the lock. */
    @FunctionalInterface
    private interface LockedAction {
        int run() throws IOException;
    }

    /** Runs an action under the lock. If the directory does not exist, it is not created, and no lock is needed. */
    private int withLock(LockedAction action) throws IOException {
        if (!Files.isDirectory(dir)) {
            return action.run();
        }
        try (QuickstartLock lock = QuickstartLock.acquire(dir, this::print)) {
            return action.run();
        }
    }

    private StartedServers currentServers() throws IOException {
        return StartedServers.current(dir, LocalCluster.STATUS_TIMEOUT);
    }

    private StartedServers servers() throws IOException {
        return StartedServers.in(dir);
    }

    private void print(String line) {
        out.print(line + "\n");
        out.flush();
    }
}
