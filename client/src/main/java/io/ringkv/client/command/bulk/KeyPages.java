package io.ringkv.client.command.bulk;

import io.ringkv.client.KvException;
import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.invocation.CommandException;
import io.ringkv.client.command.invocation.ExitCode;
import io.ringkv.client.command.invocation.Problem;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** Scans keys page by page, so that neither client nor server holds more than one page. */
final class KeyPages {
    private static final int PAGE_KEYS = 1_000;
    private static final int PATIENCE_SECONDS = 2;

    private final Cluster cluster;
    private final Request.Builder scan;
    private final String goOn;
    private String cursor;
    private long count;
    /** Held while a page is processed, so that an interrupted command stops at a page boundary. */
    private final ReentrantLock page = new ReentrantLock();

    /**
     * @param cursor where to start; empty for the first key
     * @param goOn the option with which a command resumes; the cursor is appended to it
     */
    KeyPages(Cluster cluster, Request.Builder scan, String cursor, String goOn) {
        this.cluster = cluster;
        this.scan = scan;
        this.cursor = cursor;
        this.goOn = goOn;
    }

    /** Returns the number of keys read so far. */
    long count() {
        return count;
    }

    /**
     * Called by the shutdown hook: stops further pages, and returns a hint on how to resume. Waits for the current
     * page, unless the output is blocked.
     */
    String interrupted() {
        try {
            if (!page.tryLock(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                return "the last lines may be cut off; start over";
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return whatNext();
    }

    private String whatNext() {
        return cursor.isEmpty()
                ? "nothing was read"
                : count + " keys were read; resume with " + goOn + cursor;
    }

    /** @param limit the maximum number of keys */
    void forEach(long limit, Consumer<List<ListedKey>> taker) {
        boolean more = limit > 0;
        while (more) {
            Reply reply = ask(Math.min(PAGE_KEYS, limit - count));
            byte[] block = reply.block();
            List<ListedKey> keys = block == null ? List.of() : ListedKeys.decode(block);
            page.lock();
            try {
                taker.accept(keys);
                count += keys.size();
                String next = reply.field("cursor");
                more = next != null && count < limit;
                cursor = next == null ? cursor : next;
            } finally {
                page.unlock();
            }
        }
    }

    private Reply ask(long keys) {
        try {
            return cluster.demand(scan.option(Option.CURSOR, cursor)
                    .option(Option.LIMIT, keys)
                    .build());
        } catch (KvException e) {
            throw new CommandException(
                    ExitCode.of(e), Problem.text(e) + (count == 0 ? "" : "; " + whatNext()));
        }
    }
}
