package io.ringkv.redis.state;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The requests that have taken at least {@code latency-monitor-threshold}, as the longest of each second. Thread-safe. */
public final class LatencyMonitor {
    private static final int SAMPLES_MAX = 160;

    /** @param second since 1970 */
    public record Sample(long second, long millis) {}

    private final Deque<Sample> samples = new ArrayDeque<>();
    private volatile long thresholdMs;
    private long longestMs;

    /** @param millis 0 turns the monitor off */
    public void threshold(long millis) {
        thresholdMs = millis;
    }

    public boolean isSpike(long millis) {
        return millis > 0 && thresholdMs > 0 && millis >= thresholdMs;
    }

    public synchronized void add(long nowMs, long millis) {
        long second = nowMs / 1000;
        boolean isSameSecond = !samples.isEmpty() && samples.getLast().second == second;
        samples.add(new Sample(
                second, isSameSecond ? Math.max(millis, samples.removeLast().millis) : millis));
        if (samples.size() > SAMPLES_MAX) {
            samples.remove();
        }
        longestMs = Math.max(longestMs, millis);
    }

    /** Returns the samples, the oldest first. */
    public synchronized List<Sample> samples() {
        return List.copyOf(samples);
    }

    public synchronized long longestMs() {
        return longestMs;
    }

    /** Returns whether there were samples. */
    public synchronized boolean clear() {
        boolean hadSamples = !samples.isEmpty();
        samples.clear();
        longestMs = 0;
        return hadSamples;
    }
}
