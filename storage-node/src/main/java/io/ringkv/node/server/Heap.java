package io.ringkv.node.server;

/**
 * The heap that a node sizes its caches and limits for.
 *
 * @param isShared whether the JVM belongs to an application
 */
public record Heap(long bytes, boolean isShared) {
    static Heap ofProcess() {
        return new Heap(Runtime.getRuntime().maxMemory(), false);
    }
}
