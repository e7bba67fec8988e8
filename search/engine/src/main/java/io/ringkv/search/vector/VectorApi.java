package io.ringkv.search.vector;

import java.lang.management.ManagementFactory;

/**
 * Loads the Vector API when the first vector is used. The option {@code --add-modules jdk.incubator.vector} would do that at
 * each start of every server, and print a warning.
 */
final class VectorApi {
    private static final String MODULE = "jdk.incubator.vector";

    private VectorApi() {}

    /** Returns false if this JVM lacks the module, does not allow loading it, or would only emulate it. */
    static boolean load() {
        try {
            if (ModuleLayer.boot().findModule(MODULE).isEmpty()) {
                // The launcher exports this package.
                Class.forName("jdk.internal.module.Modules")
                        .getMethod("loadModule", String.class)
                        .invoke(null, MODULE);
            }
            return hasOptimizingCompiler() && SimdSums.isWideEnough();
        } catch (ReflectiveOperationException | LinkageError unavailable) {
            return false;
        }
    }

    /** Without it, the Vector API is many times slower than a plain loop. */
    private static boolean hasOptimizingCompiler() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .noneMatch(option -> option.matches("-Xint|-XX:TieredStopAtLevel=[0-3]"));
    }
}
