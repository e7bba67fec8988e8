package io.ringkv.protocol;

/** A request on keys in typed form. Its one implementation is in the Redis module, because it holds Redis commands. */
public non-sealed interface KeyRequest extends AnyRequest {}
