package io.ringkv.cli.command.transfer.redis.copy;

import io.ringkv.cli.command.invocation.TransferProgress;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.cli.command.transfer.redis.source.Entry;
import io.ringkv.cli.command.transfer.redis.source.KeySource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Reads keys of Redis once, and writes those that differ in RingKV. */
public final class CopyPass {

    private final Target target;
    private final KeyCopier copier;
    private final CopiedKeys copied;
    private final TransferProgress progress;
    private final BiConsumer<byte[], String> leftOut;

    private final List<Difference> differences = new ArrayList<>();
    private final Map<String, Long> writtenByDifference = new TreeMap<>();
    private long keys;
    private long skipped;
    private long written;

    /** @param leftOut gets each key that RingKV cannot store, with the reason */
    public CopyPass(
            Target target,
            KeyCopier copier,
            CopiedKeys copied,
            TransferProgress progress,
            BiConsumer<byte[], String> leftOut) {

        this.target = target;
        this.copier = copier;
        this.copied = copied;
        this.progress = progress;
        this.leftOut = leftOut;
    }

    public long keys() {
        return keys;
    }

    public long written() {
        return written;
    }

    public long skipped() {
        return skipped;
    }

    /** Returns the first differences that were found. */
    List<Difference> differences() {
        return differences;
    }

    /** Returns how many keys were written, and why. */
    public String summary() {
        return "wrote " + written + " keys"
                + (written == 0
                        ? ""
                        : writtenByDifference.entrySet().stream()
                                .map(result -> result.getKey() + ": " + result.getValue())
                                .collect(Collectors.joining(", ", " that differed (", ")")));
    }

    boolean onlyTimesToLiveDiffered() {
        return writtenByDifference.keySet().equals(Set.of(Entry.TIME_TO_LIVE));
    }

    public void run(KeySource source) {
        // The first pass into an empty cluster has nothing to compare.
        KeyCopier.Mode mode = target.isEmpty() ? KeyCopier.Mode.WRITE : KeyCopier.Mode.REPAIR;
        if (mode == KeyCopier.Mode.WRITE) {
            copied.clear();
        }
        Window<CopyResult> window = new Window<>(this::onResult);
        try {
            source.forEachPage(page -> copier.copy(page, mode, window));
        } finally {
            // Await the writes already sent, so that they are recorded in the list of copied keys.
            window.finish();
        }
    }

    private void onResult(CopyResult result) {
        if (result.isLeftOut()) {
            skipped++;
            progress.clearLine();
            leftOut.accept(result.key(), result.difference());
            return;
        }
        keys++;
        if (!result.version().isNone()) {
            written++;
            writtenByDifference.merge(result.difference(), 1L, Long::sum);
            copied.add(result.key(), result.version());
            Difference.add(differences, result.key(), result.difference());
        }
        progress.show(keys);
    }
}
