package io.ringkv.http;

import com.fasterxml.jackson.core.JsonGenerator;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.Subscriber;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Passes one subscriber's change events from the event loop to its HTTP connection, as server-sent events. */
final class ChangeStream implements Subscriber {
    static final String TYPE = "text/event-stream";

    private static final int KEEP_ALIVE_SECONDS = 15;
    private static final byte[] KEEP_ALIVE = ":\n\n".getBytes(StandardCharsets.UTF_8);

    private final ServerLoop loop;
    private final boolean isEventSource;
    private final CompletableFuture<HttpReply> response = new CompletableFuture<>();
    private final CompletableFuture<Channel> opened = new CompletableFuture<>();
    private final AtomicLong unsent = new AtomicLong();
    /** Completes once all earlier events were handed to the channel. Only the event loop thread assigns it. */
    private CompletableFuture<Channel> lastWrite = opened;

    /**
     * @param isEventSource whether the client is a browser's EventSource, which never reconnects after a status other
     *     than 200
     */
    ChangeStream(ServerLoop loop, boolean isEventSource) {
        this.isEventSource = isEventSource;
        this.loop = loop;
    }

    CompletableFuture<HttpReply> response() {
        return response;
    }

    @Override
    public void replied(Reply reply) {
        boolean isNew = response.complete(
                reply.isError() ? errorResponse(reply) : HttpReply.streaming(TYPE, this::begin));
        assert isNew;
    }

    private HttpReply errorResponse(Reply error) {
        ErrorClass errorClass = error.errorClass();
        if (!isEventSource || errorClass == ErrorClass.FATAL || errorClass == ErrorClass.AUTH) {
            return Problem.of(error);
        }
        String end =
                new String(event(Push.of("END").withText(error.text())), StandardCharsets.UTF_8);
        return HttpReply.of(200, TYPE, ("retry: 1000\n" + end).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Starts the stream, with periodic keep-alive comments, so that proxies keep the connection and a lost client is
     * detected.
     */
    private void begin(Channel channel) {
        var keepAlive = channel.eventLoop()
                .scheduleAtFixedRate(
                        () -> write(channel, KEEP_ALIVE),
                        KEEP_ALIVE_SECONDS,
                        KEEP_ALIVE_SECONDS,
                        TimeUnit.SECONDS);
        channel.closeFuture().addListener(closed -> {
            keepAlive.cancel(false);
            loop.unsubscribe(this);
        });
        opened.complete(channel);
    }

    @Override
    public void pushed(Push push) {
        byte[] event = event(push);
        unsent.addAndGet(event.length);
        lastWrite = lastWrite.thenApply(channel -> {
            channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(event)))
                    .addListener(written -> unsent.addAndGet(-event.length));
            return channel;
        });
    }

    private static void write(Channel channel, byte[] bytes) {
        var unused = channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes)));
    }

    @Override
    public void ended() {
        lastWrite = lastWrite.thenApply(channel -> {
            channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)
                    .addListener(ChannelFutureListener.CLOSE);
            // A client that does not read never receives the last chunk either, so close after a
            // timeout.
            var unused = channel.eventLoop().schedule(() -> closeNow(channel), 1, TimeUnit.SECONDS);
            return channel;
        });
    }

    private static void closeNow(Channel channel) {
        var unused = channel.close();
    }

    @Override
    public long unsentBytes() {
        return unsent.get();
    }

    private static byte[] event(Push push) {
        byte[] cursor = push.event().equals("CURSOR") ? push.block() : null;
        String id =
                cursor == null ? "" : "id: " + new String(cursor, StandardCharsets.UTF_8) + "\n";
        String data = new String(JsonText.bytes(json -> write(json, push)), StandardCharsets.UTF_8);
        String event = push.event().toLowerCase(Locale.ROOT);
        return (id + "event: " + event + "\ndata: " + data + "\n\n")
                .getBytes(StandardCharsets.UTF_8);
    }

    private static void write(JsonGenerator json, Push push) throws IOException {
        byte[] value = push.block();
        switch (push.event()) {
            case "CHANGED", "DELETED" -> {
                String bytes = push.field("bytes");
                json.writeFieldName("key");
                JsonText.writeBytes(
                        json,
                        bytes == null
                                ? push.line().words().get(1).getBytes(StandardCharsets.UTF_8)
                                : KeyText.parse(bytes));
                if (value != null) {
                    json.writeFieldName("value");
                    JsonText.writeBytes(json, value);
                }
                if (push.field("type") != null) {
                    json.writeStringField("type", push.field("type"));
                }
                json.writeStringField("version", push.field("v"));
                if (push.field("until-ms") != null) {
                    json.writeNumberField("until-ms", push.longField("until-ms", 0));
                }
            }
            case "CURSOR" -> json.writeNumberField("behind", push.longField("behind", 0));
            case "GAP" -> json.writeStringField("slots", push.field("slots"));
            default -> json.writeStringField("why", push.line().text());
        }
    }
}
