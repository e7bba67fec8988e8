package io.ringkv.search.lucene;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.search.document.Stemmers;
import io.ringkv.search.schema.Language;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.function.UnaryOperator;
import java.util.stream.Stream;

class SnowballStemmersTest {
    private final Stemmers stemmers = new SnowballStemmers();

    @Test
    void words_are_reduced_by_the_rules_of_their_language() {
        assertThat(Stream.of("running", "cats", "run").map(stemmers.create(Language.ENGLISH)))
                .containsExactly("run", "cat", "run");
        assertThat(stemmers.create(Language.GERMAN).apply("häuser")).isEqualTo("haus");
        assertThat(stemmers.create(Language.RUSSIAN).apply("книгами")).isEqualTo("книг");
    }

    @ParameterizedTest
    @EnumSource
    void every_language_takes_any_word(Language language) {
        UnaryOperator<String> stemmer = stemmers.create(language);
        assertThat(stemmer.apply("1234")).isEqualTo("1234");
        assertThat(stemmer.apply("😀".repeat(4_000))).startsWith("😀");
    }
}
