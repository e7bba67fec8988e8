package io.ringkv.simulation.client;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.simulation.world.World;

import java.util.SplittableRandom;

/** A paced client that uses a {@link RequestSender}. It is idle once it has handled the outcome of its last request. */
public abstract class RequestClient extends PacedClient {
    private final RequestSender sender;

    /** A count, because a client may submit its next request while it handles an outcome. */
    private int unhandled;

    RequestClient(World world, RequestSender sender, SplittableRandom random, long pauseNanosMax) {
        super(world, random, pauseNanosMax);
        this.sender = sender;
    }

    @Override
    public final boolean idle() {
        return unhandled == 0;
    }

    /** See {@link RequestSender#submit}. */
    final void submit(Request request, boolean withId, RequestSender.Outcome outcome) {
        unhandled++;
        sender.submit(request, withId, new RequestSender.Outcome() {
            @Override
            public void replied(Reply reply) {
                outcome.replied(reply);
                unhandled--;
            }

            @Override
            public void failed() {
                outcome.failed();
                unhandled--;
            }

            @Override
            public void unknown() {
                outcome.unknown();
                unhandled--;
            }
        });
    }
}
