package io.ringkv.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates an HTTP key request into a protocol request. An invalid request throws an {@link
 * IllegalArgumentException}, whose message is for the client.
 */
final class KeyRequests {
    static final String LIST_PATH = "/v1/keys";
    private static final String KEY_PREFIX = LIST_PATH + "/";
    private static final String BASE64_KEY_PREFIX = "/v1/keys64/";
    private static final int KEYS_MAX = 1_000;
    private static final Pattern ETAG = Pattern.compile("\"([0-9]+\\.[0-9]+)\"");

    private KeyRequests() {}

    static boolean isKeyPath(String path) {
        return path.equals(LIST_PATH)
                || path.startsWith(KEY_PREFIX)
                || path.startsWith(BASE64_KEY_PREFIX);
    }

    static Request of(HttpCall httpRequest) {
        if (httpRequest.path().equals(LIST_PATH)) {
            return list(httpRequest);
        }
        if (httpRequest.headers().contains(HttpHeaderNames.CONTENT_RANGE)) {
            throw new IllegalArgumentException(
                    "Content-Range is not supported; send the complete value");
        }
        Request.Builder request = switch (httpRequest.method()) {
            case "PUT" -> Request.builder(Verb.PUT).value(httpRequest.body());
            case "DELETE" -> Request.builder(Verb.DELETE);
            default -> Request.builder(Verb.GET);
        };
        request.key(key(httpRequest.path()));
        if (httpRequest.method().equals("PUT")) {
            Parameters.check(httpRequest, "level", "database", "ttl");
            Parameters.copy(httpRequest, "ttl", request, Option.TTL);
        } else {
            Parameters.check(httpRequest, "level", "database");
        }
        Parameters.copy(httpRequest, "level", request, Option.LEVEL);
        Parameters.copy(httpRequest, "database", request, Option.DB);
        String condition = httpRequest.method().equals("GET") ? null : condition(httpRequest);
        if (condition != null) {
            request.option(Option.IF, condition);
        }
        Request built = request.build();
        if (built.nanosOption(Option.TTL, 1) == 0) {
            throw new IllegalArgumentException(
                    "ttl must be at least 1ms; use DELETE to remove a key now, or omit ttl for a key that never expires");
        }
        return built;
    }

    private static Request list(HttpCall httpRequest) {
        Parameters.check(httpRequest, "prefix", "limit", "cursor", "database", "type");
        String limit = httpRequest.parameter("limit");
        if (limit != null && !limit.matches("[1-9][0-9]{0,8}")) {
            throw new IllegalArgumentException("limit must be a positive integer, not " + limit);
        }
        Request.Builder request = Request.builder(Verb.SCAN)
                .option(Option.PACKED)
                .option(
                        Option.LIMIT,
                        limit == null ? KEYS_MAX : Math.min(KEYS_MAX, Long.parseLong(limit)));
        String cursor = httpRequest.parameter("cursor");
        if (cursor != null && !cursor.isEmpty()) {
            request.option(Option.CURSOR, UrlCursor.parse(cursor));
        }
        Parameters.copy(httpRequest, "database", request, Option.DB);
        Parameters.copy(httpRequest, "type", request, Option.TYPE);
        String prefix = httpRequest.parameter("prefix");
        if (prefix != null && !prefix.isEmpty()) {
            request.argument(prefix);
        }
        return request.build();
    }

    /** Returns the write's condition; null for none. */
    private static @Nullable String condition(HttpCall httpRequest) {
        String match = httpRequest.headers().get(HttpHeaderNames.IF_MATCH);
        String noneMatch = httpRequest.headers().get(HttpHeaderNames.IF_NONE_MATCH);
        if (noneMatch != null) {
            if (!noneMatch.trim().equals("*") || match != null) {
                throw new IllegalArgumentException(
                        "a write accepts If-None-Match: * for an absent key, or If-Match");
            }
            return "absent";
        }
        if (match == null || match.trim().equals("*")) {
            return match == null ? null : "present";
        }
        return versions(httpRequest).get(0);
    }

    /** Returns the versions in the {@code If-Match} of a write; none without the header, or for {@code *}. */
    static List<String> versions(HttpCall httpRequest) {
        String match = String.join(",", httpRequest.headers().getAll(HttpHeaderNames.IF_MATCH));
        if (!httpRequest.headers().contains(HttpHeaderNames.IF_MATCH)
                || match.trim().equals("*")) {
            return List.of();
        }
        List<String> versions = new ArrayList<>();
        for (String tag : match.split(",", -1)) {
            Matcher version = ETAG.matcher(tag.trim());
            if (!version.matches()) {
                throw new IllegalArgumentException(
                        "If-Match takes ETags exactly as the server returned them, such as \"17.812\", or *");
            }
            versions.add(version.group(1));
        }
        return versions;
    }

    /** Whether a header with ETags matches this version. */
    static boolean matchesETag(@Nullable String tags, @Nullable String version) {
        return tags != null
                && (tags.trim().equals("*")
                        || Arrays.stream(tags.split(","))
                                .anyMatch(tag -> tag.trim()
                                        .replaceFirst("^W/", "")
                                        .equals("\"" + version + "\"")));
    }

    private static byte[] key(String path) {
        if (path.startsWith(BASE64_KEY_PREFIX)) {
            return Base64.getUrlDecoder().decode(path.substring(BASE64_KEY_PREFIX.length()));
        }
        return percentDecoded(path.substring(KEY_PREFIX.length()));
    }

    /** Decodes the key once, and leaves everything else as it is: a slash or two dots are part of the key. */
    private static byte[] percentDecoded(String text) {
        ByteArrayOutputStream key = new ByteArrayOutputStream(text.length());
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] != '%') {
                key.write(bytes[i]);
            } else if (i + 2 < bytes.length
                    && HexFormat.isHexDigit(bytes[i + 1])
                    && HexFormat.isHexDigit(bytes[i + 2])) {
                key.write(HexFormat.fromHexDigits(text, i + 1, i + 3));
                i += 2;
            } else {
                throw new IllegalArgumentException(
                        "in the key a percent sign is written as %25, and other bytes as % with two hex digits");
            }
        }
        return key.toByteArray();
    }
}
