package io.ringkv.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.ringkv.runtime.HttpCaller;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * One HTTP request.
 *
 * @param method such as GET; HEAD is reported as GET
 * @param path as the client sent it, still percent-encoded
 * @param parameters the decoded query parameters
 * @param caller the client, without the credentials in its headers
 */
public record HttpCall(
        String method,
        String path,
        Map<String, List<String>> parameters,
        HttpHeaders headers,
        byte[] body,
        HttpCaller caller) {

    /** Returns the last value of a parameter, or null if it is absent. */
    public @Nullable String parameter(String name) {
        List<String> values = parameters.get(name);
        return values == null ? null : values.get(values.size() - 1);
    }
}
