package io.ringkv.client.command.invocation;

import java.io.IOException;
import java.io.InputStream;

/** Replaces a standard input that does not exist. Every read fails, so that no reader mistakes it for empty input. */
public final class NoInput extends InputStream {
    private final String why;

    public NoInput(String why) {
        this.why = why;
    }

    @Override
    public int read() throws IOException {
        throw new IOException(why);
    }

    @Override
    public int read(byte[] into, int from, int count) throws IOException {
        throw new IOException(why);
    }
}
