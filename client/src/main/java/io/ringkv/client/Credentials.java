package io.ringkv.client;

/** The user name and password with which a client logs in. */
public record Credentials(String user, String password) {

    @Override
    public String toString() {
        return "user " + user;
    }
}
