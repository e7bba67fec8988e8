package io.ringkv.redis.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;

class InlineCommandTest {
    private static List<String> words(String line) throws RespProtocolException {
        return InlineCommand.words(line.getBytes(StandardCharsets.ISO_8859_1)).stream()
                .map(word -> new String(word, StandardCharsets.ISO_8859_1))
                .toList();
    }

    @Test
    void spacesSeparateWords() throws RespProtocolException {
        assertThat(words("  SET \t key  value ")).containsExactly("SET", "key", "value");
        assertThat(words(" \t ")).isEmpty();
        assertThat(words("")).isEmpty();
    }

    @Test
    void doubleQuotesHoldAnyByte() throws RespProtocolException {
        assertThat(words("echo \"two words\" \"\"")).containsExactly("echo", "two words", "");
        assertThat(words("\"\\x41\\xfF\\n\\r\\t\\a\\b\\q\\\"\\\\\""))
                .containsExactly("A\u00ff\n\r\t\u0007\bq\"\\");
        assertThat(words("\"\\xzz\\x4\"")).containsExactly("xzzx4");
    }

    @Test
    void singleQuotesSupportOnlyTheEscapedQuote() throws RespProtocolException {
        assertThat(words("'a\\'b' 'a\\nb' 'say \"x\"'"))
                .containsExactly("a'b", "a\\nb", "say \"x\"");
    }

    @Test
    void aQuoteMayBeginInsideAWord() throws RespProtocolException {
        assertThat(words("a\"b c\" d'e'")).containsExactly("ab c", "de");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"\"a", "'a", "\"a\"b", "'a'b", "\"a\"\"b\"", "a\"b\"c", "\"a\\\"", "\""})
    void aQuoteEndsBeforeASpaceOrTheEnd(String line) {
        assertThatThrownBy(() -> words(line))
                .isInstanceOf(RespProtocolException.class)
                .hasMessage("unbalanced quotes in request");
    }
}
