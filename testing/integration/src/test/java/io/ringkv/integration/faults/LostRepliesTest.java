package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Counters are incremented by compare-and-set through connections that drop replies. */
class LostRepliesTest extends FaultTestBase {
    private static final int COUNTERS = 4;
    private static final int CUT_PERCENT = 20;

    @Test
    void withRequestIdsEveryIncrementIsAppliedOnce() throws Exception {
        run("replies dropped, increments retried with request ids", () -> {
            List<Incrementer> done = runIncrementers(2 * COUNTERS, /* withRequestIds */ true);
            long applied = done.stream().mapToLong(Incrementer::applied).sum();
            long retries = done.stream().mapToLong(Incrementer::retries).sum();
            System.out.println("with request ids: " + applied + " increments acknowledged, "
                    + retries + " retries, sum of the counters " + counterSum());
            assertThat(retries).isPositive();
            assertThat(counterSum()).isEqualTo(applied);
        });
    }

    /** Each client has its own counter, so a conflict can only come from an earlier attempt whose reply was lost. */
    @Test
    void withoutRequestIdsARetryConflictsAlthoughTheFirstAttemptTookEffect() throws Exception {
        run("replies dropped, increments retried without request ids", () -> {
            List<Incrementer> done = runIncrementers(COUNTERS, /* withRequestIds */ false);
            long applied = done.stream().mapToLong(Incrementer::applied).sum();
            long conflicts = done.stream().mapToLong(Incrementer::conflicts).sum();
            System.out.println(
                    "without request ids: " + applied + " increments acknowledged, " + conflicts
                            + " conflicts although applied, sum of the counters " + counterSum());
            assertThat(conflicts).isPositive();
            assertThat(counterSum()).isEqualTo(applied + conflicts);
        });
    }

    private List<Incrementer> runIncrementers(int clients, boolean withRequestIds)
            throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (CuttingProxy proxy = new CuttingProxy(node(0), CUT_PERCENT)) {
            List<Callable<Incrementer>> work = new ArrayList<>();
            for (int i = 0; i < clients; i++) {
                Incrementer incrementer =
                        new Incrementer(proxy.port(), "counter" + i % COUNTERS, withRequestIds);
                work.add(() -> incrementer.runWhile(this::hasTimeLeft));
            }
            List<Incrementer> done = new ArrayList<>();
            for (Future<Incrementer> each : threads.invokeAll(work)) {
                done.add(each.get());
            }
            assertThat(proxy.cuts()).isPositive();
            return done;
        } finally {
            threads.shutdownNow();
        }
    }

    private long counterSum() throws Exception {
        long sum = 0;
        try (Wire wire = node(1).wire()) {
            for (int i = 0; i < COUNTERS; i++) {
                sum += Incrementer.number(wire.call("GET counter" + i));
            }
        }
        return sum;
    }
}
