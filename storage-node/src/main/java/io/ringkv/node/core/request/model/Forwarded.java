package io.ringkv.node.core.request.model;

import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.redis.request.Timeout;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * What a node adds to each attempt at a request that it forwards.
 *
 * @param epoch that of the sender's view
 * @param queueNanos how long the request may take if it waits behind others, or is a long script
 * @param client the connection of a cross-slot transaction's client, whose transactions take effect in order; otherwise 0
 * @param attempt null unless the request uses the reply cache
 * @param confirms whether the sender's node had promised no later epoch when it forwarded the request
 * @param predecessor the number of the attempt in flight that an ordered request must follow; otherwise 0
 * @param terms for a write to several slots, the term of each; otherwise empty
 */
public record Forwarded(
        long epoch,
        long timeoutNanos,
        long queueNanos,
        long client,
        @Nullable Attempt attempt,
        boolean confirms,
        long predecessor,
        long[] terms) {

    public static final long[] NO_TERMS = {};

    public Forwarded(
            long epoch,
            long timeoutNanos,
            long queueNanos,
            long client,
            @Nullable Attempt attempt,
            boolean confirms) {
        this(epoch, timeoutNanos, queueNanos, client, attempt, confirms, 0, NO_TERMS);
    }

    public Forwarded after(long number) {
        return new Forwarded(
                epoch, timeoutNanos, queueNanos, client, attempt, confirms, number, terms);
    }

    public Forwarded withTerms(long[] ofSlots) {
        return new Forwarded(
                epoch, timeoutNanos, queueNanos, client, attempt, confirms, predecessor, ofSlots);
    }

    /** Returns the header for one slot of a write to several, whose attempts have consecutive numbers. */
    public Forwarded ofSlot(int index) {
        Attempt first = Objects.requireNonNull(attempt);
        return new Forwarded(
                epoch,
                timeoutNanos,
                queueNanos,
                client,
                new Attempt(
                        first.session(),
                        first.number() + index,
                        first.client(),
                        terms[index],
                        0,
                        false),
                confirms);
    }

    public int timeoutMs() {
        return (int) Math.max(1, timeoutNanos / 1_000_000);
    }

    public int queueMs() {
        return (int) Math.max(0, Math.min(queueNanos, Timeout.NANOS_MAX) / 1_000_000);
    }
}
