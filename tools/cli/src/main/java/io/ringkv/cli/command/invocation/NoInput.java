package io.ringkv.cli.command.invocation;

import java.io.IOException;
import java.io.InputStream;

/** Replaces a standard input that does not exist. Every read fails, so that no reader mistakes it for empty input. */
public final class NoInput extends InputStream {
    private final String reason;

    public NoInput(String reason) {
        this.reason = reason;
    }

    @Override
    public int read() throws IOException {
        throw new IOException(reason);
    }

    @Override
    public int read(byte[] into, int from, int count) throws IOException {
        throw new IOException(reason);
    }
}
