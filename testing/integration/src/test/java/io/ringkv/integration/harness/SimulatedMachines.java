package io.ringkv.integration.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Simulates a machine with its own disk for each process. Its power can be cut, and it then reboots with a new boot id.
 */
public final class SimulatedMachines implements RealCluster.Machines {
    /** The image is sparse. 5 % of it is well above the size of a node's ballast file. */
    private static final int DISK_MEGABYTES = 2048;

    private final Map<String, DiskImage> disks = new TreeMap<>();
    private final Set<String> embedded;
    private Path dir = Path.of("");

    /** @param embedded the servers that never lose power, and so can run in the test's JVM */
    public SimulatedMachines(String... embedded) {
        this.embedded = Set.of(embedded);
    }

    @Override
    public boolean embeds(String process) {
        return embedded.contains(process);
    }

    @Override
    public void prepare(Path where, List<String> processes) {
        dir = where;
        // A shared mount, so that a disk that is unmounted here disappears for every process.
        Tool.runOrFail(dir, "mount", "--bind", dir.toString(), dir.toString());
        Tool.runOrFail(dir, "mount", "--make-shared", dir.toString());
        for (String process : processes) {
            disks.put(process, DiskImage.at(where.resolve(process), DISK_MEGABYTES));
            newBootId(process);
        }
    }

    /** Bind-mounts this machine's boot id over the kernel's. */
    @Override
    public List<String> launcher(String process) {
        return List.of(
                "unshare",
                "--mount",
                "--propagation=slave",
                "sh",
                "-c",
                "mount --bind " + process + ".boot /proc/sys/kernel/random/boot_id && exec \"$@\"",
                "boot");
    }

    /** Returns the disk of a server that the test is about to make fail. */
    public DiskImage diskOf(RealServer server) {
        server.expectFailure();
        return disks.get(server.name());
    }

    /** Cuts the power of all these servers at the same moment, as far as they can tell. */
    public void cut(List<RealServer> servers) {
        servers.forEach(RealServer::pause);
        servers.forEach(server -> diskOf(server).cutPower());
        servers.forEach(RealServer::kill9);
        servers.forEach(server -> diskOf(server).unmount());
    }

    public void restore(List<RealServer> servers) {
        servers.forEach(server -> newBootId(server.name()));
        remountAndStart(servers);
    }

    /** Restarts the servers without a reboot, as if only their disks had failed. */
    public void remountAndStart(List<RealServer> servers) {
        for (RealServer server : servers) {
            diskOf(server).mount();
            server.start();
        }
    }

    private void newBootId(String process) {
        try {
            Files.writeString(dir.resolve(process + ".boot"), UUID.randomUUID() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            disks.values().forEach(DiskImage::close);
        } finally {
            Tool.runOrFail(dir.getParent(), "umount", "--recursive", dir.toString());
        }
    }
}
