package io.ringkv.redis.json;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

/** The operator {@code =~}. RE2 takes linear time, so its cost is known before it runs. */
final class RegexFilter implements Filter {
    /** The limit for a pattern's length with all repetitions written out. RE2/J would allocate and recurse without one. */
    static final int SIZE_MAX = 2_000;

    private static final int COMPARISONS_PER_STEP = 4;
    private static final int COMPILE_STEPS_PER_CHARACTER = 10;
    private static final int GROUPS_MAX = 100;

    /** Finds a counted repetition, and whether it repeats more than one character. */
    private static final Pattern REPETITION =
            Pattern.compile("([)}*+?]?)\\{(?:[0-9]+,)?([0-9]+),?\\}");

    private final Filter.Operand text;
    private final Filter.Operand pattern;
    private @Nullable Pattern compiled;

    RegexFilter(Filter.Operand text, Filter.Operand pattern) {
        this.text = text;
        this.pattern = pattern;
    }

    @Override
    public boolean accepts(JsonNode current, JsonPath.Context context) throws RespException {
        JsonNode subject = text.single(current, context);
        JsonNode source = pattern.single(current, context);
        if (subject == null
                || source == null
                || subject.kind() != JsonNode.Kind.STRING
                || source.kind() != JsonNode.Kind.STRING) {
            return false;
        }
        if (compiled == null || !compiled.pattern().equals(source.string())) {
            compiled = compile(source.string(), context.cost());
        }
        context.cost()
                .addSteps((1L + subject.string().length())
                        * compiled.programSize()
                        / COMPARISONS_PER_STEP);
        return compiled.matcher(subject.string()).find();
    }

    private static Pattern compile(String source, Cost cost) throws RespException {
        double size = source.length() > SIZE_MAX ? source.length() : expandedSize(source);
        if (size > SIZE_MAX
                || source.chars().filter(character -> character == '(').count() > GROUPS_MAX) {
            throw new RespException("ERR a regular expression may have at most " + GROUPS_MAX
                    + " groups and " + SIZE_MAX + " characters, with its repetitions written out");
        }
        cost.addSteps(Math.round(size * COMPILE_STEPS_PER_CHARACTER));
        try {
            return Pattern.compile(source);
        } catch (PatternSyntaxException e) {
            throw new RespException("ERR invalid regular expression: " + e.getDescription());
        }
    }

    /** Returns an upper bound. */
    private static double expandedSize(String source) {
        double size = source.length();
        double factor = 1;
        Matcher repetition = REPETITION.matcher(source);
        for (int from = 0; repetition.find(from); from = repetition.end() - 1) {
            double count = Math.max(1, Double.parseDouble(repetition.group(2)));
            if (repetition.group(1).isEmpty()) {
                size += count;
            } else {
                factor *= count;
            }
        }
        return size * factor;
    }
}
