package io.ringkv.http.console;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.process.DaemonThreads;
import io.ringkv.runtime.stats.CommandCounts;
import io.ringkv.runtime.stats.Latencies;
import io.ringkv.runtime.stats.ProcessInfo;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/** Adds a sample to a node's {@code HISTORY} every few seconds. It has its own thread, because the disk may hang. */
public final class HistorySampler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HistorySampler.class);
    private static final int PERIOD_SECONDS = 3;

    private final ServerLoop loop;
    private final LongSupplier diskFreeBytes;
    private final ScheduledExecutorService thread = DaemonThreads.scheduler("history");

    public HistorySampler(ServerLoop loop, LongSupplier diskFreeBytes) {
        this.loop = loop;
        this.diskFreeBytes = diskFreeBytes;
    }

    public void start() {
        var unused = thread.scheduleWithFixedDelay(
                this::trySample, PERIOD_SECONDS, PERIOD_SECONDS, TimeUnit.SECONDS);
    }

    private void trySample() {
        try {
            loop.activity().history().add(sample());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | RuntimeException e) {
            LOG.debug("the history has a gap", e);
        }
    }

    private Item sample() throws InterruptedException, ExecutionException, TimeoutException {
        Reply stats = ask(Request.of(Verb.STATS));
        Reply commands = info(CommandCounts.SECTION);
        Runtime runtime = Runtime.getRuntime();
        return Item.of("SAMPLE")
                .with("requests", commands.longField(CommandCounts.REQUESTS_FIELD, 0))
                .with("p99-us", info(Latencies.SECTION).longField("p99-us", 0))
                .with("keys-primary", item(stats, "keys-primary"))
                .with("clients", item(info(ProcessInfo.SECTION), "clients"))
                .with("heap-bytes", runtime.totalMemory() - runtime.freeMemory())
                .with("disk-bytes", item(stats, "bytes-on-disk"))
                .with("disk-free-bytes", diskFreeBytes.getAsLong());
    }

    private Reply info(String section)
            throws InterruptedException, ExecutionException, TimeoutException {
        return ask(Request.builder(Verb.INFO).argument(section).build());
    }

    private Reply ask(Request request)
            throws InterruptedException, ExecutionException, TimeoutException {
        Reply reply = loop.submit(request).get(PERIOD_SECONDS, TimeUnit.SECONDS);
        if (reply.isError()) {
            throw new IllegalStateException(reply.text());
        }
        return reply;
    }

    private static long item(Reply reply, String name) {
        return reply.items().stream()
                .filter(item -> item.word(0).equals(name))
                .mapToLong(item -> Long.parseLong(item.word(1)))
                .sum();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
