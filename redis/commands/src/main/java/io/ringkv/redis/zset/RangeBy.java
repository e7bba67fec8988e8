package io.ringkv.redis.zset;

import io.ringkv.redis.collection.SortedSetValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.types.IndexRange;
import io.ringkv.redis.wire.Doubles;
import io.ringkv.redis.wire.RespException;

import java.util.Arrays;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** How the two bounds of a range in a sorted set are given. */
enum RangeBy {
    RANK,
    SCORE,
    LEX;

    /** Parses the bounds, and returns the function that finds their ranks in a sorted set. */
    Function<SortedSetValue, IndexRange> parse(Args args, int minIndex, int maxIndex)
            throws RespException {
        if (this == RANK) {
            long start = args.integer(minIndex);
            long stop = args.integer(maxIndex);
            return set -> IndexRange.of(start, stop, set.size());
        }
        ToLongFunction<SortedSetValue> from = bound(args.bytes(minIndex), false);
        ToLongFunction<SortedSetValue> to = bound(args.bytes(maxIndex), true);
        return set -> {
            IndexRange range = set.size() == 0
                    ? IndexRange.EMPTY
                    : new IndexRange(from.applyAsLong(set), to.applyAsLong(set));
            return range.size() > 0 ? range : IndexRange.EMPTY;
        };
    }

    private ToLongFunction<SortedSetValue> bound(byte[] text, boolean isMax) throws RespException {
        byte first = text.length == 0 ? 0 : text[0];
        boolean countsEqual = isMax != (first == '(');
        byte[] rest = Arrays.copyOfRange(text, Math.min(1, text.length), text.length);
        if (this == SCORE) {
            byte[] digits = first == '(' ? rest : text;
            double score = digits.length == 0 ? 0 : Doubles.parse(digits);
            if (Double.isNaN(score)) {
                throw new RespException("ERR min or max is not a float");
            }
            return set -> set.countBelow(score, countsEqual);
        }
        if (text.length == 1 && (first == '-' || first == '+')) {
            return set -> first == '-' ? 0 : set.size();
        }
        if (first != '(' && first != '[') {
            throw new RespException("ERR min or max not valid string range item");
        }
        byte[] member = countsEqual ? Arrays.copyOf(rest, rest.length + 1) : rest;
        return set -> set.countNamesBelow(member);
    }
}
