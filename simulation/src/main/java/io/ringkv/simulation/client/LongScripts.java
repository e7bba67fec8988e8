package io.ringkv.simulation.client;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;

/**
 * Makes a few scripts so slow that a node runs them in the background, and turns a few of these into infinite loops. It
 * uses its own random stream.
 */
final class LongScripts {
    private static final int LONG_ONE_IN = 15;
    private static final int ENDLESS_ONE_IN = 6;
    private static final int SCRIPT_COMMAND_ONE_IN = 100;
    private static final int ROUNDS_MIN = 70_000;
    private static final int ROUNDS_MAX = 300_000;

    private static final byte[] LONG_SOURCE =
            ("--" + "x".repeat(50_000)).getBytes(StandardCharsets.UTF_8);

    private final SplittableRandom random;

    LongScripts(SplittableRandom random) {
        this.random = random;
    }

    byte[] maybeSlowedDown(String script) {
        String work = "";
        if (random.nextInt(LONG_ONE_IN) == 0) {
            work = random.nextInt(ENDLESS_ONE_IN) == 0
                    ? "while true do end "
                    : "for i = 1, " + random.nextInt(ROUNDS_MIN, ROUNDS_MAX) + " do end ";
        }
        return (work + script).getBytes(StandardCharsets.UTF_8);
    }

    /** Whether the client should send a {@code SCRIPT} command now. */
    boolean isScriptCommandDue() {
        return random.nextInt(SCRIPT_COMMAND_ONE_IN) == 0;
    }

    /**
     * Returns a request that kills all scripts, as an operator would, or loads a script that is too long to compile
     * within one event loop turn.
     */
    Request killOrLoad() {
        Request.Builder request = Request.builder(Verb.SCRIPT);
        return random.nextInt(3) > 0
                ? request.argument("KILL").build()
                : request.argument("LOAD").value(LONG_SOURCE).build();
    }
}
