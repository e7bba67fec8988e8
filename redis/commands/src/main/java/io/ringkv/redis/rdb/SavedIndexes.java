package io.ringkv.redis.rdb;

import java.util.List;

/** The constants with which Redis' search module saves the definitions of indexes. */
public final class SavedIndexes {
    public static final String TYPE_NAME = "ft_index0";

    // The flags of an index.
    public static final int OFFSETS = 0x1;
    public static final int FIELD_NUMBERS = 0x2;
    public static final int STOP_WORDS = 0x8;
    public static final int FREQUENCIES = 0x10;
    public static final int HIGHLIGHTING = 0x40;
    public static final int MANY_TEXT_FIELDS = 0x80;
    public static final int SYNONYMS = 0x100;
    public static final int TEMPORARY = 0x200;

    public static final int CASE_SENSITIVE = 0x1;

    // Each list is in the order of the saved numbers or bits.
    public static final List<String> FIELD_TYPES = names("TEXT NUMERIC GEO TAG VECTOR GEOSHAPE");
    public static final List<String> FIELD_FLAGS = names(
            "SORTABLE NOSTEM NOINDEX PHONETIC - UNF WITHSUFFIXTRIE - INDEXEMPTY INDEXMISSING");
    public static final List<String> ALGORITHMS = names("FLAT HNSW TIERED SVS-VAMANA");
    public static final List<String> ELEMENTS =
            names("FLOAT32 FLOAT64 BFLOAT16 FLOAT16 INT8 UINT8");
    public static final List<String> METRICS = names("L2 IP COSINE");
    public static final List<String> LANGUAGES = names("""
            english arabic basque catalan chinese danish dutch finnish french german greek hindi hungarian italian indonesian
            irish lithuanian nepali norwegian portuguese romanian russian spanish swedish tamil turkish armenian serbian yiddish
            tagalog malay""");

    private SavedIndexes() {}

    static List<String> names(String text) {
        return List.of(text.split("\\s", -1));
    }
}
