package io.ringkv.redis.tree;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Work that is done in short steps, so that an event loop can serve other requests in between. */
@FunctionalInterface
public interface Steps {
    Steps NONE = () -> false;

    /** Does the next step. Returns false if there was none; it must not be called again then. */
    boolean step();

    static Steps once(Runnable action) {
        return forEach(List.of(action).iterator(), Runnable::run);
    }

    static <T> Steps forEach(Iterator<T> elements, Consumer<T> action) {
        return () -> {
            boolean hasNext = elements.hasNext();
            if (hasNext) {
                action.accept(elements.next());
            }
            return hasNext;
        };
    }

    /** Does the steps of one element after the other. */
    static <T> Steps ofEach(Iterator<T> elements, Function<T, Steps> stepsOf) {
        return new Steps() {
            private Steps current = NONE;

            @Override
            public boolean step() {
                if (current.step()) {
                    return true;
                }
                boolean hasNext = elements.hasNext();
                current = hasNext ? stepsOf.apply(elements.next()) : NONE;
                return hasNext;
            }
        };
    }

    /** Returns these steps, followed by others that may depend on their result. */
    default Steps then(Supplier<Steps> next) {
        Steps first = this;
        return new Steps() {
            private @Nullable Steps second;

            @Override
            public boolean step() {
                if (second != null) {
                    return second.step();
                }
                second = first.step() ? null : next.get();
                return true;
            }
        };
    }

    default Steps thenRun(Runnable action) {
        return then(() -> once(action));
    }
}
