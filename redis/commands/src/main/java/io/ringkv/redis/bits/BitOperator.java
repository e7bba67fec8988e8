package io.ringkv.redis.bits;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;

import java.util.Arrays;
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

    /** Combines the same range of each source, and may change these arrays. */
    byte[] apply(Iterator<byte[]> sources) {
        byte[] first = sources.next();
        boolean needsOthers = this != AND && this != OR && this != XOR && this != NOT;
        byte[] others = new byte[needsOthers ? first.length : 0];
        while (sources.hasNext()) {
            byte[] source = sources.next();
            switch (this) {
                case AND -> and(first, source);
                case OR -> or(first, source);
                case XOR -> xor(first, source);
                case ONE -> {
                    or(others, and(first.clone(), source));
                    or(first, source);
                }
                default -> or(others, source);
            }
        }
        return switch (this) {
            case NOT -> not(first);
            case DIFF, ONE -> and(first, not(others));
            case DIFF1 -> and(others, not(first));
            case ANDOR -> and(first, others);
            default -> first;
        };
    }

    // Each operator has a loop of its own, which the JIT compiler turns into vector instructions.

    private static byte[] and(byte[] target, byte[] source) {
        for (int i = 0; i < target.length; i++) {
            target[i] &= source[i];
        }
        return target;
    }

    private static byte[] or(byte[] target, byte[] source) {
        for (int i = 0; i < target.length; i++) {
            target[i] |= source[i];
        }
        return target;
    }

    private static byte[] xor(byte[] target, byte[] source) {
        for (int i = 0; i < target.length; i++) {
            target[i] ^= source[i];
        }
        return target;
    }

    private static byte[] not(byte[] target) {
        for (int i = 0; i < target.length; i++) {
            target[i] = (byte) ~target[i];
        }
        return target;
    }
}
