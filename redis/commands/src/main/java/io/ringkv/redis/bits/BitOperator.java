package io.ringkv.redis.bits;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;

/** An operator of {@code BITOP}. */
enum BitOperator {
    AND,
    OR,
    XOR,
    NOT,
    /** In the first source and in no other. */
    DIFF,
    /** In another source, and not in the first. */
    DIFF1,
    /** In the first source and in another. */
    ANDOR,
    /** In exactly one source. */
    ONE;

    static BitOperator parse(Args args) throws RespException {
        BitOperator operator = Arrays.stream(values())
                .filter(each -> each.name().equalsIgnoreCase(args.text(1)))
                .findFirst()
                .orElseThrow(RespException::syntax);
        boolean hasOneSource = args.count() == 4;
        if (operator == NOT && !hasOneSource) {
            throw new RespException("ERR BITOP NOT must be called with a single source key.");
        }
        if (hasOneSource && (operator == DIFF || operator == DIFF1 || operator == ANDOR)) {
            throw new RespException(
                    "ERR BITOP " + operator + " must be called with at least two source keys.");
        }
        return operator;
    }

    /** Combines the same range of each source, and may change these sets. */
    BitSet apply(Iterator<BitSet> sources, int bits) {
        BitSet first = sources.next();
        BitSet others = new BitSet();
        while (sources.hasNext()) {
            BitSet source = sources.next();
            switch (this) {
                case AND -> first.and(source);
                case OR -> first.or(source);
                case XOR -> first.xor(source);
                case ONE -> {
                    BitSet repeated = (BitSet) first.clone();
                    repeated.and(source);
                    others.or(repeated);
                    first.or(source);
                }
                default -> others.or(source);
            }
        }
        switch (this) {
            case NOT -> first.flip(0, bits);
            case DIFF, ONE -> first.andNot(others);
            case DIFF1 -> others.andNot(first);
            case ANDOR -> first.and(others);
            default -> {}
        }
        return this == DIFF1 ? others : first;
    }
}
