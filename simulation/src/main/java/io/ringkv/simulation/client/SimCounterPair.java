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

/**
 * A client that increments one counter and, only after the reply, a second counter in another slot. So the second
 * counter never exceeds the first, whatever happens to the requests.
 */
public final class SimCounterPair extends RequestClient implements RequestSender.Outcome {
    private static final long PAUSE_NANOS_MAX = 30_000_000L;

    private final String first;
    private final String second;
    /** A lower bound of the first counter. */
    private long firstAtLeast;
    /** An upper bound of the second counter: it includes increments with an unknown outcome. */
    private long secondAtMost;

    private boolean addsToSecond;

    /** @param slots the slots of the cluster */
    public SimCounterPair(World world, RequestSender sender, SlotSet slots) {
        super(world, sender, world.stream("counters"), PAUSE_NANOS_MAX);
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

    @Override
    protected void sendNext() {
        addsToSecond = secondAtMost < firstAtLeast;
        secondAtMost += addsToSecond ? 1 : 0;
        Request add = Request.builder(Verb.INCR)
                .option(Option.TIMEOUT, "2s")
                .argument(addsToSecond ? second : first)
                .build();
        submit(add, true, this);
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
        if (!addsToSecond) {
            firstAtLeast = Math.max(firstAtLeast + 1, reply.longField("value", 0));
            sendNext();
        }
    }

    @Override
    public void failed() {
        secondAtMost -= addsToSecond ? 1 : 0;
    }
}
