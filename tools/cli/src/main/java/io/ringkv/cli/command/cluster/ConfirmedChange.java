package io.ringkv.cli.command.cluster;

import io.ringkv.client.KvException;
import io.ringkv.protocol.ErrorCode;

import org.jspecify.annotations.Nullable;

import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Applies a change that coordinators accept only in the epoch in which the user saw the state and confirmed it. */
public final class ConfirmedChange {
    /** An attempt fails only if the cluster changes between the read and the change. */
    private static final int ATTEMPTS_MAX = 20;

    private ConfirmedChange() {}

    /**
     * Reads the state, asks the user to confirm, and sends the change. If the epoch has changed meanwhile, as when
     * slots move, it starts over. The user must confirm again only if the state differs.
     */
    public static <S, R> R confirmAndApply(
            Supplier<S> read, BiPredicate<S, S> same, Consumer<S> confirm, Function<S, R> change) {
        @Nullable S confirmed = null;
        for (int tries = 1; ; tries++) {
            S state = read.get();
            if (confirmed == null || !same.test(state, confirmed)) {
                confirm.accept(state);
                confirmed = state;
            }
            try {
                return change.apply(state);
            } catch (KvException e) {
                if (tries == ATTEMPTS_MAX || !e.code().equals(ErrorCode.BAD_ARGUMENT.name())) {
                    throw e;
                }
            }
        }
    }
}
