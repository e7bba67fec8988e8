package io.ringkv.http;

import io.netty.channel.Channel;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The response to one HTTP request. The body must not be modified afterwards.
 *
 * @param streamer streams the body for as long as the connection lasts; null for a complete body
 */
public record HttpReply(
        int status,
        String type,
        byte[] body,
        Map<String, String> headers,
        @Nullable Consumer<Channel> streamer) {
    private static final String TEXT = "text/plain; charset=utf-8";

    public static HttpReply of(int status, String type, byte[] body) {
        return new HttpReply(status, type, body, Map.of(), null);
    }

    /** Returns a streaming response. */
    static HttpReply streaming(String type, Consumer<Channel> streamer) {
        return new HttpReply(200, type, new byte[0], Map.of(), streamer);
    }

    /** Returns a one-line plain text response. */
    public static HttpReply text(int status, String line) {
        return of(status, TEXT, (line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    static HttpReply empty(int status) {
        return of(status, TEXT, new byte[0]);
    }

    static HttpReply methodNotAllowed() {
        return text(405, "only GET and HEAD are allowed here").with("Allow", "GET, HEAD");
    }

    /** Whether the status allows a body. */
    boolean hasBody() {
        return status != 204 && status != 304;
    }

    public HttpReply with(String header, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(header, value);
        return new HttpReply(status, type, body, more, streamer);
    }
}
