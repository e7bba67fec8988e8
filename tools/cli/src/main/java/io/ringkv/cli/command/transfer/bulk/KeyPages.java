package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.client.KvException;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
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
    private static final int LOCK_TIMEOUT_SECONDS = 2;

    private final ClusterClient cluster;
    private final Request.Builder scan;
    private final String resumeOption;
    private String cursor;
    private long count;
    /** Held while a page is processed, so that an interrupted command stops at a page boundary. */
    private final ReentrantLock pageLock = new ReentrantLock();

    /**
     * @param cursor where to start; empty for the first key
     * @param resumeOption the option with which a command resumes; the cursor is appended to it. Empty if it cannot
     */
    KeyPages(ClusterClient cluster, Request.Builder scan, String cursor, String resumeOption) {
        this.cluster = cluster;
        this.scan = scan;
        this.cursor = cursor;
        this.resumeOption = resumeOption;
    }

    /** Returns the number of keys read so far. */
    long count() {
        return count;
    }

    /**
     * Called by the shutdown hook: stops further pages, and returns a hint on how to resume. Waits for the current
     * page, unless the output is blocked.
     */
    String stopAndGetResumeHint() {
        try {
            if (!pageLock.tryLock(LOCK_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                return "the last lines may be cut off; start over";
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return resumeHint();
    }

    private String resumeHint() {
        if (resumeOption.isEmpty()) {
            return "the file is incomplete; start over";
        }
        return cursor.isEmpty()
                ? "nothing was read"
                : count + " keys were read; resume with " + resumeOption + cursor;
    }

    /** @param limit the maximum number of keys */
    void forEach(long limit, Consumer<List<ListedKey>> consumer) {
        boolean more = limit > 0;
        while (more) {
            Reply reply = fetchPage(Math.min(PAGE_KEYS, limit - count));
            byte[] block = reply.block();
            List<ListedKey> keys = block == null ? List.of() : ListedKeys.decode(block);
            pageLock.lock();
            try {
                consumer.accept(keys);
                count += keys.size();
                String next = reply.field("cursor");
                more = next != null && count < limit;
                cursor = next == null ? cursor : next;
            } finally {
                pageLock.unlock();
            }
        }
    }

    private Reply fetchPage(long keys) {
        try {
            return cluster.sendChecked(scan.option(Option.CURSOR, cursor)
                    .option(Option.LIMIT, keys)
                    .build());
        } catch (KvException e) {
            throw new CommandException(
                    ExitCode.of(e),
                    FailureMessage.text(e) + (count == 0 ? "" : "; " + resumeHint()));
        }
    }
}
