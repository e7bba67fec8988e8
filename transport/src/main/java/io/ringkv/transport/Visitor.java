package io.ringkv.transport;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

/**
 * A client of the HTTP port, with its credentials.
 *
 * @param address the client's address, without the port
 * @param certified the user name in the client's certificate; empty if it presented none
 * @param auth the user name and password as an {@code AUTH} request; null if the client sent none
 */
public record Visitor(
        String address, String certified, @Nullable Request auth) {
    public static Visitor named(String address, String user, String password) {
        return new Visitor(
                address,
                "",
                Request.builder(Verb.AUTH).argument(user).argument(password).build());
    }
}
