package io.ringkv.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;

/** In a chroot, and in some containers, the mount table lacks the file system of the data directory. Needs root. */
@Tag("process")
@Tag("machine")
class HiddenMountsTest {
    private static final class WithoutMountTable implements RealCluster.Machines {
        @Override
        public List<String> launcher(String process) {
            return List.of(
                    "unshare",
                    "--mount",
                    "sh",
                    "-c",
                    "mount --bind /dev/null /proc/$$/mounts && exec \"$@\"",
                    "hidden");
        }
    }

    @Test
    void aNodeStartsAndServesWithoutAListOfMounts() throws IOException {
        try (RealCluster cluster =
                        RealCluster.start(1, RealCluster.Options.NONE, new WithoutMountTable());
                Wire wire = cluster.nodes().get(0).wire()) {
            assertThat(wire.call("PUT a 1").isOk()).isTrue();
        }
    }
}
