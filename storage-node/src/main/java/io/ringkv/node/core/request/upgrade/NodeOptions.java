package io.ringkv.node.core.request.upgrade;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.request.codec.RequestParser;
import io.ringkv.node.core.request.model.Action;
import io.ringkv.node.core.request.model.BatchAction;
import io.ringkv.node.core.request.model.DataRequest;
import io.ringkv.node.core.request.model.Deduplication;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.model.Origin;
import io.ringkv.node.core.request.model.Route;
import io.ringkv.node.core.request.model.ScriptAction;
import io.ringkv.node.core.request.model.WaiterAttempt;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The options with which nodes of formats 1 to 4 forward a request in the text protocol. */
public final class NodeOptions {
    private static final Pattern CONNECTION = Pattern.compile("-?[0-9]{1,18}");

    private NodeOptions() {}

    /** Returns an option of the request, or of its parts, that no client may set; null if there is none. */
    public static @Nullable Option firstIn(Request request) {
        for (int i = 0; i < request.optionCount(); i++) {
            if (request.optionAt(i).isOnlyForNodes()) {
                return request.optionAt(i);
            }
        }
        Option found = null;
        for (int i = 0; found == null && i < request.parts().size(); i++) {
            found = firstIn(request.parts().get(i));
        }
        return found;
    }

    static Request write(DataRequest request, Forwarded header, int format) {
        Request.Builder text = TextRequests.of(request, header, format).toBuilder();
        Attempt attempt = header.attempt();
        if (attempt != null) {
            ByteBuf bytes = Unpooled.buffer();
            attempt.write(bytes);
            text.option(Option.ATTEMPT, ByteBufUtil.hexDump(bytes));
        }
        if (request.isCrossSlot()) {
            text.option(Option.CROSS_SLOT, header.client());
        }
        if (header.queueMs() > 0
                && request.action().isBuffered()
                && format >= Formats.LARGE_OPERATIONS) {
            text.option(Option.QUEUE_TIMEOUT, header.queueMs() + "ms");
        }
        writeOrigin(request.origin(), text);
        return text.build();
    }

    private static void writeOrigin(Origin origin, Request.Builder text) {
        Deduplication deduplication = origin.deduplication();
        WaiterAttempt waiter = origin.waiter();
        if (deduplication != null && deduplication.isOfNode()) {
            text.option(Option.ID_OF_NODE);
            if (deduplication.storesWithoutWrite()) {
                text.option(Option.STORE_ID);
            }
        }
        if (waiter != null) {
            text.option(Option.WAITER, waiter.id()).option(Option.TICKET, waiter.ticket());
            if (waiter.since() != null) {
                text.option(Option.SINCE, waiter.since().toString());
            }
        }
        if (origin.writer() != 0) {
            text.option(Option.WRITER, origin.writer());
        }
    }

    /** Returns null unless the request has both {@code --forwarded} and {@code --epoch}. With only the first, it is from a cluster client. */
    public static @Nullable Forwarded readHeader(
            Request text, Route parsed, long defaultTimeoutNanos) {
        if (!parsed.followsRedirects() || parsed.epoch() == Route.NO_EPOCH) {
            return null;
        }
        String attempt = text.option(Option.ATTEMPT);
        String client = text.option(Option.CROSS_SLOT);
        return new Forwarded(
                parsed.epoch(),
                parsed.timeout().orDefault(defaultTimeoutNanos),
                text.nanosOption(Option.QUEUE_TIMEOUT, parsed.timeout().queueNanos()),
                client != null && CONNECTION.matcher(client).matches() ? Long.parseLong(client) : 0,
                attempt == null
                        ? null
                        : Attempt.read(Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(attempt))),
                false);
    }

    /** Completes what was parsed from the other options of the request. */
    public static DataRequest read(Request text, DataRequest parsed) {
        Origin ofClient = parsed.origin();
        Deduplication deduplication = ofClient.deduplication();
        long waiter = text.longOption(Option.WAITER, -1);
        Origin origin = new Origin(
                deduplication != null && text.has(Option.ID_OF_NODE)
                        ? deduplication.ofNode(text.has(Option.STORE_ID))
                        : deduplication,
                waiter < 0
                        ? null
                        : new WaiterAttempt(
                                waiter,
                                text.longOption(Option.TICKET, 0),
                                RequestParser.sinceOf(text)),
                ofClient.trace(),
                text.longOption(Option.WRITER, 0),
                ofClient.touchesKeys());
        return new DataRequest(readAction(text, parsed.action()), parsed.route(), origin);
    }

    private static Action readAction(Request text, Action parsed) {
        if (text.has(Option.FLUSH)) {
            return new BatchAction(
                    parsed.parts(),
                    text.has(Option.ALL_DATABASES)
                            ? BatchAction.Mode.FLUSH_ALL
                            : BatchAction.Mode.FLUSH_DATABASE);
        }
        if (parsed instanceof BatchAction batch) {
            return batch.with(IntStream.range(0, batch.parts().size())
                    .mapToObj(i -> readAction(text.parts().get(i), batch.parts().get(i)))
                    .toList());
        }
        String digest = text.option(Option.PINNED);
        return digest != null && parsed instanceof ScriptAction script
                ? script.pinned(digest)
                : parsed;
    }
}
