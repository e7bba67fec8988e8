package io.ringkv.client;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

/** The user name and password with which a client logs in. */
public record Credentials(String user, String password) {
    /** Returns the AUTH request. */
    public Request auth() {
        return Request.builder(Verb.AUTH).argument(user).argument(password).build();
    }

    @Override
    public String toString() {
        return "user " + user;
    }
}
