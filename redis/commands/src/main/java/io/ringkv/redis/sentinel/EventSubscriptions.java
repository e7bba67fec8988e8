package io.ringkv.redis.sentinel;

import io.ringkv.model.keys.Glob;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.message.Topic;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The channels and patterns of one connection to the Sentinel port. They are separate from those of applications. */
final class EventSubscriptions {

    /** Redis Sentinel has fewer kinds of events, with shorter names. */
    private static final int TOPICS_MAX = 64;

    private static final int NAME_BYTES_MAX = 64;
    private static final long TOPIC_BYTES = 256;

    private final Set<Topic> topics = new LinkedHashSet<>();
    private final Reservation memory;

    /** @param memory shared by all connections */
    EventSubscriptions(Reservation memory) {
        this.memory = memory;
    }

    /** Executes {@code SUBSCRIBE}, {@code UNSUBSCRIBE} or their forms for patterns. */
    void change(Args args, RespWriter out) {
        Topic.Kind kind = args.name().startsWith("p") ? Topic.Kind.PATTERN : Topic.Kind.CHANNEL;
        List<Topic> named =
                args.from(1).stream().map(name -> new Topic(kind, name)).toList();
        if (args.name().endsWith("unsubscribe")) {
            unsubscribe(args, named.isEmpty() ? ofKind(kind) : named, out);
        } else {
            subscribe(args, named, out);
        }
    }

    private void subscribe(Args args, List<Topic> named, RespWriter out) {
        long added = named.stream()
                .filter(topic -> !topics.contains(topic))
                .distinct()
                .limit(TOPICS_MAX + 1)
                .count();
        if (topics.size() + added > TOPICS_MAX
                || named.stream().anyMatch(topic -> topic.bytes().length > NAME_BYTES_MAX)) {
            out.error("ERR a Sentinel client may have " + TOPICS_MAX + " subscriptions of up to "
                    + NAME_BYTES_MAX + " bytes");
        } else if (!memory.tryAdd(added * TOPIC_BYTES)) {
            out.error(ReplyHandlers.error(memory.refuse()));
        } else {
            for (Topic topic : named) {
                topics.add(topic);
                confirm(args, topic.bytes(), out);
            }
        }
    }

    private void unsubscribe(Args args, List<Topic> named, RespWriter out) {
        if (named.isEmpty()) {
            confirm(args, null, out);
        }
        for (Topic topic : named) {
            memory.release(topics.remove(topic) ? TOPIC_BYTES : 0);
            confirm(args, topic.bytes(), out);
        }
    }

    private void confirm(Args args, byte @Nullable [] name, RespWriter out) {
        out.push(3);
        out.bulk(args.name());
        out.bulkOrNil(name);
        out.integer(topics.size());
    }

    private List<Topic> ofKind(Topic.Kind kind) {
        return topics.stream().filter(topic -> topic.kind() == kind).toList();
    }

    ClientState.Subscriptions counts() {
        return new ClientState.Subscriptions(
                ofKind(Topic.Kind.CHANNEL).size(), ofKind(Topic.Kind.PATTERN).size(), 0, false);
    }

    /** Passes an event on, once for each subscription that matches it. */
    void match(Message event, Consumer<Message> receiver) {
        if (topics.contains(new Topic(Topic.Kind.CHANNEL, event.channel()))) {
            receiver.accept(event);
        }
        for (Topic pattern : ofKind(Topic.Kind.PATTERN)) {
            if (new Glob(pattern.bytes()).matches(event.channel())) {
                receiver.accept(event.matchedBy(pattern.bytes()));
            }
        }
    }

    void release() {
        memory.release(topics.size() * TOPIC_BYTES);
        topics.clear();
    }
}
