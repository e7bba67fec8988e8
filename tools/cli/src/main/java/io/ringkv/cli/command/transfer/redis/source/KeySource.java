package io.ringkv.cli.command.transfer.redis.source;

import java.util.List;
import java.util.function.Consumer;

/** Lists keys, page by page. */
public interface KeySource {
    int PAGE_KEYS = 500;

    void forEachPage(Consumer<List<byte[]>> action);

    static KeySource of(List<byte[]> keys) {
        return action -> {
            for (int from = 0; from < keys.size(); from += PAGE_KEYS) {
                action.accept(keys.subList(from, Math.min(keys.size(), from + PAGE_KEYS)));
            }
        };
    }
}
