package io.ringkv.protocol.request;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.Collection;
import java.util.stream.Collectors;

/** What a Redis client has said about the snapshot that it wants from {@code SYNC}. */
public enum SyncOption {
    /** It accepts a file of unknown length, which ends with a mark. */
    END_MARK,
    ONLY_FUNCTIONS,
    /** It collects one file from each node, as from a Redis Cluster. */
    ONLY_OWN_SLOTS,
    /** It would expect the later writes too. */
    REPLICA;

    private static final String SUBCOMMAND = "SYNC";

    /** Returns the request that makes the node send the snapshot on the same connection. */
    public static Request request(Collection<SyncOption> options) {
        return Request.builder(Verb.BACKUP)
                .argument(SUBCOMMAND)
                .argument(options.stream()
                        .map(SyncOption::name)
                        .collect(Collectors.joining(",", "[", "]")))
                .build();
    }

    public static boolean isSync(Request request) {
        return request.verb() == Verb.BACKUP
                && request.argumentCount() == 2
                && request.argument(0).equals(SUBCOMMAND);
    }

    /** @param options the second argument of a {@link #request} */
    public boolean isIn(String options) {
        return options.contains(name());
    }
}
