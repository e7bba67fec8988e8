package io.ringkv.search.query;

import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.Schema;

import java.util.List;
import java.util.Map;

/**
 * The options of a command that affect the meaning of its query string.
 *
 * @param textFields those in which a word is sought unless the query names others
 * @param isVerbatim whether words match without their other forms
 * @param proximity that of the outermost intersection
 */
public record QueryOptions(
        Schema schema,
        int dialect,
        Map<String, byte[]> parameters,
        List<Field> textFields,
        boolean isVerbatim,
        boolean keepsStopWords,
        Proximity proximity) {}
