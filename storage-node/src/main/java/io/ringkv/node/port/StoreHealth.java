package io.ringkv.node.port;

/** The state of a data directory's store, determined when it is opened and before the node serves from it. */
public enum StoreHealth {
    /** The store has every write since it was created, so its replicas stay valid. */
    INTACT("whole"),
    /** The store is new and has a new data id. The node has no data yet and counts towards no majority. */
    EMPTY("empty"),
    /**
     * The newest writes may be missing. The node keeps its data, but promises and confirms nothing until the store is
     * brought in sync.
     */
    SUSPECT("doubtful");

    private final String wireName;

    StoreHealth(String wireName) {
        this.wireName = wireName;
    }

    /** Returns the value of {@code --store} in a registration. */
    public String wireName() {
        return wireName;
    }
}
