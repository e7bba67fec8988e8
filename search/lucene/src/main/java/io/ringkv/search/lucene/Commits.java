package io.ringkv.search.lucene;

import io.ringkv.search.index.IndexStore;

import org.apache.lucene.index.IndexWriter;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Decides when to commit and with which checkpoint. Commits run one at a time, on any thread. */
final class Commits {
    /** What a commit says about its documents. */
    record Label(String layout, String definition, long checkpoint) {
        /** Must change whenever the same source would be stored differently. */
        private static final String CURRENT_LAYOUT = "1";

        static Label decode(Map<String, String> data) {
            String checkpoint = data.get("checkpoint");
            return new Label(
                    data.getOrDefault("layout", ""),
                    data.getOrDefault("definition", ""),
                    checkpoint == null ? IndexStore.NO_CHECKPOINT : Long.parseLong(checkpoint));
        }

        Map<String, String> encode() {
            return Map.of(
                    "layout",
                    layout,
                    "definition",
                    definition,
                    "checkpoint",
                    Long.toString(checkpoint));
        }

        boolean isOf(String wanted) {
            return layout.equals(CURRENT_LAYOUT) && definition.equals(wanted);
        }
    }

    private final IndexWriter writer;
    private final String definition;
    private final AtomicLong changes = new AtomicLong();
    private volatile long stored;

    /** Only for the thread of the index. */
    private long lastPrepared;

    // Guarded by this
    private long lastFinished;
    private long beingStored;

    Commits(IndexWriter writer, String definition, long stored) {
        this.writer = writer;
        this.definition = definition;
        this.stored = stored;
    }

    long checkpoint() {
        return stored;
    }

    /** Must precede the change, so that a commit which includes it also sees the new count. */
    void beginChange() {
        changes.incrementAndGet();
    }

    long changes() {
        return changes.get();
    }

    synchronized void commitEmpty() throws IOException {
        commit(IndexStore.NO_CHECKPOINT, changes());
    }

    Runnable prepare(long checkpoint, boolean isLast) {
        long number = ++lastPrepared;
        long changesBefore = changes();
        return () -> runBetweenCommits(() -> {
            // A later action has stored all that this one would, and a newer checkpoint.
            if (number > lastFinished) {
                if (isNeeded(ifUnchanged(checkpoint, changesBefore), isLast)) {
                    commit(checkpoint, changesBefore);
                }
                lastFinished = number;
            }
        });
    }

    synchronized void runBetweenCommits(Io.Action action) {
        Io.run(action);
    }

    private long ifUnchanged(long checkpoint, long changesBefore) {
        return changes() == changesBefore ? checkpoint : IndexStore.NO_CHECKPOINT;
    }

    /** A writer that is closed may have discarded changes, and must get to refuse the commit. */
    private boolean isNeeded(long checkpoint, boolean isLast) {
        return writer.hasUncommittedChanges()
                || !writer.isOpen()
                || checkpoint != stored && (isLast || stored == IndexStore.NO_CHECKPOINT);
    }

    private void commit(long checkpoint, long changesBefore) throws IOException {
        // Lucene asks for the iterator after it has fixed which changes the commit includes.
        writer.setLiveCommitData(() -> {
            beingStored = ifUnchanged(checkpoint, changesBefore);
            return new Label(Label.CURRENT_LAYOUT, definition, beingStored)
                    .encode()
                    .entrySet()
                    .iterator();
        });
        writer.commit();
        stored = beingStored;
    }
}
