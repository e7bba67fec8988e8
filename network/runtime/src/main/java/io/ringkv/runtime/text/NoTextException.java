package io.ringkv.runtime.text;

import java.io.IOException;

/** Thrown if a line is not valid text. The message names the line, its probable encoding, and what to do. */
public final class NoTextException extends IOException {
    private static final long serialVersionUID = 1;

    NoTextException(int line, String why) {
        super("line " + line + " " + why);
    }
}
