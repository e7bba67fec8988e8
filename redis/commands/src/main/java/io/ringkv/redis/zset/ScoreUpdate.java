package io.ringkv.redis.zset;

import io.ringkv.redis.collection.ScoredMember;
import io.ringkv.redis.collection.SortedSetValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** The options of {@code ZADD}, and what they do to a sorted set. */
public final class ScoreUpdate {
    private boolean nx;
    private boolean xx;
    private boolean gt;
    private boolean lt;
    private boolean countsChanges;
    private boolean increments;

    public ScoreUpdate(boolean increments) {
        this.increments = increments;
    }

    /** Returns whether the argument is an option. */
    public boolean parseOption(Args args, int i) {
        if (args.bytes(i).length == 0 || args.bytes(i)[0] <= '9') {
            return false;
        }
        switch (args.option(i)) {
            case "nx" -> nx = true;
            case "xx" -> xx = true;
            case "gt" -> gt = true;
            case "lt" -> lt = true;
            case "ch" -> countsChanges = true;
            case "incr" -> increments = true;
            default -> {
                return false;
            }
        }
        return true;
    }

    boolean increments() {
        return increments;
    }

    public boolean hasNxAndXx() {
        return nx && xx;
    }

    void validate(int elements) throws RespException {
        if (hasNxAndXx()) {
            throw new RespException("ERR XX and NX options at the same time are not compatible");
        }
        if ((gt || lt) && nx || gt && lt) {
            throw new RespException(
                    "ERR GT, LT, and/or NX options at the same time are not compatible");
        }
        if (increments && elements > 1) {
            throw new RespException("ERR INCR option supports a single increment-element pair");
        }
    }

    /** Returns null if an option forbids the change. A NaN fails the command, which discards its changes. */
    private @Nullable Double newScore(@Nullable Double old, ScoredMember element) {
        double score = element.score() + (increments && old != null ? old : 0.0);
        boolean isForbidden = old == null ? xx : nx || gt && score <= old || lt && score >= old;
        return isForbidden ? null : score;
    }

    /** Applies the elements and writes the reply. */
    public void apply(SortedSetValue set, List<ScoredMember> elements, RespWriter out)
            throws RespException {
        long counted = 0;
        Double result = null;
        for (ScoredMember element : elements) {
            Double old = set.update(element.member(), current -> newScore(current, element));
            result = newScore(old, element);
            if (result != null && result.isNaN()) {
                throw new RespException("ERR resulting score is not a number (NaN)");
            }
            if (result != null
                    && (old == null
                            || countsChanges && old.doubleValue() != result.doubleValue())) {
                counted++;
            }
        }
        if (increments) {
            out.decimalOrNil(result);
        } else {
            out.integer(counted);
        }
    }
}
