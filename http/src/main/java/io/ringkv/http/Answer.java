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
 * @param rest streams the body for as long as the connection lasts; null for a complete body
 */
public record Answer(
        int status,
        String type,
        byte[] body,
        Map<String, String> headers,
        @Nullable Consumer<Channel> rest) {
    private static final String TEXT = "text/plain; charset=utf-8";

    public static Answer of(int status, String type, byte[] body) {
        return new Answer(status, type, body, Map.of(), null);
    }

    /** Returns a streaming response. */
    static Answer endless(String type, Consumer<Channel> rest) {
        return new Answer(200, type, new byte[0], Map.of(), rest);
    }

    /** Returns a one-line plain text response. */
    public static Answer text(int status, String line) {
        return of(status, TEXT, (line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    static Answer empty(int status) {
        return of(status, TEXT, new byte[0]);
    }

    static Answer onlyGet() {
        return text(405, "only GET and HEAD are known here").with("Allow", "GET, HEAD");
    }

    /** Whether the status allows a body. */
    boolean hasBody() {
        return status != 204 && status != 304;
    }

    public Answer with(String header, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(header, value);
        return new Answer(status, type, body, more, rest);
    }
}
