package io.ringkv.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.query.SearchException;
import io.ringkv.search.schema.Words;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.ThrowingConsumer;

import java.util.stream.Stream;

/** Tests from the lines of a table. An arrow separates the columns, since queries use all other punctuation. */
public final class Table {
    private Table() {}

    @FunctionalInterface
    public interface Action {
        String apply(String input) throws RespException;
    }

    /** Each line has an input, an arrow and the result. */
    public static Stream<DynamicTest> results(Action action, String lines) {
        return rows(lines, row -> assertThat(action.apply(row[0])).as(row[0]).isEqualTo(row[1]));
    }

    /** Each line has an input, an arrow and a part of the error. */
    public static Stream<DynamicTest> errors(Action action, String lines) {
        return rows(lines, row -> assertThat(errorOf(action, row[0])).as(row[0]).contains(row[1]));
    }

    /** Returns the error for the client; fails if there is none. */
    public static String errorOf(Action action, String input) {
        String result;
        try {
            result = action.apply(input);
        } catch (RespException e) {
            return e.error();
        } catch (SearchException e) {
            return e.error();
        }
        throw new AssertionError(Words.quoted(input) + " gave " + Words.quoted(result));
    }

    private static Stream<DynamicTest> rows(String lines, ThrowingConsumer<String[]> check) {
        return lines.lines()
                .map(line ->
                        DynamicTest.dynamicTest(line, () -> check.accept(line.split(" +-> *", 2))));
    }
}
