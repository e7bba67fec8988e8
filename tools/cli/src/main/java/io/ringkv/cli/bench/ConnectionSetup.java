package io.ringkv.cli.bench;

import io.ringkv.transport.tls.ClientTls;

import org.jspecify.annotations.Nullable;

/**
 * How a benchmark connection is set up.
 *
 * @param loginRequest the login request, whose reply is one line; empty for no login
 * @param tls null for plaintext
 */
public record ConnectionSetup(byte[] loginRequest, @Nullable ClientTls tls) {}
