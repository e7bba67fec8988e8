package io.ringkv.model.request;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a Redis client has declared before {@code SYNC} or {@code PSYNC}.
 *
 * @param host where a replica listens; empty for the address that it connects from
 * @param valkeyVersion empty unless it is a Valkey
 */
public record SyncHandshake(Set<SyncOption> options, String host, int port, String valkeyVersion) {
    public static final SyncHandshake NONE =
            new SyncHandshake(EnumSet.noneOf(SyncOption.class), "", 0, "");

    private static final String SUBCOMMAND = "SYNC";
    private static final Pattern REPLICA =
            Pattern.compile("([\\w.:%-]{0,255})/([0-9]{1,5})/([\\w.-]{0,40})");

    public SyncHandshake {
        options = Collections.unmodifiableSet(new TreeSet<>(options));
    }

    public boolean has(SyncOption option) {
        return options.contains(option);
    }

    public SyncHandshake with(SyncOption option) {
        Set<SyncOption> all = EnumSet.of(option);
        all.addAll(options);
        return new SyncHandshake(all, host, port, valkeyVersion);
    }

    public SyncHandshake withAddress(String newHost, int newPort) {
        return new SyncHandshake(options, newHost, newPort, valkeyVersion);
    }

    public SyncHandshake withValkeyVersion(String version) {
        return new SyncHandshake(options, host, port, version);
    }

    /** Whether the texts are fit for a log, and for the lines of {@code INFO}. */
    public boolean isValid() {
        return REPLICA.matcher(replica()).matches();
    }

    private String replica() {
        return host + "/" + port + "/" + valkeyVersion;
    }

    /** Returns the request that makes the node send the snapshot on the same connection. */
    public Request toRequest() {
        return Request.builder(Verb.BACKUP)
                .argument(SUBCOMMAND)
                .argument(SyncOption.text(options))
                .argument(replica())
                .build();
    }

    /** Returns null for any other request. */
    public static @Nullable SyncHandshake of(Request request) {
        if (request.verb() != Verb.BACKUP
                || request.argumentCount() != 3
                || !request.argument(0).equals(SUBCOMMAND)) {
            return null;
        }
        Matcher replica = REPLICA.matcher(request.argument(2));
        return replica.matches()
                ? new SyncHandshake(
                        Stream.of(SyncOption.values())
                                .filter(option -> option.isIn(request.argument(1)))
                                .collect(Collectors.toCollection(TreeSet::new)),
                        replica.group(1),
                        Integer.parseInt(replica.group(2)),
                        replica.group(3))
                : null;
    }
}
