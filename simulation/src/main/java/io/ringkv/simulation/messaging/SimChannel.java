package io.ringkv.simulation.messaging;

import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.client.SimRedisConnection;
import io.ringkv.simulation.world.SimHost;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A publisher that changes its node, and a subscriber. No message arrives twice. A subscriber gets every acknowledged message
 * that was published after its subscription, in order, or else is disconnected, unless the publisher's node dies first.
 */
final class SimChannel {
    /** Other commands of the publisher's connection, so that they too run under all faults. */
    private static final List<List<String>> OTHER_COMMANDS = List.of(
            List.of("CLIENT LIST"),
            List.of("PUBSUB NUMSUB news"),
            List.of("CONFIG SET notify-keyspace-events KEA"),
            List.of(
                    "FUNCTION LOAD REPLACE",
                    "#!lua name=library\nredis.register_function('one', function() return 1 end)"),
            List.of("FCALL one 0"));

    private record Published(long number, SimHost node, long generation) {}

    private final Context context;
    private final SimJobQueue jobs;
    private final SplittableRandom random;
    private final SimRedisConnection publisher;
    private final SimRedisConnection subscriber;
    private final List<Published> acknowledged = new ArrayList<>();
    private final Set<String> seen = new TreeSet<>();
    private final Map<Long, Integer> arrivalOrder = new TreeMap<>();
    private final Set<String> working = new TreeSet<>();
    private SimHost publisherNode;
    private @Nullable Published inFlight;
    private boolean isBusy;
    private boolean isFinishing;
    private long lastNumber;

    /** The first message that the current subscription must get. */
    private long firstOwed = Long.MAX_VALUE;

    SimChannel(Context context, SimJobQueue jobs) {
        this.context = context;
        this.jobs = jobs;
        this.random = context.world().stream("channel");
        this.publisherNode = context.nodes().get(0);
        this.publisher = context.connection("publisher", this::replied, () -> isBusy = false);
        this.subscriber = context.connection("subscriber", this::received, this::unsubscribed);
    }

    void step() {
        if (!subscriber.isOpen()) {
            subscriber.open(context.randomNode(random));
            subscriber.send("PSUBSCRIBE __keyevent@" + SimJobQueue.DATABASE + "__:*");
            subscriber.send("SUBSCRIBE " + SimJobQueue.CHANNEL + " news");
        } else if (random.nextInt(60) == 0 && problem() == null) {
            subscriber.close();
            unsubscribed();
        }
        publish();
    }

    private void publish() {
        if (isBusy) {
            return;
        }
        if (!publisher.isOpen() || random.nextInt(5) == 0) {
            publisher.close();
            publisherNode = context.randomNode(random);
            publisher.open(publisherNode);
        }
        isBusy = true;
        if (random.nextInt(20) == 0) {
            List<String> command = OTHER_COMMANDS.get(random.nextInt(OTHER_COMMANDS.size()));
            inFlight = null;
            publisher.send(command.get(0), command.stream().skip(1).toArray(String[]::new));
        } else {
            publish(publisherNode);
        }
    }

    private void publish(SimHost node) {
        isBusy = true;
        inFlight = new Published(++lastNumber, node, node.generation());
        publisher.send("PUBLISH news " + lastNumber);
    }

    private void replied(RespValue reply) {
        isBusy = false;
        if (inFlight == null || reply.type() != RespValue.Type.INTEGER) {
            return;
        }
        if (inFlight.number >= firstOwed) {
            acknowledged.add(inFlight);
        }
        if (isFinishing) {
            working.add(inFlight.node.name());
        }
    }

    private void received(RespValue value) {
        if (value.type() == RespValue.Type.ERROR) {
            subscriber.close();
            unsubscribed();
            return;
        }
        String kind = value.elements().get(0).text();
        String channel = value.elements().get(1).text();
        if (kind.equals("subscribe") && channel.equals("news")) {
            firstOwed = lastNumber + 1;
            publish();
        } else if (kind.equals("message")) {
            long number = Long.parseLong(value.elements().get(2).text());
            if (!seen.add(channel + number)) {
                context.violated("message " + number + " of " + channel + " arrived twice");
            }
            if (channel.equals("news")) {
                arrivalOrder.put(number, arrivalOrder.size());
            } else {
                jobs.announced(number);
            }
        }
    }

    private void unsubscribed() {
        firstOwed = Long.MAX_VALUE;
        acknowledged.clear();
        seen.clear();
        arrivalOrder.clear();
    }

    /** Publishes through one running node after the other. Returns true once that has succeeded on each. */
    boolean publishesEverywhere() {
        isFinishing = true;
        SimHost next = context.nodes().stream()
                .filter(node -> node.running() && !working.contains(node.name()))
                .findFirst()
                .orElse(null);
        if (!isBusy && next != null) {
            publisher.close();
            publisher.open(next);
            publish(next);
        }
        return next == null;
    }

    /** Returns how the current subscription has been failed so far; null if it has not. */
    @Nullable
    String problem() {
        int previous = -1;
        for (Published message : acknowledged) {
            int position = arrivalOrder.getOrDefault(message.number, -1);
            if (message.node.generation() == message.generation) {
                if (position <= previous) {
                    return "message " + message.number
                            + " was acknowledged, but is missing or out of order, and its subscriber is still connected";
                }
                previous = position;
            }
        }
        return null;
    }
}
