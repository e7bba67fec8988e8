package io.ringkv.redis.zset;

import io.ringkv.redis.collection.ScoredMember;
import io.ringkv.redis.collection.SortedSetValue;
import io.ringkv.redis.types.IndexRange;
import io.ringkv.redis.wire.RespWriter;

/** Writes elements of sorted sets. */
final class ScoredReplies {
    private ScoredReplies() {}

    static void writeRange(
            SortedSetValue set,
            IndexRange range,
            boolean backwards,
            boolean withScores,
            RespWriter out) {
        if (withScores) {
            out.pairs(range.size());
        } else {
            out.array(range.size());
        }
        set.range(range.from(), range.to(), backwards)
                .forEach(element -> write(element, withScores, out));
    }

    static void write(ScoredMember element, boolean withScore, RespWriter out) {
        if (withScore) {
            out.pair();
            writeFlat(element, out);
        } else {
            out.bulk(element.member());
        }
    }

    static void writeFlat(ScoredMember element, RespWriter out) {
        out.bulk(element.member());
        out.decimal(element.score());
    }
}
