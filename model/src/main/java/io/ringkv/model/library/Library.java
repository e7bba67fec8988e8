package io.ringkv.model.library;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** A library of {@code FUNCTION LOAD}: its Lua source, and the functions that the source registers. */
public record Library(String name, byte[] source, List<Function> functions) {
    /** A registered function. Its strings have one character per byte. */
    public record Function(String name, @Nullable String description, List<String> flags) {}
}
