package io.ringkv.node.server.sync;

import io.ringkv.runtime.process.DaemonThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Sends empty lines until a file begins. Redis' clients skip them, and a replica would time out without them. */
final class Newlines {
    private static final Logger LOG = LoggerFactory.getLogger(Newlines.class);

    @FunctionalInterface
    interface Client {
        void send(String text) throws IOException, InterruptedException;
    }

    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread thread;

    Newlines(Client client, Duration interval) {
        thread = DaemonThreads.create("sync-newlines", () -> send(client, interval));
        thread.start();
    }

    private void send(Client client, Duration interval) {
        try {
            while (!stopped.await(interval.toNanos(), TimeUnit.NANOSECONDS)) {
                client.send("\n");
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("a client has left before its snapshot began", e);
        }
    }

    /** Returns once no further line can be sent. */
    void stop() throws InterruptedException {
        stopped.countDown();
        thread.join();
    }
}
