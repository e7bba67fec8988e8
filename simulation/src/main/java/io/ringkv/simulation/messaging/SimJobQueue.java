package io.ringkv.simulation.messaging;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.client.RequestSender;
import io.ringkv.simulation.client.SimRedisConnection;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A producer and blocked consumers. Every job that was acknowledged or announced must be delivered once or still be stored,
 * except for one job for each wait that ended without a definite reply.
 */
final class SimJobQueue implements RequestSender.Outcome {
    static final int DATABASE = 3;
    static final String CHANNEL = "pushed";
    static final String LAST_JOB = "last";

    private static final int CONSUMERS = 3;
    private static final String PUSH = """
            redis.call('RPUSH', 'jobs', ARGV[1])
            redis.call('SET', 'last', ARGV[1], 'EX', 100000)
            return redis.call('PUBLISH', 'pushed', ARGV[1])
            """;

    private final Context context;
    private final RequestSender producer;
    private final SplittableRandom random;
    private final List<Consumer> consumers = new ArrayList<>();
    private final Set<Long> owed = new TreeSet<>();
    private final Set<Long> refused = new TreeSet<>();
    private final Set<Long> delivered = new TreeSet<>();
    private long lastJob;
    private long lastAcknowledged;
    private int mayBeLost;
    private boolean isProducing;
    private @Nullable List<Long> stored;

    private final class Consumer {
        final SimRedisConnection connection;
        boolean isWaiting;
        boolean isLeaving;

        Consumer(int number) {
            connection = context.connection("consumer" + number, this::received, this::closed);
        }

        void step() {
            if (isWaiting && !isLeaving && random.nextInt(12) == 0) {
                isLeaving = true;
                connection.endOutput();
            } else if (!isWaiting) {
                if (!connection.isOpen()) {
                    connection.open(context.randomNode(random));
                    connection.send("SELECT " + DATABASE);
                }
                isWaiting = true;
                connection.send("BLPOP urgent jobs " + (random.nextInt(4) == 0 ? "0.3" : "0"));
            }
        }

        void received(RespValue value) {
            if (value.type() == RespValue.Type.SIMPLE) {
                return;
            }
            if (value.type() == RespValue.Type.ARRAY) {
                long job = Long.parseLong(value.elements().get(1).text());
                account(job);
                if (connection.repliedAfterEndOfOutput()) {
                    context.violated("job " + job + " was sent to a consumer that had left");
                }
            }
            mayBeLost += value.text().startsWith("UNKNOWN") ? 1 : 0;
            if (isLeaving) {
                connection.close();
            }
            isWaiting = false;
            isLeaving = false;
        }

        void closed() {
            mayBeLost += isWaiting ? 1 : 0;
            isWaiting = false;
            isLeaving = false;
        }
    }

    SimJobQueue(Context context, RequestSender producer) {
        this.context = context;
        this.producer = producer;
        this.random = context.world().stream("jobs");
        for (int i = 0; i < CONSUMERS; i++) {
            consumers.add(new Consumer(i));
        }
    }

    void step() {
        if (random.nextInt(3) == 0) {
            produce();
        }
        consumers.forEach(Consumer::step);
    }

    /** Pushes a job, unless a push is in flight. */
    void produce() {
        if (!isProducing) {
            isProducing = true;
            byte[] key = LAST_JOB.getBytes(StandardCharsets.UTF_8);
            ScriptCall call = new ScriptCall(
                    false,
                    PUSH.getBytes(StandardCharsets.UTF_8),
                    List.of(key),
                    List.of(WholeNumber.text(++lastJob)));
            producer.submit(
                    Request.builder(Verb.EVAL)
                            .option(Option.DB, DATABASE)
                            .argument(key)
                            .value(call.encode())
                            .build(),
                    random.nextBoolean(),
                    this);
        }
    }

    /** Records that a subscriber has heard of the job, which must therefore have been committed. */
    void announced(long job) {
        owed.add(job);
    }

    private void account(long job) {
        if (!delivered.add(job)) {
            context.violated("job " + job + " was delivered or stored twice");
        }
    }

    @Override
    public void replied(Reply reply) {
        isProducing = false;
        owed.add(lastJob);
        lastAcknowledged = lastJob;
    }

    @Override
    public void failed() {
        isProducing = false;
        refused.add(lastJob);
    }

    @Override
    public void unknown() {
        isProducing = false;
    }

    boolean isProducing() {
        return isProducing;
    }

    long lastAcknowledged() {
        return lastAcknowledged;
    }

    boolean hasWaitingConsumer() {
        return consumers.stream().anyMatch(consumer -> consumer.isWaiting);
    }

    /** Reads the remaining jobs. Returns false until that has succeeded. */
    boolean readStored() {
        if (stored == null && !isProducing) {
            isProducing = true;
            List<byte[]> words = Stream.of("LRANGE", "jobs", "0", "-1")
                    .map(word -> word.getBytes(StandardCharsets.UTF_8))
                    .toList();
            producer.submit(
                    Request.builder(Verb.CALL)
                            .option(Option.DB, DATABASE)
                            .value(RespArray.encode(words))
                            .build(),
                    false,
                    new StoredJobs());
        }
        return stored != null;
    }

    private final class StoredJobs implements RequestSender.Outcome {
        @Override
        public void replied(Reply reply) {
            stored = RespValue.parse(Objects.requireNonNull(reply.block())).elements().stream()
                    .map(job -> Long.parseLong(job.text()))
                    .toList();
        }

        @Override
        public void failed() {
            isProducing = false;
        }

        @Override
        public void unknown() {
            isProducing = false;
        }
    }

    void check() {
        Objects.requireNonNull(stored).forEach(this::account);
        refused.retainAll(delivered);
        if (!refused.isEmpty()) {
            context.violated("the jobs " + refused + " were refused, but exist");
        }
        owed.removeAll(delivered);
        if (owed.size() > mayBeLost) {
            context.violated("the jobs " + owed + " are lost, but only " + mayBeLost
                    + " waits ended without a reply");
        }
    }
}
