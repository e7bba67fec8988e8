package io.ringkv.http;

import io.ringkv.model.actor.Network;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * An actor that keeps versioned values in a map. A key that starts with "busy" gets OVERLOADED, and one that starts
 * with "lost" gets TERM_ENDED.
 */
final class MapActor implements Actor {
    private record Value(byte[] bytes, long version) {}

    private final Network network;
    private final Map<String, Value> values = new TreeMap<>();
    private long lastVersion;

    MapActor(Network network) {
        this.network = network;
    }

    @Override
    public void request(long now, long connection, long sequence, Request request) {
        network.sendReply(connection, sequence, answer(request));
    }

    private Reply answer(Request request) {
        String key = request.arguments().isEmpty()
                ? ""
                : new String(request.arguments().get(0), StandardCharsets.UTF_8);
        if (key.startsWith("busy")) {
            return Reply.error(ErrorCode.OVERLOADED, "too much to do");
        } else if (key.startsWith("lost")) {
            return Reply.error(ErrorCode.TERM_ENDED, "nobody knows");
        }
        Value found = values.get(key);
        String condition = request.option(Option.IF);
        if (condition != null
                && !condition.equals(found == null ? "absent" : "1." + found.version)) {
            return found == null
                    ? Reply.conflict()
                    : Reply.conflict().with("v", "1." + found.version);
        }
        return switch (request.verb()) {
            case GET ->
                found == null
                        ? Reply.notFound()
                        : Reply.value(found.bytes).with("v", "1." + found.version);
            case PUT -> {
                byte[] value = request.requiredValue();
                values.put(key, new Value(value, ++lastVersion));
                yield Reply.ok().with("v", "1." + lastVersion);
            }
            case DELETE -> {
                values.remove(key);
                yield Reply.ok();
            }
            default -> Reply.error(ErrorCode.UNSUPPORTED, "this is a test");
        };
    }

    @Override
    public void start(long now) {}

    @Override
    public void accepted(long now, long connection) {}

    @Override
    public void connected(long now, long connection) {}

    @Override
    public void reply(long now, long connection, Reply reply) {}

    @Override
    public void push(long now, long connection, Push push) {}

    @Override
    public void disconnected(long now, long connection) {}

    @Override
    public void tick(long now) {}

    @Override
    public void endTurn(long now) {}
}
