package io.ringkv.coordinator.core.users;

import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Member;

import java.util.stream.Stream;

/**
 * Tells operators while anybody may do everything, which matters less if only programs of one machine reach the ports; and
 * while the users can be bypassed.
 */
public final class OpenDoor {
    private final Metadata metadata;
    private final boolean hasSecret;

    public OpenDoor(Metadata metadata, String secret) {
        this.metadata = metadata;
        this.hasSecret = !secret.isEmpty();
    }

    /** Whether these users keep anybody out, and a local program could get past them. */
    boolean canBeBypassed(Users users) {
        return !hasSecret && !users.letAnybodyIn();
    }

    public boolean isOpen() {
        return metadata.users().letAnybodyIn();
    }

    public Reply addedTo(Reply status) {
        if (canBeBypassed(metadata.users())) {
            return status.withItem(Item.of("NOTE").withText(Users.NOTICE_OF_NO_SECRET));
        }
        if (!isOpen()) {
            return status;
        }
        Reply told = status.with("access", "anybody");
        return Stream.concat(
                                metadata.view().members().stream().map(Member::host),
                                metadata.view().coordinators().stream().map(Coordinator::host))
                        .allMatch(OpenDoor::isLoopback)
                ? told
                : told.withItem(Item.of("NOTE").withText(Users.NOTICE_OF_NONE));
    }

    private static boolean isLoopback(String host) {
        return host.startsWith("127.") || host.equals("localhost") || host.endsWith("::1");
    }
}
