package io.ringkv.node.port;

import io.ringkv.model.index.IndexDefinition;
import io.ringkv.search.document.Stemmers;
import io.ringkv.search.index.IndexStore;
import io.ringkv.search.schema.Schema;

import org.jspecify.annotations.Nullable;

import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The threads and the files of a shard's search indexes. Work runs outside the event loop, and may use only its own data. A
 * node without an index calls none of these methods.
 */
public interface SearchPort {
    /** Runs its tasks one at a time, in order. */
    @FunctionalInterface
    interface Lane {
        /** @param task returns its rest, which runs beside the later tasks; null if it has none */
        void submit(Supplier<@Nullable Runnable> task);
    }

    /** Only for work. */
    Stemmers stemmers();

    /** Only for work. Throws an unchecked exception if the files are damaged. */
    IndexStore openStore(IndexDefinition definition, Schema schema);

    /** Only for work. */
    void deleteStore(IndexDefinition definition);

    Lane newLane();

    /** Runs work beside all other work. */
    void run(Runnable work);

    /** Only for work. Runs a part of it on the current thread, while no other such part runs in this process. */
    void runAlone(Runnable part);

    /** Lets work pass its result to the core. The action gets the current time, and is dropped if the loop has stopped. */
    void runOnLoop(LongConsumer action);
}
