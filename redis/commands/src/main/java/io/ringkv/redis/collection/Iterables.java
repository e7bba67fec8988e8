package io.ringkv.redis.collection;

import java.util.Iterator;
import java.util.function.Function;

/** Lazy views of ranges. */
public final class Iterables {
    private Iterables() {}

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
