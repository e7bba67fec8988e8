package io.ringkv.search.schema;

import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;

/**
 * One attribute of a schema.
 *
 * @param number its position in the schema
 * @param name by which queries refer to it
 * @param separator the character between tags; empty if a value is one tag
 * @param vectorOptions null unless the field holds vectors
 */
public record Field(
        int number,
        String name,
        Location location,
        FieldType type,
        Set<FieldFlag> flags,
        double weight,
        String separator,
        @Nullable VectorOptions vectorOptions) {

    public boolean has(FieldFlag flag) {
        return flags.contains(flag);
    }

    public VectorOptions vector() {
        return Objects.requireNonNull(vectorOptions);
    }

    static Field parse(Words words, int number, boolean isJson) throws RespException {
        String identifier = words.nextText("SCHEMA");
        String name = words.take("AS") ? words.nextText("AS") : identifier;
        if (words.take("GEOSHAPE")) {
            throw Words.unsupported("GEOSHAPE fields");
        }
        FieldType type = words.nextOf("the type of field " + Words.quoted(name), FieldType.class);
        VectorOptions vector = type == FieldType.VECTOR ? VectorOptions.parse(words) : null;
        if (vector != null && isJson && (identifier.contains("*") || identifier.contains(".."))) {
            throw Words.unsupported(
                    "several vectors in one field, as in " + Words.quoted(identifier));
        }
        Set<FieldFlag> flags = EnumSet.noneOf(FieldFlag.class);
        double weight = 1;
        String separator = isJson ? "" : ",";
        for (int before = -1; before != words.remaining(); ) {
            before = words.remaining();
            if (type == FieldType.TEXT && words.take("PHONETIC")) {
                throw Words.unsupported("PHONETIC");
            }
            if (type == FieldType.TEXT && words.take("WEIGHT")) {
                weight = parseWeight(words);
            }
            if (type == FieldType.TAG && words.take("SEPARATOR")) {
                separator = parseSeparator(words);
            }
            for (FieldFlag flag : FieldFlag.values()) {
                if (words.take(flag.name())) {
                    flags.add(flag);
                }
            }
        }
        return new Field(
                number,
                name,
                Location.of(identifier, isJson),
                type,
                flags,
                weight,
                separator,
                vector);
    }

    private static double parseWeight(Words words) throws RespException {
        double weight = words.nextDecimal("WEIGHT");
        if (weight < 0 || weight > Float.MAX_VALUE) {
            throw Words.badArguments("WEIGHT", "Value is outside acceptable bounds");
        }
        return weight;
    }

    private static String parseSeparator(Words words) throws RespException {
        String separator = words.nextText("SEPARATOR");
        if (separator.length() != 1) {
            throw new RespException(
                    "Tag separator must be a single character. Got " + Words.quoted(separator));
        }
        return separator;
    }
}
