package io.ringkv.simulation.client;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.simulation.check.SafetyViolation;
import io.ringkv.simulation.world.World;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A client that increments one counter and, only after the reply, a second counter in another slot. So the second
 * counter never exceeds the first, whatever happens to the requests.
 */
public final class SimCounterPair implements RequestSender.Outcome {
    private static final long PAUSE_NANOS_MAX = 30_000_000L;

    private final World world;
    private final RequestSender sender;
    private final SplittableRandom random;
    private final String first;
    private final String second;
    /** A lower bound of the first counter. */
    private long firstAtLeast;
    /** An upper bound of the second counter: it includes increments with an unknown outcome. */
    private long secondAtMost;

    private boolean addsToSecond;
    private boolean inFlight;

    /** @param slots the slots of the cluster */
    public SimCounterPair(World world, RequestSender sender, SlotSet slots) {
        this.world = world;
        this.sender = sender;
        this.random = world.stream("counters");
        this.first = key("first", slots);
        this.second = key("second", slots.without(SlotSet.parse("" + slotOf(first))));
    }

    private static String key(String name, SlotSet slots) {
        int number = 0;
        while (!slots.contains(slotOf(name + number))) {
            number++;
        }
        return name + number;
    }

    private static int slotOf(String key) {
        return Slots.of(key.getBytes(StandardCharsets.UTF_8));
    }

    /** Keeps incrementing until the given time. */
    public void countUntil(long end) {
        if (world.now() >= end) {
            return;
        }
        if (!inFlight) {
            add();
        }
        world.after(random.nextLong(PAUSE_NANOS_MAX), () -> countUntil(end));
    }

    private void add() {
        inFlight = true;
        addsToSecond = secondAtMost < firstAtLeast;
        secondAtMost += addsToSecond ? 1 : 0;
        Request add = Request.builder(Verb.INCR)
                .option(Option.TIMEOUT, "2s")
                .argument(addsToSecond ? second : first)
                .build();
        sender.submit(add, true, this);
    }

    public boolean idle() {
        return !inFlight;
    }

    /** Throws if these values cannot be a snapshot of one moment. */
    public void check(Map<String, String> values) {
        long firstValue = Long.parseLong(values.getOrDefault(first, "0"));
        long secondValue = Long.parseLong(values.getOrDefault(second, "0"));
        if (secondValue > firstValue) {
            throw new SafetyViolation("a snapshot is torn: it has " + second + "=" + secondValue
                    + ", but lacks the earlier write of " + first + " and has only " + firstValue);
        }
    }

    @Override
    public void replied(Reply reply) {
        inFlight = false;
        if (!addsToSecond) {
            firstAtLeast = Math.max(firstAtLeast + 1, reply.longField("value", 0));
            add();
        }
    }

    @Override
    public void failed() {
        inFlight = false;
        secondAtMost -= addsToSecond ? 1 : 0;
    }

    @Override
    public void unknown() {
        inFlight = false;
    }
}
