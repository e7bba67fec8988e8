package io.ringkv.search.lucene;

import static org.awaitility.Awaitility.await;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.redis.wire.RespException;
import io.ringkv.search.command.Plan;
import io.ringkv.search.command.SearchCommand;
import io.ringkv.search.document.Analyzer;
import io.ringkv.search.document.Budget;
import io.ringkv.search.document.Document;
import io.ringkv.search.document.KeyVersion;
import io.ringkv.search.document.Source;
import io.ringkv.search.document.Stemmers;
import io.ringkv.search.index.IndexStore;
import io.ringkv.search.index.Snapshot;
import io.ringkv.search.ranking.Scope;
import io.ringkv.search.ranking.Searcher;
import io.ringkv.search.schema.Schema;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** A schema, and the documents and queries that tests make for it. */
final class Fixture {
    static final long HEAP_BYTES = 64 << 20;
    static final Scope EVERYTHING = new Scope(SlotSet.ALL, 1);
    static final Stemmers STEMMERS = new SnowballStemmers();

    final Schema schema;
    final Semaphore graphTurn = new Semaphore(1, true);
    volatile LongSupplier spareDiskBytes = () -> Long.MAX_VALUE;
    private final String definition;
    private final Analyzer analyzer;
    private long sequence;

    /** @param definition the arguments of {@code FT.CREATE} after the name */
    Fixture(String definition) {
        this.definition = definition;
        try {
            this.schema = Schema.parse(words(definition));
        } catch (RespException e) {
            throw new IllegalArgumentException(definition, e);
        }
        this.analyzer = new Analyzer(schema, STEMMERS, HEAP_BYTES);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    static List<byte[]> words(String text) {
        return Stream.of(text.split(" "))
                .filter(word -> !word.isEmpty())
                .map(Fixture::bytes)
                .toList();
    }

    static byte[] blob(float[] vector) {
        ByteBuffer blob =
                ByteBuffer.allocate(vector.length * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        blob.asFloatBuffer().put(vector);
        return blob.array();
    }

    LuceneIndex open(Path directory) {
        return open(directory, HEAP_BYTES);
    }

    LuceneIndex open(Path directory, long heapBytes) {
        return LuceneIndex.open(
                directory,
                schema,
                definition,
                new HeapShares(heapBytes, graphTurn),
                () -> spareDiskBytes.getAsLong());
    }

    Document analyze(Source source) {
        return analyzer.analyze(source);
    }

    /** Returns a hash with a value for each field. */
    Document hash(String key, byte[]... values) {
        KeyVersion id = new KeyVersion(bytes(key), 0, new Version(1, ++sequence));
        return analyze(new Source(
                id, Row.NEVER, Row.NEVER, Stream.of(values).map(List::of).toList(), null));
    }

    /** @param vector the parameter {@code $v} */
    Plan plan(String query, String options, float... vector) {
        List<byte[]> arguments = new ArrayList<>(List.of(bytes(query)));
        arguments.addAll(words(options + " DIALECT 2 PARAMS 2 v"));
        arguments.add(blob(vector));
        try {
            return new SearchCommand(schema, arguments).plan();
        } catch (RespException e) {
            throw new IllegalArgumentException(query + " " + options, e);
        }
    }

    static Searcher searcher(Snapshot snapshot, Plan plan, Scope scope) {
        return new Searcher(snapshot, plan.ranking(), scope, STEMMERS, Budget.UNLIMITED);
    }

    static List<String> search(IndexStore index, Plan plan) {
        try (Snapshot snapshot = index.snapshot()) {
            return searcher(snapshot, plan, EVERYTHING)
                    .search(plan.ranking().depth(plan.limit()), null, null)
                    .hits()
                    .stream()
                    .map(hit -> text(hit.id().key()))
                    .toList();
        }
    }

    static List<String> keys(Snapshot snapshot) {
        List<String> keys = new ArrayList<>();
        snapshot.forEachKey(new byte[0], id -> keys.add(text(id.key())));
        return keys;
    }

    static List<String> keys(IndexStore index) {
        try (Snapshot snapshot = index.snapshot()) {
            return keys(snapshot);
        }
    }

    static void commit(IndexStore index, long checkpoint) {
        index.prepareCommit(checkpoint, false).run();
    }

    static void awaitMerges(LuceneIndex index) {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofMinutes(5))
                .until(() -> !index.isMerging());
    }
}
