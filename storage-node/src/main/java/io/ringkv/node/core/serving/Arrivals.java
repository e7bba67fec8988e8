package io.ringkv.node.core.serving;

import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.primary.RoleTable;
import io.ringkv.node.core.request.Operation;
import io.ringkv.node.core.rows.Rows;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Gathers requests of one turn, to bring what they need into the processor's cache together. Served one by one, each waits for the
 * memory several times, which is half of what a GET costs. In the short loops here no read depends on the one before, so the
 * processor waits for many at once. To the rest of the node, the requests have merely arrived later in the turn.
 */
final class Arrivals {
    private static final int GATHERED_MAX = 32;

    private final RoleTable roles;
    private final Rows rows;
    private final List<Operation> gathered = new ArrayList<>(GATHERED_MAX);

    /** The compiler would drop reads whose results go nowhere. */
    @SuppressWarnings("UnusedVariable")
    private long sum;

    Arrivals(RoleTable roles, Rows rows) {
        this.roles = roles;
        this.rows = rows;
    }

    /** Returns whether there is room for another one. */
    boolean add(Operation operation) {
        gathered.add(operation);
        return gathered.size() < GATHERED_MAX;
    }

    boolean isEmpty() {
        return gathered.isEmpty();
    }

    /** Passes all on, in their order. */
    void release(Consumer<Operation> next) {
        if (gathered.size() > 1) {
            prefetch();
        }
        for (int i = 0; i < gathered.size(); i++) {
            next.accept(gathered.get(i));
        }
        gathered.clear();
    }

    private void prefetch() {
        long read = 0;
        for (int i = 0; i < gathered.size(); i++) {
            Operation operation = gathered.get(i);
            PrimaryRole role = roles.of(operation.slot());
            read += role == null ? 0 : role.touch() + rows.touchPlace(operation.key());
        }
        for (int i = 0; i < gathered.size(); i++) {
            Operation operation = gathered.get(i);
            PrimaryRole role = roles.of(operation.slot());
            if (role != null) {
                read += rows.touchRow(operation.key());
                read += operation.isWrite() ? role.touchForWrite() : 0;
            }
        }
        sum += read;
    }
}
