package io.ringkv.redis.sentinel;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.Network;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.session.ReplyHandlers;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Serves the Sentinel port. It has its own event loop, and sees only the view and the users of its node. While it has no
 * current view, it closes its connections: clients then ask the next Sentinel, whereas an error would end their search.
 */
public final class SentinelActor implements Actor {

    private final String self;
    private final List<String> names;
    private final Network network;
    private final Reservation memory;
    private final Supplier<View> view;
    private final BooleanSupplier hasCoordinator;
    private final Supplier<Catalog> catalog;
    private final Map<Long, EventSubscriptions> subscribers = new TreeMap<>();

    /** The master at the last query of each connection that has not subscribed. */
    private final Map<Long, Member> lastAnswers = new TreeMap<>();

    private @Nullable Discovery discovery;
    private long catalogVersion = Catalog.NONE.version();

    /**
     * @param view returns the node's view, or {@link View#none} if that may be stale
     * @param catalog returns who may log in; {@link Catalog#NONE} admits everyone
     */
    public SentinelActor(
            String self,
            List<String> names,
            Network network,
            MemoryAccount memory,
            Supplier<View> view,
            BooleanSupplier hasCoordinator,
            Supplier<Catalog> catalog) {
        this.hasCoordinator = hasCoordinator;
        this.self = self;
        this.names = List.copyOf(names);
        this.network = network;
        this.memory = memory.reservation(Purpose.SUBSCRIPTIONS);
        this.view = view;
        this.catalog = catalog;
    }

    @Override
    public void start(long now) {
        tick(now);
    }

    @Override
    public void tick(long now) {
        Catalog current = catalog.get();
        if (current.version() != catalogVersion) {
            catalogVersion = current.version();
            network.enforceCatalog(current);
        }
        refresh();
    }

    private void refresh() {
        Discovery before = discovery;
        Discovery current = Discovery.of(self, names, view.get(), hasCoordinator.getAsBoolean());
        discovery = current;
        if (current == null) {
            network.redisClients(true).forEach(network::abort);
        } else if (before != null && before.view().epoch() != current.view().epoch()) {
            List<Message> events = current.eventsSince(before);
            List.copyOf(subscribers.keySet()).forEach(connection -> publish(connection, events));
        }
    }

    private void publish(long connection, List<Message> events) {
        EventSubscriptions subscriptions = subscribers.get(connection);
        if (subscriptions != null) {
            events.forEach(event ->
                    subscriptions.match(event, message -> network.deliver(connection, message)));
        }
    }

    @Override
    public void accepted(long now, long connection) {
        refresh();
    }

    @Override
    public void request(long now, long connection, long sequence, Request request) {
        refresh();
        Discovery current = discovery;
        if (current == null) {
            return;
        }
        Args args = Args.of(request);
        if (!args.command().has(Flag.PUBSUB)) {
            if (!subscribers.containsKey(connection)) {
                lastAnswers.put(connection, current.master());
            }
            network.sendReply(
                    connection,
                    sequence,
                    ReplyHandlers.encode(request, out -> current.answer(args, out)));
            return;
        }
        EventSubscriptions subscriptions =
                subscribers.computeIfAbsent(connection, unused -> new EventSubscriptions(memory));
        Reply confirmations = ReplyHandlers.encode(request, out -> subscriptions.change(args, out));
        network.sendReply(connection, sequence, subscriptions.counts().addTo(confirmations));
        // Jedis asks and then subscribes, and would never learn of a switch in between.
        Member known = lastAnswers.remove(connection);
        if (known != null) {
            publish(connection, current.switchFrom(known));
        }
    }

    @Override
    public void disconnected(long now, long connection) {
        lastAnswers.remove(connection);
        EventSubscriptions subscriptions = subscribers.remove(connection);
        if (subscriptions != null) {
            subscriptions.release();
        }
    }

    @Override
    public void connected(long now, long connection) {
        throw new IllegalStateException("a Sentinel opens no connections");
    }

    @Override
    public void reply(long now, long connection, Reply reply) {
        throw new IllegalStateException("a Sentinel sends no requests");
    }

    @Override
    public void push(long now, long connection, Push push) {
        throw new IllegalStateException("a Sentinel subscribes to nothing");
    }

    @Override
    public void endTurn(long now) {
        // Nothing is deferred.
    }
}
