package io.ringkv.search.aggregate;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.schema.Words;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Reads the words of the steps. Their meaning has to wait, because the parameters and the dialect may follow them. */
public final class StepParser {
    record Reduce(String function, List<byte[]> arguments, String name) {}

    private interface Pending {
        void addTo(PipelineBuilder builder) throws RespException;
    }

    private final List<Pending> steps = new ArrayList<>();

    /** Reads the arguments of an option, given in upper case. Returns false if it is no step. */
    public boolean parse(String option, Words words) throws RespException {
        Pending step = switch (option) {
            case "LOAD" ->
                words.take("*") ? PipelineBuilder::loadAll : load(words.nextList(option));
            case "APPLY" -> apply(words);
            case "FILTER" -> filter(words.next(option));
            case "GROUPBY" -> group(words);
            case "SORTBY" -> sort(words);
            case "LIMIT" -> limit(rows(words, option), rows(words, option));
            default -> null;
        };
        if (step == null) {
            return false;
        }
        if (steps.size() == Pipeline.STEPS_MAX) {
            throw new RespException(
                    "ERR an aggregation may have at most " + Pipeline.STEPS_MAX + " steps");
        }
        steps.add(step);
        return true;
    }

    public void addTo(PipelineBuilder builder) throws RespException {
        for (Pending step : steps) {
            step.addTo(builder);
        }
    }

    private static Pending load(List<byte[]> names) {
        return builder -> builder.load(new Words(names));
    }

    private static Pending apply(Words words) throws RespException {
        byte[] expression = words.next("APPLY");
        String name = words.take("AS") ? words.nextText("AS") : Words.text(expression);
        return builder -> builder.apply(expression, name);
    }

    private static Pending filter(byte[] expression) {
        return builder -> builder.filter(expression);
    }

    private static Pending group(Words words) throws RespException {
        List<byte[]> names = words.nextList("GROUPBY");
        List<Reduce> reductions = new ArrayList<>();
        while (words.take("REDUCE")) {
            String function = words.nextKeyword("REDUCE");
            List<byte[]> arguments = words.nextList("REDUCE");
            reductions.add(new Reduce(
                    function,
                    arguments,
                    words.take("AS") ? words.nextText("AS") : generatedName(function, arguments)));
        }
        return builder -> builder.group(new Words(names), reductions);
    }

    private static String generatedName(String function, List<byte[]> arguments) {
        return arguments.stream()
                .map(argument -> Properties.withoutAtSign(Words.text(argument)))
                .collect(Collectors.joining(",", "__generated_alias" + function, ""))
                .toLowerCase(Locale.ROOT);
    }

    private static Pending sort(Words words) throws RespException {
        List<byte[]> names = words.nextList("SORTBY");
        int rowsMax = words.take("MAX") ? rows(words, "MAX") : 0;
        return builder -> builder.sort(new Words(names), rowsMax);
    }

    private static Pending limit(int offset, int count) {
        return builder -> builder.limit(offset, count);
    }

    /** No step gets more rows than the maximum, so a larger number means the same. Clients send one to get all rows. */
    private static int rows(Words words, String option) throws RespException {
        return (int) Math.min(Pipeline.ROWS_MAX + 1L, words.nextNumber(option, 0, Long.MAX_VALUE));
    }
}
