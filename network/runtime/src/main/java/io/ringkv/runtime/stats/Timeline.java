package io.ringkv.runtime.stats;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The newest items of some kind, each with a number and a time. Thread-safe. */
public final class Timeline {
    public static final String NUMBER = "number";
    public static final String AT_MS = "at-ms";

    private static final int ITEMS_MAX = 200;

    private final Deque<Item> newest = new ArrayDeque<>();
    private long count;

    public synchronized void add(Item item) {
        if (newest.size() == ITEMS_MAX) {
            newest.removeLast();
        }
        newest.addFirst(item.with(NUMBER, ++count).with(AT_MS, System.currentTimeMillis()));
    }

    /** Lists the items, newest first. The request's argument is their maximum age in seconds. */
    public synchronized Reply reply(Request request) {
        if (request.arguments().isEmpty()) {
            return Reply.ok().withItems(List.copyOf(newest));
        }
        if (!request.argument(0).matches("[0-9]{1,9}")) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT,
                    request.verb() + " needs a whole number: how many seconds to go back");
        }
        long fromMs = System.currentTimeMillis() - 1_000 * Long.parseLong(request.argument(0));
        return Reply.ok()
                .withItems(newest.stream()
                        .takeWhile(item -> item.longField(AT_MS, 0) >= fromMs)
                        .toList());
    }
}
