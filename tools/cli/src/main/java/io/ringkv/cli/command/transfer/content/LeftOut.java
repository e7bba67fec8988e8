package io.ringkv.cli.command.transfer.content;

import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Names and counts everything that a load, an export or a restore does not carry. Thread-safe. */
public final class LeftOut {
    private final Consumer<String> messages;
    private final boolean isTolerated;
    private final boolean isListed;
    private final AtomicLong keys = new AtomicLong();
    private final AtomicLong others = new AtomicLong();
    private volatile boolean hasFilter;

    /** @param isTolerated whether the user has accepted omissions */
    public LeftOut(Consumer<String> messages, boolean isTolerated) {
        this(messages, isTolerated, false);
    }

    /** @param isListed whether a check of the same source has named what can be known without writing */
    public LeftOut(Consumer<String> messages, boolean isTolerated, boolean isListed) {
        this.isListed = isListed;
        this.messages = messages;
        this.isTolerated = isTolerated;
    }

    /** Takes a key that RingKV could never store. Unless that is tolerated, it ends the command. */
    public void addKey(String name, String reason) {
        add(keys, name, reason);
    }

    /** Like {@link #addKey}, for anything but a whole key. */
    public void add(String name, String reason) {
        add(others, name, reason);
    }

    private void add(AtomicLong counter, String name, String reason) {
        if (!isTolerated) {
            throw new CommandException(
                    ExitCode.REJECTED, message(name, reason) + "; add --partial to copy the rest");
        }
        counter.incrementAndGet();
        if (!isListed) {
            messages.accept(message(name, reason));
        }
    }

    /** Takes a key whose write has failed. The command goes on, and fails in {@link #finish}. */
    public void refusedKey(String name, String reason) {
        keys.incrementAndGet();
        messages.accept(message(name, reason));
    }

    /** Like {@link #refusedKey}, for anything but a whole key. */
    public void refused(String name, String reason) {
        others.incrementAndGet();
        messages.accept(message(name, reason));
    }

    private static String message(String name, String reason) {
        return "cannot take " + name + ": " + reason;
    }

    /** @param rounding empty if no number in the JSON document loses digits */
    public void addRounding(String key, String rounding) {
        if (!rounding.isEmpty()) {
            add("all digits of a number in " + key, rounding);
        }
    }

    /** Reports something that is no omission. */
    public void warn(String message) {
        messages.accept(message);
    }

    /** Records that a Bloom filter is among the keys that are left out. */
    public void noteFilter() {
        hasFilter = true;
    }

    public boolean hasFilter() {
        return hasFilter;
    }

    public long count() {
        return keys.get() + others.get();
    }

    public long countWithoutKeys() {
        return others.get();
    }

    /** Throws if anything is left out, unless that is tolerated. The outcome ends the message. */
    public void requireTolerated(String outcome) {
        if (count() > 0 && !isTolerated) {
            throw new CommandException(ExitCode.REJECTED, summary() + "; " + outcome);
        }
    }

    /** Like {@link #requireTolerated}, at the end of a command. */
    public void finish(String outcome) {
        requireTolerated(outcome);
        if (count() > 0) {
            messages.accept(summary());
        }
    }

    private String summary() {
        return count() + " are left out, as listed above";
    }
}
