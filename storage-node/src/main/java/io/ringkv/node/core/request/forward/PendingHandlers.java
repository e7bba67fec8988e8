package io.ringkv.node.core.request.forward;

import io.ringkv.node.core.cluster.peer.Peer;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The handlers of the requests in flight on one connection. Their ids are consecutive, so they are kept in pages. */
final class PendingHandlers {

    private static final int PAGE_SIZE = 128;

    private static final class Page {
        final long number;
        final Peer.@Nullable ReplyHandler[] handlers = new Peer.ReplyHandler[PAGE_SIZE];
        int removed;

        Page(long number) {
            this.number = number;
        }
    }

    private final Map<Long, Page> pages = new LinkedHashMap<>();
    private Page newest = new Page(-1);
    private Page lastUsed = newest;
    private long nextId;

    long nextId() {
        return nextId;
    }

    void add(Peer.ReplyHandler handler) {
        if (nextId % PAGE_SIZE == 0) {
            newest = new Page(nextId / PAGE_SIZE);
            pages.put(newest.number, newest);
        }
        newest.handlers[(int) (nextId++ % PAGE_SIZE)] = handler;
    }

    Peer.@Nullable ReplyHandler remove(long id) {
        Page page = lastUsed.number == id / PAGE_SIZE ? lastUsed : pages.get(id / PAGE_SIZE);
        if (page == null || id < 0) {
            return null;
        }
        lastUsed = page;
        int index = (int) (id % PAGE_SIZE);
        Peer.ReplyHandler handler = page.handlers[index];
        page.handlers[index] = null;
        if (handler != null && ++page.removed == PAGE_SIZE) {
            pages.remove(page.number);
        }
        return handler;
    }

    /** Removes all handlers, and tells them in order that the connection is lost. */
    void loseAll() {
        for (long number : List.copyOf(pages.keySet())) {
            for (int i = 0; i < PAGE_SIZE; i++) {
                Peer.ReplyHandler handler = remove(number * PAGE_SIZE + i);
                if (handler != null) {
                    handler.lost();
                }
            }
        }
    }
}
