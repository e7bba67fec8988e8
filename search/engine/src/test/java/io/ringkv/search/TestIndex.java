package io.ringkv.search;

import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredValue;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.redis.collection.HashValue;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.PageBuffer;
import io.ringkv.redis.tree.PageReader;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;
import io.ringkv.search.command.AggregateCommand;
import io.ringkv.search.command.AggregateRows;
import io.ringkv.search.command.Plan;
import io.ringkv.search.command.SearchCommand;
import io.ringkv.search.document.Analyzer;
import io.ringkv.search.document.Budget;
import io.ringkv.search.document.Document;
import io.ringkv.search.document.Stemmers;
import io.ringkv.search.document.StoredDocument;
import io.ringkv.search.index.ScanIndex;
import io.ringkv.search.query.Statistics;
import io.ringkv.search.ranking.Hit;
import io.ringkv.search.ranking.Scope;
import io.ringkv.search.ranking.Searcher;
import io.ringkv.search.ranking.TopHits;
import io.ringkv.search.schema.Schema;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keys and an index over them, which executes commands as a cluster does: each part on its own, then merged. */
public final class TestIndex {
    private static final long SELECTED_BYTES_MAX = 16 << 20;

    private static final Pattern WORD = Pattern.compile("`([^`]*)`|\\S+");
    private static final PageReader NO_PAGES = id -> null;
    private static final Scope SCOPE = new Scope(SlotSet.ALL, 1_000);

    private final Schema schema;
    private final Stemmers stemmers;
    private final List<ScanIndex> parts = new ArrayList<>();
    private final Map<byte[], Row> rows = new TreeMap<>(Arrays::compareUnsigned);

    /** Its stemmer only removes the endings "ing" and "s". */
    public TestIndex(String definition, int partCount) {
        this(schema(definition), language -> word -> word.replaceFirst("(ing|s)$", ""), partCount);
    }

    public TestIndex(Schema schema, Stemmers stemmers, int partCount) {
        this.schema = schema;
        this.stemmers = stemmers;
        for (int i = 0; i < partCount; i++) {
            parts.add(new ScanIndex(ScanIndex.Commit.EMPTY, commit -> {}));
        }
    }

    public static Schema schema(String definition) {
        try {
            return Schema.parse(words(definition));
        } catch (RespException e) {
            throw new AssertionError(e);
        }
    }

    /** Splits at white space outside of backticks. A word such as {@code <1,2>} is a vector. */
    public static List<byte[]> words(String line) {
        return WORD.matcher(line)
                .results()
                .map(word ->
                        word.group(1) == null ? bytesOrVector(word.group()) : bytes(word.group(1)))
                .toList();
    }

    private static byte[] bytesOrVector(String word) {
        if (!word.startsWith("<") || !word.endsWith(">")) {
            return bytes(word);
        }
        String[] elements = word.substring(1, word.length() - 1).split(",");
        ByteBuffer blob =
                ByteBuffer.allocate(elements.length * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        Stream.of(elements).forEach(element -> blob.putFloat(Float.parseFloat(element)));
        return blob.array();
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public Schema schema() {
        return schema;
    }

    /** Adds a key for each line, which has its name, and then its fields or its JSON text. */
    public TestIndex with(String lines) {
        lines.lines().forEach(this::put);
        return this;
    }

    public Document put(String line) {
        String[] keyAndRest = line.split(" +", 2);
        return put(
                bytes(keyAndRest[0]),
                schema.isJson() ? List.of(bytes(keyAndRest[1])) : words(keyAndRest[1]));
    }

    public Document put(byte[] key, List<byte[]> content) {
        StoredValue value = schema.isJson()
                ? new StoredValue(ValueType.JSON, content.get(0), false)
                : hash(content);
        rows.put(key, Row.withValue(0, key, new Version(1, 1), null, Row.NEVER, value));
        Document document =
                new Analyzer(schema, stemmers, 1 << 20).analyze(open(key).toSource(key, 0));
        parts.get(Math.floorMod(Arrays.hashCode(key), parts.size())).put(document);
        return document;
    }

    private static StoredValue hash(List<byte[]> pairs) {
        Head head = new Head(new PageBuffer(new NoPages()), null);
        HashValue hash = new HashValue(head);
        for (int i = 0; i < pairs.size(); i += 2) {
            hash.put(pairs.get(i), pairs.get(i + 1));
        }
        return new StoredValue(ValueType.HASH, head.encode(), false);
    }

    private StoredDocument open(byte[] key) {
        return new StoredDocument(
                schema,
                Objects.requireNonNull(rows.get(key)),
                NO_PAGES,
                SCOPE.nowMs(),
                Budget.UNLIMITED,
                SELECTED_BYTES_MAX);
    }

    public TopHits execute(Plan plan, @Nullable Hit after) throws RespException {
        List<Searcher> searchers = parts.stream()
                .map(part -> new Searcher(
                        part.snapshot(), plan.ranking(), SCOPE, stemmers, Budget.UNLIMITED))
                .toList();
        Statistics statistics = plan.ranking().needsStatistics()
                ? searchers.stream()
                        .map(Searcher::statistics)
                        .reduce(Statistics::plus)
                        .orElseThrow()
                : null;
        List<TopHits> found = searchers.stream()
                .map(searcher ->
                        searcher.search(plan.ranking().depth(plan.limit()), statistics, after))
                .toList();
        List<Hit> hits = new ArrayList<>();
        for (Hit hit : found.stream()
                .flatMap(top -> top.hits().stream())
                .sorted(plan.ranking().order())
                .limit(plan.limit())
                .toList()) {
            hits.add(hit.with(plan.projection().read(open(hit.id().key()), Budget.UNLIMITED)));
        }
        long total = found.stream().mapToLong(TopHits::total).sum();
        if (plan.ranking().query().nearest() != null) {
            total = Math.min(total, plan.ranking().depth(plan.limit()));
        }
        return new TopHits(total, hits, found.stream().allMatch(TopHits::isComplete));
    }

    public Consumer<RespWriter> search(List<byte[]> arguments) throws RespException {
        SearchCommand command = new SearchCommand(schema, arguments);
        TopHits top = execute(command.plan(), null);
        return out -> command.write(top.total(), top.hits(), 0, out);
    }

    public String search(String arguments) throws RespException {
        return Replies.text(false, search(words(arguments)));
    }

    /** Returns the keys of a search in their order, separated by spaces. */
    public String keys(String arguments) throws RespException {
        return search(arguments + " NOCONTENT").replaceAll("^\\[\\d+ ?|]$", "");
    }

    public AggregateRows aggregate(List<byte[]> arguments, Budget budget) throws RespException {
        AggregateCommand command = new AggregateCommand(schema, arguments);
        TopHits top = execute(command.plan(), null);
        return command.run(top.total(), top.hits().iterator(), budget);
    }

    public String aggregate(String arguments) throws RespException {
        AggregateRows result = aggregate(words(arguments), Budget.UNLIMITED);
        return Replies.text(false, out -> result.writeNext(result.size(), out));
    }
}
