package io.ringkv.coordinator.core.catalog;

import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.model.access.Catalog;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Member;

import java.util.stream.Stream;

/** Warns operators while there are no users. */
public final class AccessWarnings {
    private final Metadata metadata;

    public AccessWarnings(Metadata metadata) {
        this.metadata = metadata;
    }

    public boolean isUnrestricted() {
        return metadata.catalog().isUnprotected();
    }

    public Reply addedTo(Reply status) {

        if (!isUnrestricted()) {
            return status;
        }
        Reply withAccess = status.with("access", "anybody");
        return Stream.concat(
                                metadata.view().members().stream().map(Member::host),
                                metadata.view().coordinators().stream().map(Coordinator::host))
                        .allMatch(AccessWarnings::isLoopback)
                ? withAccess
                : withAccess.withItem(Item.of("NOTE").withText(Catalog.NO_USERS_WARNING));
    }

    private static boolean isLoopback(String host) {
        return host.startsWith("127.") || host.equals("localhost") || host.endsWith("::1");
    }
}
