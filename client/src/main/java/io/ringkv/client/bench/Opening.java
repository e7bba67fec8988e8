package io.ringkv.client.bench;

import io.ringkv.transport.tls.ClientTls;

import org.jspecify.annotations.Nullable;

/**
 * How a benchmark connection is set up.
 *
 * @param greeting the login request, whose reply is one line; empty for no login
 * @param tls null for plaintext
 */
public record Opening(byte[] greeting, @Nullable ClientTls tls) {
    /** No TLS and no login. */
    public static final Opening PLAIN = new Opening(new byte[0], null);
}
