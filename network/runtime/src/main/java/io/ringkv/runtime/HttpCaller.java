package io.ringkv.runtime;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

/**
 * A client of the HTTP port, with its credentials.
 *
 * @param address the client's address, without the port
 * @param isLocal whether it is a program of this machine
 * @param certificateUser the user name in the client's certificate; empty if it presented none
 * @param auth the user name and password as an {@code AUTH} request; null if the client sent none
 */
public record HttpCaller(
        String address,
        boolean isLocal,
        String certificateUser,
        @Nullable Request auth) {
    public HttpCaller withPassword(String user, String password) {
        return new HttpCaller(
                address,
                isLocal,
                "",
                Request.builder(Verb.AUTH).argument(user).argument(password).build());
    }
}
