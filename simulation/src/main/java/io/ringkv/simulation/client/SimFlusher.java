package io.ringkv.simulation.client;

import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.check.SafetyViolation;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import java.util.Set;
import java.util.TreeSet;

/**
 * A Redis client that writes numbered rounds to all keys of its own database, and flushes it now and then. It sees a flush that
 * is partial, is undone, takes later writes with it, or leaves a wrong count.
 */
public final class SimFlusher extends PacedClient {
    private static final long PAUSE_NANOS_MAX = 600_000_000L;
    private static final int DATABASE = 7;

    /** Returns the oldest round that is stored, or -1 if the keys disagree. */
    private static final String WRITE = """
        local rounds = redis.call('llen', KEYS[1])
        local agree = redis.call('dbsize') == (rounds > 0 and 31 or 0)
        for i = 1, 30 do agree = redis.call('incr', 'flushed' .. i) == rounds + 1 and agree end
        redis.call('rpush', KEYS[1], ARGV[1] .. string.rep(' ', 100))
        return agree and tonumber(redis.call('lindex', KEYS[1], 0)) or -1
        """;

    /** The other database makes it a cross-slot transaction. */
    private static final String FLUSH_IN_TRANSACTION = """
            redis.call('rpush', KEYS[1], string.rep(' ', 100))
            redis.call('flushdb')
            assert(redis.call('dbsize') + redis.call('exists', KEYS[1], 'flushed1') == 0)
            redis.call('select', 8)
            """;

    private final SimCluster cluster;
    private final SimRedisConnection connection;

    /** The rounds without a reply, which may take effect at any time. */
    private final Set<Long> unknownRounds = new TreeSet<>();

    private int pendingReplies;
    private boolean isFlushing;
    private int unknownFlushes;
    private long round;
    private long flushedThrough;

    /** The last reply to a write; 0 after a flush. */
    private long oldestRound;

    public SimFlusher(World world, SimNetwork network, SimCluster cluster) {
        super(world, world.stream("flusher"), PAUSE_NANOS_MAX);
        this.cluster = cluster;
        this.connection = new SimRedisConnection(
                world, network, "flusher", this::received, () -> pendingReplies = 0);
    }

    @Override
    public boolean idle() {
        return pendingReplies == 0;
    }

    @Override
    protected void sendNext() {
        pendingReplies = 2;
        connection.ensureOpen(cluster.nodes(), random);
        connection.send("SELECT " + DATABASE);
        isFlushing = random.nextInt(3) == 0;
        if (isFlushing) {
            unknownFlushes++;
            if (random.nextBoolean()) {
                connection.send("FLUSHDB");
            } else {
                connection.send("EVAL", FLUSH_IN_TRANSACTION, "1", "rounds");
            }
        } else {
            unknownRounds.add(++round);
            connection.send("EVAL", WRITE, "1", "rounds", Long.toString(round));
        }
    }

    private void received(RespValue value) {
        if (value.type() == RespValue.Type.ERROR) {
            if (value.text().contains("user_script") && !value.text().startsWith("OOM ")) {
                throw new SafetyViolation("a write after a flush has failed: " + value.text());
            }
            connection.close();
            pendingReplies = 0;
        } else if (--pendingReplies == 0 && isFlushing) {
            unknownFlushes--;
            flushedThrough = round;
            oldestRound = 0;
        } else if (pendingReplies == 0) {
            unknownRounds.remove(round);
            check(Long.parseLong(value.text()));
        }
    }

    private void check(long oldest) {
        if (oldest < 0) {
            throw new SafetyViolation("the keys of a flushed database, or their count, disagree");
        }
        if (oldest <= flushedThrough && !unknownRounds.contains(oldest)) {
            throw new SafetyViolation("round " + oldest + " has survived a flush");
        }
        if (oldestRound != 0 && oldest != oldestRound && unknownFlushes == 0) {
            throw new SafetyViolation("round " + oldestRound + " is gone without a flush");
        }
        oldestRound = oldest;
    }
}
