package io.ringkv.http;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;

import java.util.List;
import java.util.Map;

/**
 * Validates the query parameters of a request. An invalid one throws an {@link IllegalArgumentException}, whose message
 * is for the client and names the parameter as written.
 */
final class Parameters {
    /** Hints for text protocol options that are spelled differently in HTTP. */
    private static final Map<String, String> ADVICE = Map.of(
            "db", "; write database=1",
            "if", "; send a condition as a header: If-None-Match: * or If-Match");

    private Parameters() {}

    /** Rejects an unknown parameter, since the client expects it to have an effect. */
    static void check(HttpCall httpRequest, String... known) {
        for (String name : httpRequest.parameters().keySet()) {
            if (!List.of(known).contains(name)) {
                throw new IllegalArgumentException("nothing was applied: '" + name
                        + "' is not a parameter of this request, which accepts "
                        + (known.length == 0 ? "none" : String.join(", ", known))
                        + ADVICE.getOrDefault(name, ""));
            }
        }
    }

    /** Copies a parameter, if present, to the corresponding protocol option. */
    static void copy(HttpCall from, String parameter, Request.Builder to, Option option) {
        String value = from.parameter(parameter);
        if (value == null) {
            return;
        }
        if (!option.kind().accepts(value)) {
            throw new IllegalArgumentException(
                    parameter + " " + option.kind().expectation() + ", not '" + value + "'");
        }
        to.option(option, value);
    }
}
