package io.ringkv.integration.faults;

import java.io.IOException;

/** Detects that stdin has closed, which tells a client process to finish. */
final class EndOfInput {
    private volatile boolean reached;

    EndOfInput() {
        Thread thread = new Thread(this::await, "end-of-input");
        thread.setDaemon(true);
        thread.start();
    }

    private void await() {
        try {
            while (System.in.read() >= 0) {
                // The input is never used.
            }
        } catch (IOException e) {
            // An error counts as the end of the input.
        }
        reached = true;
    }

    boolean reached() {
        return reached;
    }
}
