package io.ringkv.search.command;

import io.ringkv.redis.geo.Position;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;
import io.ringkv.search.aggregate.NumberText;
import io.ringkv.search.document.NamedValue;
import io.ringkv.search.document.NumberColumn;
import io.ringkv.search.document.Projection;
import io.ringkv.search.query.Filters;
import io.ringkv.search.query.ParsedQuery;
import io.ringkv.search.query.Query;
import io.ringkv.search.query.QueryParser;
import io.ringkv.search.query.VectorClause;
import io.ringkv.search.ranking.Hit;
import io.ringkv.search.ranking.Order;
import io.ringkv.search.ranking.Ranking;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.FieldFlag;
import io.ringkv.search.schema.FieldType;
import io.ringkv.search.schema.Schema;
import io.ringkv.search.schema.Words;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One {@code FT.SEARCH}: its options, and its reply. */
public final class SearchCommand {
    private static final int DEFAULT_COUNT = 10;

    private final Schema schema;
    private final SharedOptions shared;
    private final List<Query> conditions = new ArrayList<>(0);
    private final Plan plan;

    /** The names in the reply, each with what it stands for; null for all fields. */
    private @Nullable Map<String, String> returned;

    private @Nullable String sortedBy;
    private boolean isDescending;
    private Order order = Order.BY_SCORE;
    private int offset;
    private int count = DEFAULT_COUNT;
    private boolean hasContent = true;
    private boolean hasScores;
    private boolean hasSortKeys;

    /** @param arguments the query and the options */
    public SearchCommand(Schema schema, List<byte[]> arguments) throws RespException {
        this.schema = schema;
        this.shared = new SharedOptions(schema);
        Words words = new Words(arguments);
        byte[] query = words.next("FT.SEARCH");
        while (words.hasNext()) {
            parse(words.nextKeyword("FT.SEARCH"), words);
        }
        this.plan = plan(shared.query(query).and(conditions));
    }

    private void parse(String option, Words words) throws RespException {
        switch (option) {
            case "NOCONTENT" -> hasContent = false;
            case "WITHSCORES" -> hasScores = true;
            case "WITHSORTKEYS" -> hasSortKeys = true;
            case "RETURN" -> parseReturned(new Words(words.nextList(option)));
            case "LIMIT" -> parseLimit(words);
            case "INKEYS" -> addCondition(Filters.keys(words.nextList(option)));
            case "FILTER" ->
                addCondition(Filters.range(
                        field(words, option, FieldType.NUMERIC),
                        bound(words, true),
                        bound(words, false)));
            case "GEOFILTER" ->
                addCondition(Filters.near(
                        field(words, option, FieldType.GEO),
                        new Position(words.nextDecimal(option), words.nextDecimal(option)),
                        words.nextDecimal(option),
                        words.nextText(option)));
            case "SORTBY" -> {
                sortedBy = words.nextText(option);
                isDescending = !words.take("ASC") && words.take("DESC");
            }
            default -> shared.parse(option, words);
        }
    }

    private void addCondition(Query condition) throws RespException {
        if (conditions.size() == QueryParser.CLAUSES_MAX) {
            throw QueryParser.tooManyClauses();
        }
        conditions.add(condition);
    }

    private void parseReturned(Words names) throws RespException {
        if (names.remaining() > Projection.ITEMS_MAX) {
            throw Words.badArguments("RETURN", "At most " + Projection.ITEMS_MAX + " words");
        }
        Map<String, String> sources = new LinkedHashMap<>();
        while (names.hasNext()) {
            String source = names.nextText("RETURN");
            sources.putIfAbsent(names.take("AS") ? names.nextText("RETURN") : source, source);
        }
        hasContent &= !sources.isEmpty();
        returned = sources;
    }

    private void parseLimit(Words words) throws RespException {
        long first = words.nextNumber("LIMIT", 0, Long.MAX_VALUE);
        long wanted = words.nextNumber("LIMIT", 0, Long.MAX_VALUE);
        if (first > Plan.HITS_MAX || wanted > Plan.HITS_MAX) {
            throw new RespException((first > Plan.HITS_MAX ? "OFFSET" : "LIMIT")
                    + " exceeds maximum of " + Plan.HITS_MAX);
        }
        offset = (int) first;
        count = (int) wanted;
    }

    private Field field(Words words, String option, FieldType type) throws RespException {
        String name = words.nextText(option);
        Field field = schema.field(name);
        if (field == null || field.type() != type || field.has(FieldFlag.NOINDEX)) {
            throw Words.badArguments(
                    option, Words.quoted(name) + " is not an indexed " + type + " field");
        }
        return field;
    }

    private static double bound(Words words, boolean isLower) throws RespException {
        String text = words.nextText("FILTER");
        return Filters.bound(
                text.substring(text.startsWith("(") ? 1 : 0), text.startsWith("("), isLower);
    }

