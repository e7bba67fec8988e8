package io.ringkv.simulation.messaging;

import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.client.SimRedisConnection;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** A connection to a random node that sends several commands at a time. After an error it starts afresh. */
final class Dialogue {
    private final Context context;
    private final SplittableRandom random;
    private final SimRedisConnection connection;
    private final List<String> setup;
    private final Consumer<RespValue> onPush;
    private final Runnable onClosed;
    private Consumer<RespValue> onLastReply = reply -> {};
    private int pendingReplies;

    Dialogue(Context context, String name) {
        this(context, name, List.of(), push -> {}, () -> {});
    }

    /** @param setup the first commands of each connection */
    Dialogue(
            Context context,
            String name,
            List<String> setup,
            Consumer<RespValue> onPush,
            Runnable onClosed) {
        this.context = context;
        this.random = context.world().stream(name);
        this.setup = setup;
        this.onPush = onPush;
        this.onClosed = onClosed;
        this.connection = context.connection(name, this::received, this::closed);
    }

    /** Does nothing while earlier commands have no reply. */
    void sendIfIdle(Consumer<RespValue> lastReply, String... commands) {
        if (pendingReplies > 0) {
            return;
        }
        if (!connection.isOpen()) {
            connection.open(context.randomNode(random));
            setup.forEach(connection::send);
            pendingReplies = setup.size();
        }
        onLastReply = lastReply;
        pendingReplies += commands.length;
        List.of(commands).forEach(connection::send);
    }

    private void received(RespValue value) {
        RespValue first = value.elements().isEmpty() ? null : value.elements().get(0);
        if (value.type() == RespValue.Type.ERROR) {
            if (value.text().startsWith("NOSCRIPT") || value.text().contains("pinned")) {
                context.violated("a forwarded script has lost its source: " + value.text());
            }
            connection.close();
            closed();
        } else if (first != null
                && first.type() == RespValue.Type.BULK
                && List.of("message", "invalidate").contains(first.text())) {
            onPush.accept(value);
        } else if (--pendingReplies == 0) {
            onLastReply.accept(value);
        }
    }

    private void closed() {
        pendingReplies = 0;
        onClosed.run();
    }
}
