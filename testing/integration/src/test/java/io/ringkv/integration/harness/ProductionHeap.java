package io.ringkv.integration.harness;

import java.util.List;

/** Starts servers with a heap of 2 GB and its default limits. Other tests have a small heap, and a fixed limit for values. */
public final class ProductionHeap implements RealCluster.Machines {
    @Override
    public List<String> launcher(String process) {
        return List.of("env", "-u", "KV_MAX_VALUE_BYTES", "KV_JAVA_OPTS=-Xmx2g");
    }
}
