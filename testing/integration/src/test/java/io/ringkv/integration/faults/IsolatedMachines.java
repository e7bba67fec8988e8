package io.ringkv.integration.faults;

import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.SimulatedMachines;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Gives each process its own network namespace and its own disk, which can fail independently. */
record IsolatedMachines(Network network, SimulatedMachines disks) implements RealCluster.Machines {
    @Override
    public void prepare(Path dir, List<String> processes) throws IOException {
        Tools.requireInstalled("mkfs.xfs", "xfs_io", "losetup", "fallocate", "mount", "umount");
        disks.prepare(dir, processes);
        network.prepare(dir, processes);
    }

    @Override
    public List<String> launcher(String process) {
        List<String> words = new ArrayList<>(network.launcher(process));
        words.addAll(disks.launcher(process));
        return words;
    }

    @Override
    public String host(String process) {
        return network.host(process);
    }

    @Override
    public void close() {
        try {
            network.close();
        } finally {
            disks.close();
        }
    }
}
