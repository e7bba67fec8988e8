package io.ringkv.model.index;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * One search index.
 *
 * @param id tells it from earlier indexes of the same name
 * @param revision changes with the schema, and is unique among all indexes
 * @param prefixes those of its keys
 * @param arguments those of {@code FT.CREATE} after the name
 */
public record IndexDefinition(
        String name,
        long id,
        long revision,
        List<String> aliases,
        List<byte[]> prefixes,
        List<byte[]> arguments) {

    private static final int FIELDS = 6;

    IndexDefinition withAliases(List<String> next) {
        return new IndexDefinition(name, id, revision, next, prefixes, arguments);
    }

    /** Returns one line of ASCII. */
    public String encode() {
        return String.join(
                " ",
                encodeNames(List.of(name)),
                Long.toString(id),
                Long.toString(revision),
                encodeNames(aliases),
                encodeWords(prefixes),
                schemaText());
    }

    /** Returns a word that only definitions with the same arguments have. */
    public String schemaText() {
        return encodeWords(arguments);
    }

    /** Throws an IllegalArgumentException if the line is malformed. */
    public static IndexDefinition decode(String line) {
        String[] fields = line.split(" ", -1);
        if (fields.length != FIELDS || decodeNames(fields[0]).size() != 1) {
            throw new IllegalArgumentException("the definition of an index cannot be read");
        }
        return new IndexDefinition(
                decodeNames(fields[0]).get(0),
                Long.parseLong(fields[1]),
                Long.parseLong(fields[2]),
                decodeNames(fields[3]),
                decodeWords(fields[4]),
                decodeWords(fields[5]));
    }

    private static String encodeNames(List<String> names) {
        return encodeWords(names.stream()
                .map(name -> name.getBytes(StandardCharsets.UTF_8))
                .toList());
    }

    private static List<String> decodeNames(String text) {
        return decodeWords(text).stream()
                .map(name -> new String(name, StandardCharsets.UTF_8))
                .toList();
    }

    /** A comma precedes each word, so that an empty word differs from none. */
    private static String encodeWords(List<byte[]> words) {
        StringBuilder text = new StringBuilder();
        words.forEach(word ->
                text.append(',').append(Base64.getEncoder().withoutPadding().encodeToString(word)));
        return text.toString();
    }

    private static List<byte[]> decodeWords(String text) {
        return Stream.of(text.split(",", -1))
                .skip(1)
                .map(Base64.getDecoder()::decode)
                .toList();
    }
}
