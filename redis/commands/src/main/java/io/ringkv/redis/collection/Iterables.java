package io.ringkv.redis.collection;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Function;
import java.util.function.Predicate;

/** Lazy views of ranges. */
public final class Iterables {
    private Iterables() {}

    public static <T> Iterable<T> filter(Iterable<T> source, Predicate<T> condition) {
        return () -> new Iterator<>() {
            private final Iterator<T> elements = source.iterator();
            private @Nullable T found;

            @Override
            public boolean hasNext() {
                while (found == null && elements.hasNext()) {
                    T element = elements.next();
                    found = condition.test(element) ? element : null;
                }
                return found != null;
            }

            @Override
            public T next() {
                T element = hasNext() ? found : null;
                if (element == null) {
                    throw new NoSuchElementException();
                }
                found = null;
                return element;
            }
        };
    }

    public static <A, B> Iterable<B> map(Iterable<A> source, Function<A, B> function) {
        return () -> new Iterator<>() {
            private final Iterator<A> elements = source.iterator();

            @Override
            public boolean hasNext() {
                return elements.hasNext();
            }

            @Override
            public B next() {
                return function.apply(elements.next());
            }
        };
    }
}
