package io.ringkv.benchmarks.inprocess;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.node.store.StoreKind;

import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures batches of GETs and quorum PUTs of 100 bytes, including the work of all three nodes. {@code -prof gc} adds
 * their allocations.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(value = 1, jvmArgsAppend = "-XX:+UseSerialGC")
@Warmup(iterations = 5, time = 2)
@Measurement(iterations = 5, time = 2)
public class CoreBenchmark {
    /** The requests that a busy node gets in one event loop turn, at pipeline depth 16. */
    static final int BATCH = 192;

    private static final int KEYS = 100_000;
    private static final int VALUE_BYTES = 100;

    @Param({"false", "true"})
    public boolean leases;

    private final SplittableRandom random = new SplittableRandom(1);
    private final ByteBuf requests = Unpooled.directBuffer();
    private final byte[][] gets = new byte[KEYS][];
    private final byte[][] puts = new byte[KEYS][];
    private @Nullable Path directory;
    private @Nullable Cores cores;

    @Setup
    public void fill() throws IOException {
        for (int i = 0; i < KEYS; i++) {
            String key = String.format(Locale.ROOT, "key:%010d", i);
            gets[i] = ("GET " + key + "\n").getBytes(StandardCharsets.US_ASCII);
            puts[i] = ("PUT " + key + " " + "v".repeat(VALUE_BYTES) + "\n")
                    .getBytes(StandardCharsets.US_ASCII);
        }
        Path storesDir = Files.createTempDirectory("ringkv-cores");
        directory = storesDir;
        Cores formed = new Cores(node -> StoreKind.LOG.open(storesDir.resolve("n" + node)), leases);
        for (int i = 0; i < KEYS; i++) {
            requests.clear().writeBytes(puts[i]);
            formed.serve(requests, 1);
        }
        cores = formed;
    }

    @TearDown
    public void tearDown() throws IOException {
        Objects.requireNonNull(cores).close();
        try (Stream<Path> paths = Files.walk(Objects.requireNonNull(directory))) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    private void serve(byte[][] encodedRequests) {
        requests.clear();
        for (int i = 0; i < BATCH; i++) {
            requests.writeBytes(encodedRequests[random.nextInt(KEYS)]);
        }
        Objects.requireNonNull(cores).serve(requests, BATCH);
    }

    @Benchmark
    @OperationsPerInvocation(BATCH)
    public void get() {
        serve(gets);
    }

    @Benchmark
    @OperationsPerInvocation(BATCH)
    public void put() {
        serve(puts);
    }
}
