package io.ringkv.script;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** What a library has passed to {@code redis.register_function}. Strings have one character per byte. */
public record RegisteredFunction(String name, @Nullable String description, List<String> flags) {}
