package io.ringkv.script.lua;

/** Thrown to yield from a coroutine. Only {@link Machine#resume} catches it. */
@SuppressWarnings("serial")
final class Yield extends RuntimeException {
    final Object[] values;

    Yield(Object[] values) {
        super(null, null, false, false);
        this.values = values;
    }
}
