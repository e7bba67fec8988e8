package io.ringkv.cli.command.transfer.content;

import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What the reply to {@code FT.INFO} says about the definition of an index. */
final class IndexInfoReply {
    /** The entries of a field in {@code FT.INFO} that are options of a vector, with their names in {@code FT.CREATE}. */
    private static final Map<String, String> VECTOR_OPTIONS = Map.of(
            "data_type",
            "TYPE",
            "dim",
            "DIM",
            "distance_metric",
            "DISTANCE_METRIC",
            "M",
            "M",
            "ef_construction",
            "EF_CONSTRUCTION",
            "ef_runtime",
            "EF_RUNTIME");

    private static final List<String> FIELD_OPTIONS = List.of("WEIGHT", "SEPARATOR", "PHONETIC");

    private final Map<String, RespValue> entries;

    IndexInfoReply(RespValue reply) {
        entries = pairs(reply.elements());
    }

    /** Returns null if the server does not list them, as Redis. */
    @Nullable
    List<RespValue> aliases() {
        return entries.containsKey("aliases") ? listOf(entries, "aliases") : null;
    }

    /** Returns those of {@code FT.CREATE} after the name. They include the options that RingKV lacks, so that it refuses them by name. */
    List<byte[]> arguments() {
        List<Object> words = new ArrayList<>();
        pairs(listOf(entries, "index_definition"))
                .forEach((option, value) -> addOption(option, value, words));
        listOf(entries, "index_options").forEach(option -> words.add(option.bytes()));
        if (entries.containsKey("stopwords_list")) {
            addList("STOPWORDS", listOf(entries, "stopwords_list"), words);
        }
        words.add("SCHEMA");
        listOf(entries, "attributes").forEach(field -> addField(field.elements(), words));
        return KeyCalls.words(words.toArray());
    }

    private static Map<String, RespValue> pairs(List<RespValue> flat) {
        Map<String, RespValue> pairs = new LinkedHashMap<>();
        for (int i = 0; i + 1 < flat.size(); i += 2) {
            pairs.put(flat.get(i).text(), flat.get(i + 1));
        }
        return pairs;
    }

    private static List<RespValue> listOf(Map<String, RespValue> entries, String name) {
        RespValue list = entries.get(name);
        return list == null ? List.of() : list.elements();
    }

    private static void addList(String option, List<RespValue> values, List<Object> words) {
        words.addAll(List.of(option, values.size()));
        values.forEach(value -> words.add(value.bytes()));
    }

    private static void addOption(String option, RespValue value, List<Object> words) {
        switch (option) {
            case "key_type" -> words.addAll(List.of("ON", value.bytes()));
            case "prefixes" -> addList("PREFIX", value.elements(), words);
            case "default_language" -> words.addAll(List.of("LANGUAGE", value.bytes()));
            case "default_score" -> words.addAll(List.of("SCORE", value.bytes()));
            case "filter", "language_field", "score_field", "payload_field" -> {
                // Older versions list the defaults, such as __score.
                if (!value.text().equals("__" + option.replace("_field", ""))) {
                    words.addAll(List.of(option, value.bytes()));
                }
            }
            case "indexes_all" -> {
                if (value.text().equals("true")) {
                    words.addAll(List.of("INDEXALL", "ENABLE"));
                }
            }
            default -> {}
        }
    }

    /** A field has pairs, and then flags. */
    private static void addField(List<RespValue> entries, List<Object> words) {
        List<Object> vectorOptions = new ArrayList<>();
        List<Object> flags = new ArrayList<>();
        for (Iterator<RespValue> next = entries.iterator(); next.hasNext(); ) {
            String entry = next.next().text();
            if (!next.hasNext()
                    || entry.equals(entry.toUpperCase(Locale.ROOT))
                            && !entry.equals("M")
                            && !FIELD_OPTIONS.contains(entry)) {
                flags.add(entry);
                continue;
            }
            RespValue value = next.next();
            if (List.of("identifier", "type", "algorithm").contains(entry)) {
                words.add(value.bytes());
            } else if (entry.equals("attribute")) {
                words.addAll(List.of("AS", value.bytes()));
            } else if (VECTOR_OPTIONS.containsKey(entry)) {
                vectorOptions.addAll(List.of(VECTOR_OPTIONS.get(entry), value.bytes()));
            } else if (FIELD_OPTIONS.contains(entry) && value.bytes().length > 0) {
                words.addAll(List.of(entry, value.bytes()));
            }
        }
        if (!vectorOptions.isEmpty()) {
            words.add(vectorOptions.size());
            words.addAll(vectorOptions);
        }
        words.addAll(flags);
    }
}
