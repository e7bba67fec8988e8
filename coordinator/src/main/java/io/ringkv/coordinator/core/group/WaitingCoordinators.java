package io.ringkv.coordinator.core.group;

import io.ringkv.coordinator.core.connection.CoordinatorHello;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The coordinators that run but have not been added. They report to every member once a second, so a new leader knows
 * them too.
 */
public final class WaitingCoordinators {
    private static final long EXPIRY_NANOS = 10_000_000_000L;

    private final Supplier<LogGroup> group;
    private final LongSupplier now;

    /** The time of the last report, by {@code ID=HOST:PORT}. */
    private final Map<String, Long> reported = new TreeMap<>();

    public WaitingCoordinators(Supplier<LogGroup> group, LongSupplier now) {
        this.group = group;
        this.now = now;
    }

    /** Handles the {@code HELLO} of a coordinator that has passed the handshake. */
    public void onHello(Request hello) {
        String waiting = CoordinatorHello.waitingIn(hello);
        if (waiting != null) {
            forgetOld();
            reported.put(waiting, now.getAsLong());
        }
    }

    /** Adds a note for each of them to {@code STATUS}. */
    public Reply addedTo(Reply status) {
        forgetOld();
        Reply noted = status;
        for (String waiting : reported.keySet()) {
            if (group.get().members().stream()
                    .noneMatch(member -> waiting.startsWith(member.id() + "="))) {
                noted = noted.withItem(Item.of("NOTE")
                        .withText("a coordinator is running but is not a member, so it cannot"
                                + " replace a failed one; add it: kv coordinators add "
                                + waiting));
            }
        }
        return noted;
    }

    private void forgetOld() {
        reported.values().removeIf(at -> now.getAsLong() - at > EXPIRY_NANOS);
    }
}
