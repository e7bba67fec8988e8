package io.ringkv.script.library;

import io.ringkv.script.lua.Call;

/**
 * math.random with Redis' generator, lrand48. The sequence continues from script to script, and is the same in each
 * process.
 */
public final class LuaRandom {
    private static final long MULTIPLIER = 0x5DEECE66DL;
    private static final long INCREMENT = 0xB;
    private static final long MASK = (1L << 48) - 1;
    private static final int SEED_LOW_BITS = 0x330E;

    private long state = 0x1234ABCD330EL;
    /** The shared state, restored after a script that called randomseed. */
    private long savedState;

    private boolean seeded;

    /** Called before each script. */
    public void begin() {
        if (seeded) {
            state = savedState;
            seeded = false;
        }
    }

    /** Restarts the sequence. */
    public void restart(long seed) {
        state = seed & MASK;
        seeded = false;
    }

    Object[] seed(Call call) {
        int seed = call.integer(1);
        if (!seeded) {
            savedState = state;
            seeded = true;
        }
        state = (((long) seed << 16) | SEED_LOW_BITS) & MASK;
        return Call.nothing();
    }

    Object[] next(Call call) {
        state = (state * MULTIPLIER + INCREMENT) & MASK;
        double random = (state >>> 17) % Integer.MAX_VALUE / (double) Integer.MAX_VALUE;
        if (call.count() == 0) {
            return Call.result(random);
        }
        if (call.count() > 2) {
            throw call.error("wrong number of arguments");
        }
        int low = call.count() == 1 ? 1 : call.integer(1);
        int high = call.integer(call.count());
        if (low > high) {
            throw call.argumentError(call.count(), "interval is empty");
        }
        return Call.result(Math.floor(random * (high - low + 1)) + low);
    }
}