    private Plan plan(ParsedQuery query) throws RespException {
        ParsedQuery.Nearest nearest = query.nearest();
        Field sortField = null;
        if (sortedBy != null) {
            String name = sortedBy.substring(sortedBy.startsWith("@") ? 1 : 0);
            int distance = query.distanceNamed(name);
            sortField = distance < 0 ? schema.field(name) : null;
            if (distance < 0 && sortField == null) {
                throw new RespException(
                        "Property " + Words.quoted(name) + " not loaded nor in schema");
            }
            order = new Order(
                    distance < 0 ? Order.Kind.FIELD : Order.Kind.DISTANCE, distance, isDescending);
        } else if (nearest != null) {
            order = Order.NEAREST_FIRST;
        }
        boolean needsScores = count > 0
                && !query.texts().isEmpty()
                && (hasScores || order.equals(Order.BY_SCORE));
        if (needsScores || hasScores) {
            shared.requireKnownScorer();
        }
        int limit = count == 0 ? 0 : offset + count;
        if (nearest != null) {
            // In another order, any neighbor can be on the page.
            limit = order.equals(Order.NEAREST_FIRST)
                    ? Math.min(limit, nearest.count())
                    : nearest.count();
        }
        return new Plan(
                new Ranking(
                        schema,
                        query,
                        shared.language(),
                        nearest == null ? order : Order.NEAREST_FIRST,
                        sortField,
                        needsScores),
                projection(query, sortField),
                limit,
                shared.timeoutNanos());
    }

    private Projection projection(ParsedQuery query, @Nullable Field sortField)
            throws RespException {
        boolean readsValues = hasContent && count > 0;
        Map<String, String> sources = returned == null ? new LinkedHashMap<>() : returned;
        if (returned == null && sortField != null) {
            sources.put(sortField.name(), sortField.name());
        }
        List<Projection.Item> items = new ArrayList<>();
        for (Map.Entry<String, String> each : sources.entrySet()) {
            Projection.Item item = readsValues && query.distanceNamed(each.getValue()) < 0
                    ? Projection.item(schema, each.getValue(), each.getKey())
                    : null;
            if (item != null) {
                items.add(item);
            }
        }
        return new Projection(
                schema, items, readsValues && returned == null, shared.returnsArrays());
    }

    public Plan plan() {
        return plan;
    }

    /** Returns the number of hits before the page. */
    public int offset() {
        return offset;
    }

    public int count() {
        return count;
    }

    /**
     * Writes the reply.
     *
     * @param hits in the order of the ranking
     * @param skipped how many of the hits before the page are not among them
     */
    public void write(long total, List<Hit> hits, int skipped, RespWriter out) {
        List<Hit> page = hits.stream()
                .sorted(order)
                .skip(offset - (long) skipped)
                .limit(count)
                .toList();
        if (!out.isResp3()) {
            out.array(1
                    + page.size()
                            * (1L
                                    + (hasScores ? 1 : 0)
                                    + (hasSortKeys ? 1 : 0)
                                    + (hasContent ? 1 : 0)));
            out.integer(total);
            page.forEach(hit -> writeHit(hit, out));
            return;
        }
        Results.write(total, page, out, hit -> {
            out.map(2L + (hasScores ? 1 : 0) + (hasSortKeys ? 1 : 0) + (hasContent ? 1 : 0));
            writeHit(hit, out);
            Results.writeNoValues(out);
        });
    }

    private void writeHit(Hit hit, RespWriter out) {
        label("id", out);
        out.bulk(hit.id().key());
        if (hasScores) {
            label("score", out);
            out.decimal(hit.score());
        }
        if (hasSortKeys) {
            label("sortkey", out);
            out.bulkOrNil(sortKey(hit));
        }
        if (hasContent) {
            label("extra_attributes", out);
            List<NamedValue> values = withDistances(hit);
            out.map(values.size());
            for (NamedValue value : values) {
                out.bulk(value.nameBytes());
                out.bulk(value.text());
            }
        }
    }

    private static void label(String name, RespWriter out) {
        if (out.isResp3()) {
            out.simple(name);
        }
    }

    private byte @Nullable [] sortKey(Hit hit) {
        Field field = plan.ranking().sortField();
        byte[] column = hit.sortKey();
        if (sortedBy != null && field == null) {
            return ascii("#" + NumberText.of(hit.distances()[order.distance()]));
        }
        if (field == null || column == null) {
            return null;
        }
        return field.type() == FieldType.NUMERIC && column.length > 0
                ? ascii("#" + NumberText.of(NumberColumn.get(ByteBuffer.wrap(column), 0)))
                : ByteBuffer.allocate(1 + column.length)
                        .put((byte) '$')
                        .put(column)
                        .array();
    }

    private List<NamedValue> withDistances(Hit hit) {
        List<VectorClause> clauses = plan.ranking().query().vectors();
        if (clauses.isEmpty()) {
            return hit.values();
        }
        Map<String, NamedValue> values = new LinkedHashMap<>();
        for (int i = 0; i < clauses.size(); i++) {
            String source = clauses.get(i).distanceName();
            if (Float.isNaN(hit.distances()[i])) {
                continue;
            }
            byte[] text = ascii(NumberText.of(hit.distances()[i]));
            (returned == null ? Collections.singletonMap(source, source) : returned)
                    .forEach((name, each) -> {
                        if (each.equals(source)) {
                            values.put(name, new NamedValue(name, text, true));
                        }
                    });
        }
        hit.values().forEach(value -> values.putIfAbsent(value.name(), value));
        return List.copyOf(values.values());
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
