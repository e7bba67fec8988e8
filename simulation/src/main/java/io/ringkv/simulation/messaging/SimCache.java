package io.ringkv.simulation.messaging;

import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.client.SimRedisConnection;

import org.jspecify.annotations.Nullable;

import java.util.SplittableRandom;

/** A client that caches the number of the last job, and reads it again only after an invalidation. */
final class SimCache {
    private final Context context;
    private final SplittableRandom random;
    private final SimRedisConnection connection;
    private int pendingReplies;
    private @Nullable Long cached;

    SimCache(Context context) {
        this.context = context;
        this.random = context.world().stream("cache");
        this.connection = context.connection("cache", this::received, () -> cached = null);
    }

    void step() {
        if (!connection.isOpen()) {
            connection.open(context.randomNode(random));
            connection.send("HELLO 3");
            connection.send("SELECT " + SimJobQueue.DATABASE);
            connection.send("CLIENT TRACKING ON"
                    + (random.nextInt(4) == 0 ? " BCAST PREFIX " + SimJobQueue.LAST_JOB : ""));
            pendingReplies = 3;
        } else if (pendingReplies == 0 && cached == null) {
            connection.send("GET " + SimJobQueue.LAST_JOB);
            pendingReplies = 1;
        }
    }

    private void received(RespValue value) {
        if (!value.elements().isEmpty() && value.elements().get(0).text().equals("invalidate")) {
            cached = null;
            return;
        }
        pendingReplies--;
        if (value.type() == RespValue.Type.ERROR) {
            connection.close();
        } else if (value.type() == RespValue.Type.BULK) {
            cached = Long.parseLong(value.text());
        }
    }

    boolean isOlderThan(long job) {
        return cached != null && cached < job;
    }
}
