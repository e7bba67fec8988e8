package io.ringkv.model;

import io.ringkv.node.core.NodeCore;

/** Breaks the rule that the model depends on no server. */
public final class Trespasser {
    private Trespasser() {}

    public static String name(NodeCore core) {
        return core.describe(0);
    }
}
