package io.ringkv.simulation.messaging;

import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.world.SimHost;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Clients that check messages, blocking pops, keyless commands and invalidations against the order of commits. */
public final class SimEventOrder {
    /** The most keys that these clients create in database 0. */
    public static final int KEYS_MAX = 4;

    private static final int DATABASE = 5;

    /** Long enough to be forwarded as a digest. */
    private static final String READ = "return(redis.call('get',ARGV[1]))--" + "x".repeat(1_024);

    /** Several primaries publish in no common order, so messages are compared only within one view. */
    private record Commit(long count, long epoch) {}

    private final Context context;
    private final SimCluster cluster;
    private final SplittableRandom random;
    private final String counter;
    private final String high;
    private final String low;
    private final List<Dialogue> publishers;
    private final Dialogue subscriber;
    private final Dialogue producer;
    private final Dialogue consumer;
    private final Dialogue lister;
    private final Dialogue cache;
    private final Map<String, Commit> commits = new TreeMap<>();
    private final List<String> arrived = new ArrayList<>();

    /** Set once the consumer has lost a connection, whose node may return a high half at any time. */
    private boolean mayPutBack;

    private long lastId;
    private long acknowledgedCount;
    private @Nullable Long cached;

    SimEventOrder(Context context, SimCluster cluster) {
        this.context = context;
        this.cluster = cluster;
        this.random = context.world().stream("order");
        List<String> keys = cluster.keys("order").limit(3).toList();
        counter = keys.get(0);
        high = keys.get(1);
        low = keys.get(2);
        publishers = List.of(new Dialogue(context, "order-a"), new Dialogue(context, "order-b"));
        subscriber = new Dialogue(
                context,
                "order-subscriber",
                List.of("SUBSCRIBE order"),
                message -> arrived.add(message.elements().get(2).text()),
                this::checkMessages);
        producer = new Dialogue(context, "order-producer");
        consumer = new Dialogue(
                context, "order-consumer", List.of(), push -> {}, () -> mayPutBack = true);
        lister = new Dialogue(context, "order-lister");
        cache = new Dialogue(
                context,
                "order-cache",
                List.of("HELLO 3", "CLIENT TRACKING ON"),
                invalidation -> cached = null,
                () -> cached = null);
    }

    void step() {
        subscriber.sendIfIdle(reply -> {});
        publishers.forEach(this::publish);
        // Each job has two halves, and the low one must not be taken while the high one is there.
        long job = ++lastId;
        producer.sendIfIdle(
                reply -> {},
                "MULTI",
                "DEL " + high + " " + low,
                "RPUSH " + low + " " + job,
                "RPUSH " + high + " " + job,
                "EXEC");
        context.world().after(random.nextLong(20_000_000), this::consume);
        list();
        if (cached == null) {
            cache.sendIfIdle(
                    count -> cached =
                            count.type() == RespValue.Type.NIL ? 0 : Long.parseLong(count.text()),
                    "EVAL_RO " + READ + " 1 {" + (random.nextBoolean() ? counter : high) + "}none "
                            + counter);
        }
    }

    private void publish(Dialogue publisher) {
        String id = Long.toString(++lastId);
        long epoch = epochs().min().orElse(0);
        publisher.sendIfIdle(
                reply -> {
                    long count = Long.parseLong(reply.elements().get(1).text());
                    acknowledgedCount = Math.max(acknowledgedCount, count);
                    if (epochs().allMatch(each -> each == epoch)) {
                        commits.put(id, new Commit(count, epoch));
                    }
                },
                "MULTI",
                "PUBLISH order " + id,
                "INCR " + counter,
                "EXISTS " + (random.nextBoolean() ? counter : high),
                "EXEC");
    }

    private LongStream epochs() {
        return cluster.members().stream()
                .filter(SimHost::running)
                .mapToLong(node -> cluster.core(node).epoch());
    }

    void checkMessages() {
        Map<Long, Long> lastByEpoch = new TreeMap<>();
        for (String id : arrived) {
            Commit commit = commits.get(id);
            if (commit != null
                    && lastByEpoch.merge(commit.epoch, commit.count, Math::max) > commit.count) {
                context.violated("the message of commit " + commit.count
                        + " arrived after that of a later one");
            }
        }
        arrived.clear();
    }

    private void consume() {
        consumer.sendIfIdle(
                popped -> {
                    if (popped.elements().isEmpty()) {
                        return;
                    }
                    long job = Long.parseLong(popped.elements().get(1).text());
                    if (popped.elements().get(0).text().equals(high)) {
                        consume();
                        return;
                    }
                    consumer.sendIfIdle(
                            left -> {
                                if (left.type() == RespValue.Type.BULK
                                        && Long.parseLong(left.text()) == job
                                        && !mayPutBack) {
                                    context.violated(
                                            "BLPOP has seen only the low half of job " + job);
                                }
                            },
                            "LINDEX " + high + " 0");
                },
                "BLPOP " + high + " " + low + " 1");
    }

    private void list() {
        String key = "{" + counter + "}listed";
        lister.sendIfIdle(
                reply -> {
                    List<RespValue> replies = reply.elements();
                    if (replies.stream().anyMatch(each -> each.type() == RespValue.Type.ERROR)
                            || replies.get(1).elements().size() != 1
                            || !replies.get(4).elements().isEmpty()
                            || Long.parseLong(replies.get(2).text())
                                    != Long.parseLong(replies.get(5).text()) + 1) {
                        context.violated(
                                "KEYS or DBSIZE did not run at its place in a transaction");
                    }
                },
                "SELECT " + (random.nextInt(4) == 0 ? 0 : DATABASE),
                "MULTI",
                "SET " + key + " 1",
                "KEYS " + key,
                "DBSIZE",
                "DEL " + key,
                "KEYS " + key,
                "DBSIZE",
                "EXEC");
    }

    boolean hasStaleCache() {
        return cached != null && cached < acknowledgedCount;
    }
}
