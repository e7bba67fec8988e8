package io.ringkv.search.query;

import io.ringkv.redis.wire.Doubles;
import io.ringkv.redis.wire.RespException;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.FieldType;
import io.ringkv.search.schema.Schema;
import io.ringkv.search.schema.VectorOptions;
import io.ringkv.search.schema.Words;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses {@code KNN} and {@code VECTOR_RANGE}. */
final class VectorParser {
    private static final int NEAREST_MAX = 1_000_000;
    private static final int CLAUSES_MAX = 16;

    /** These tell Redis how to search, and do not change what is sought. */
    private static final List<String> HINTS =
            List.of("epsilon", "hybrid_policy", "batch_size", "shard_k_ratio");

    private final QueryText in;
    private final Schema schema;
    private final List<VectorClause> clauses = new ArrayList<>();
    private int ranges;

    VectorParser(QueryText in, Schema schema) {
        this.in = in;
        this.schema = schema;
    }

    /** Returns those whose distances are part of the results. */
    List<VectorClause> clauses() {
        return clauses;
    }

    /** Parses {@code [KNN count @field $vector option value ...]}, and its attributes. */
    ParsedQuery.Nearest nearest() throws RespException {
        in.expect("[");
        in.expect("KNN");
        Words count =
                new Words(List.of(in.resolve(in.argument()).getBytes(StandardCharsets.UTF_8)));
        int start = in.position();
        in.expect("@");
        Field field = schema.field(QueryText.unescape(in.argument()));
        if (field == null || field.type() != FieldType.VECTOR) {
            throw in.error(field == null ? "Unknown field" : "Expected a VECTOR field", start);
        }
        float[] vector = vector(field, in.argument());
        Map<String, String> inline = new LinkedHashMap<>();
        while (!in.take("]")) {
            String name = in.argument();
            inline.put(
                    name.equalsIgnoreCase("AS") ? "yield_distance_as" : name,
                    QueryText.unescape(in.resolve(in.argument())));
        }
        Attributes attributes = Attributes.parseIfNext(in);
        inline.forEach(attributes::put);
        VectorOptions.Graph graph = field.vector().graph();
        int candidates =
                attributes.takeNumber("ef_runtime", graph == null ? 0 : graph.searchCandidates());
        String name = distanceName(attributes);
        clauses.add(
                0,
                new VectorClause(
                        field, vector, name == null ? "__" + field.name() + "_score" : name));
        return new ParsedQuery.Nearest(
                (int) count.nextNumber("KNN", 0, NEAREST_MAX),
                Math.min(candidates, VectorOptions.CANDIDATES_MAX));
    }

    /** @param arguments {@code VECTOR_RANGE}, the radius and the vector */
    Query range(Field field, List<String> arguments) throws RespException {
        if (arguments.size() != 3) {
            throw in.syntaxError();
        }
        if (++ranges > CLAUSES_MAX) {
            throw new RespException(
                    "ERR a query may have at most " + CLAUSES_MAX + " vector ranges");
        }
        double radius =
                Doubles.parse(in.resolve(arguments.get(1)).getBytes(StandardCharsets.UTF_8));
        if (!(radius >= 0)) {
            throw new RespException(
                    "Error parsing vector similarity query: the radius must not be negative");
        }
        float[] vector = vector(field, arguments.get(2));
        String name = distanceName(Attributes.parseIfNext(in));
        VectorClause clause = new VectorClause(field, vector, name == null ? "" : name);
        if (name != null) {
            clauses.add(clause);
        }
        return Filters.within(clause, radius);
    }

    private static @Nullable String distanceName(Attributes attributes) throws RespException {
        String name = attributes.take("yield_distance_as");
        HINTS.forEach(attributes::take);
        attributes.requireNoOthers();
        return name;
    }

    private float[] vector(Field field, String parameter) throws RespException {
        byte[] blob = in.parameter(parameter);
        VectorOptions options = field.vector();
        if (blob.length != options.blobBytes()) {
            throw new RespException(
                    "Error parsing vector similarity query: query vector blob size (" + blob.length
                            + ") does not match index's expected size (" + options.blobBytes()
                            + ").");
        }
        float[] vector = options.type().decode(blob);
        if (!options.metric().prepare(vector)) {
            throw new RespException(
                    "Error parsing vector similarity query: the query vector has no finite length");
        }
        return vector;
    }
}
