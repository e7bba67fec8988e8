package io.ringkv.coordinator.core.users;

import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Member;

import java.util.stream.Stream;

/**
 * Warns operators while access is unrestricted, which matters less if all ports are on loopback; and while access
 * control can be bypassed because there is no cluster secret.
 */
public final class AccessWarnings {
    private final Metadata metadata;
    private final boolean hasSecret;

    public AccessWarnings(Metadata metadata, String secret) {
        this.metadata = metadata;
        this.hasSecret = !secret.isEmpty();
    }

    /** Whether these users restrict access, but a local program could bypass them because there is no secret. */
    boolean canBeBypassed(Users users) {
        return !hasSecret && !users.isUnprotected();
    }

    public boolean isUnrestricted() {
        return metadata.users().isUnprotected();
    }

    public Reply addedTo(Reply status) {
        if (canBeBypassed(metadata.users())) {
            return status.withItem(Item.of("NOTE").withText(Users.NO_SECRET_WARNING));
        }
        if (!isUnrestricted()) {
            return status;
        }
        Reply withAccess = status.with("access", "anybody");
        return Stream.concat(
                                metadata.view().members().stream().map(Member::host),
                                metadata.view().coordinators().stream().map(Coordinator::host))
                        .allMatch(AccessWarnings::isLoopback)
                ? withAccess
                : withAccess.withItem(Item.of("NOTE").withText(Users.NO_USERS_WARNING));
    }

    private static boolean isLoopback(String host) {
        return host.startsWith("127.") || host.equals("localhost") || host.endsWith("::1");
    }
}
