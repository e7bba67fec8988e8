package io.ringkv.cli.bench;

import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.output.ProgressLine;
import io.ringkv.client.RingKvClient;
import io.ringkv.protocol.view.View;

import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs the generator on its own thread. Meanwhile the calling thread shows progress, and retargets connections when
 * primaries change.
 */
final class Measurement {
    /** The polling interval, and so roughly the delay before connections switch to a new primary. */
    private static final long POLL_MILLIS = 100;

    private static final Duration WARM_UP = Duration.ofSeconds(1);

    private final CommonOptions options;
    private final RingKvClient client;
    private final LoadGenerator generator;
    private final Function<View, List<LoadTarget>> targetsForView;
    private final ProgressLine line;
    private long epoch;
    private CompletableFuture<View> nextView;
    private LoadStats intervalStats = new LoadStats();
    private long shownAt;

    /** @param epoch the epoch of the view from which the generator's targets were computed */
    Measurement(
            CommonOptions options,
            RingKvClient client,
            LoadGenerator generator,
            long epoch,
            Function<View, List<LoadTarget>> targetsForView) {
        this.options = options;
        this.client = client;
        this.generator = generator;
        this.epoch = epoch;
        this.targetsForView = targetsForView;
        this.line = new ProgressLine(options.streams().err(), true);
        this.nextView = Placements.view(client, epoch);
    }

    /** Runs an unmeasured warm-up, so that the JIT compiles the code here and in the servers. */
    void warmUp(int perSecond) {
        run(perSecond, WARM_UP, stats -> {});
    }

    /** Adds to the statistics until the time is over or this thread is interrupted. Keeps the interrupt flag set. */
    LoadGenerator.Run run(int perSecond, Duration time, LoadStats stats) {
        shownAt = System.nanoTime();
        long began = shownAt;
        LoadGenerator.Run run = run(perSecond, time, newStats -> {
            stats.add(newStats);
            intervalStats.add(newStats);
            show(began);
        });
        line.end();
        return run;
    }

    private LoadGenerator.Run run(int perSecond, Duration time, Consumer<LoadStats> onStats) {
        CompletableFuture<LoadGenerator.Run> run = CompletableFuture.supplyAsync(
                () -> generate(perSecond, time), task -> new Thread(task, "bench").start());
        boolean interrupted = false;
        while (!run.isDone()) {
            try {
                run.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                applyNewView();
                onStats.accept(generator.takeStats());
            } catch (InterruptedException e) {
                interrupted = true;
                generator.stop();
            } catch (ExecutionException e) {
                throw new IllegalStateException("the generator failed", e.getCause());
            }
        }
        onStats.accept(generator.takeStats());
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return run.join();
    }

    private LoadGenerator.Run generate(int perSecond, Duration time) {
        try {
            return generator.run(perSecond, time);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void applyNewView() {
        if (!nextView.isDone()) {
            return;
        }
        // If the request failed, it is sent again below.
        View view = nextView.isCompletedExceptionally() ? View.none() : nextView.join();
        if (view.epoch() > epoch) {
            epoch = view.epoch();
            List<LoadTarget> newTargets = targetsForView.apply(view);
            // While no node serves any of the keys, the connections keep their targets.
            if (!newTargets.isEmpty()) {
                generator.retarget(newTargets);
            }
        }
        nextView = Placements.view(client, epoch);
    }

    private void show(long began) {
        long now = System.nanoTime();
        long second = TimeUnit.NANOSECONDS.toSeconds(now - began);
        boolean shownInThisSecond = second == TimeUnit.NANOSECONDS.toSeconds(shownAt - began);
        if (shownInThisSecond || !options.context().prompter().isInteractive()) {
            return;
        }
        Histogram micros = intervalStats.micros();
        long errors = BenchReport.sum(intervalStats.errors());
        line.show(String.format(
                Locale.ROOT,
                "%d s: %,.0f requests/s, p50 %.2f ms, p99 %.2f ms%s",
                second,
                micros.getTotalCount() * 1e9 / (now - shownAt),
                micros.getValueAtPercentile(50) / 1e3,
                micros.getValueAtPercentile(99) / 1e3,
                errors == 0 ? "" : ", " + errors + " errors"));
        intervalStats = new LoadStats();
        shownAt = now;
    }
}
