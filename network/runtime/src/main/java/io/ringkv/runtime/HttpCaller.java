package io.ringkv.runtime;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

/**
 * A client of the HTTP port, with its credentials.
 *
 * @param address the client's address, without the port
 * @param certificateUser the user name in the client's certificate; empty if it presented none
 * @param auth the user name and password as an {@code AUTH} request; null if the client sent none
 */
public record HttpCaller(
        String address, String certificateUser, @Nullable Request auth) {
    public static HttpCaller withPassword(String address, String user, String password) {
        return new HttpCaller(
                address,
                "",
                Request.builder(Verb.AUTH).argument(user).argument(password).build());
    }
}
