package io.ringkv.http;

import io.netty.handler.codec.http.HttpHeaders;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * One HTTP request.
 *
 * @param method such as GET; HEAD is reported as GET
 * @param path as the client sent it, still percent-encoded
 * @param parameters the decoded query parameters
 * @param address the client's IP address
 * @param certifiedUser the user named by the client certificate; empty if there is none
 */
public record HttpCall(
        String method,
        String path,
        Map<String, List<String>> parameters,
        HttpHeaders headers,
        byte[] body,
        String address,
        String certifiedUser) {

    /** Returns the last value of a parameter, or null if it is absent. */
    public @Nullable String parameter(String name) {
        List<String> values = parameters.get(name);
        return values == null ? null : values.get(values.size() - 1);
    }
}
