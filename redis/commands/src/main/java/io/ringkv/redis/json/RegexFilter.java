package io.ringkv.redis.json;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

/** The operator {@code =~}. RE2 takes linear time, so its cost is known before it runs. */
final class RegexFilter implements Filter.OnPairs {
    private static final int COMPARISONS_PER_STEP = 4;

    private final Filter.Operand text;
    private final Filter.Operand pattern;
    private @Nullable Pattern compiled;

    RegexFilter(Filter.Operand text, Filter.Operand pattern) {
        this.text = text;
        this.pattern = pattern;
    }

    @Override
    public Filter.Operand left() {
        return text;
    }

    @Override
    public Filter.Operand right() {
        return pattern;
    }

    @Override
    public boolean holds(JsonNode subject, JsonNode source, Cost cost) throws RespException {
        if (subject.kind() != JsonNode.Kind.STRING || source.kind() != JsonNode.Kind.STRING) {
            return false;
        }
        if (compiled == null || !compiled.pattern().equals(source.string())) {
            compiled = compile(source.string(), cost);
        }
        cost.addSteps(
                (1L + subject.string().length()) * compiled.programSize() / COMPARISONS_PER_STEP);
        return compiled.matcher(subject.string()).find();
    }

    private static Pattern compile(String source, Cost cost) throws RespException {
        cost.addSteps(RegexCheck.steps(source));
        try {
            return Pattern.compile(source);
        } catch (PatternSyntaxException e) {
            throw new RespException("ERR invalid regular expression: " + e.getDescription());
        }
    }
}
