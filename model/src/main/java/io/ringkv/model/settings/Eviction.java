package io.ringkv.model.settings;

import org.jspecify.annotations.Nullable;

import java.util.Locale;
import java.util.stream.Stream;

/** Which keys a full store evicts to make space. The policy names are those of Redis. */
public enum Eviction {
    /** Puts are refused while the store is full. */
    NOEVICTION(Order.NONE, false),
    ALLKEYS_LRU(Order.LRU, false),
    VOLATILE_LRU(Order.LRU, true),
    ALLKEYS_LFU(Order.LFU, false),
    VOLATILE_LFU(Order.LFU, true),
    ALLKEYS_RANDOM(Order.RANDOM, false),
    VOLATILE_RANDOM(Order.RANDOM, true),
    VOLATILE_TTL(Order.TTL, true);

    /** Which keys go first: the least recently used, the least frequently used, any, or those that expire first. */
    public enum Order {
        NONE,
        LRU,
        LFU,
        RANDOM,
        TTL
    }

    private final Order order;
    private final boolean isVolatile;

    Eviction(Order order, boolean isVolatile) {
        this.order = order;
        this.isVolatile = isVolatile;
    }

    /** Returns the policy with this {@link #optionName}, in any case; null if there is none. */
    public static @Nullable Eviction named(String name) {
        return Stream.of(values())
                .filter(policy -> policy.optionName().equalsIgnoreCase(name))
                .findFirst()
                .orElse(null);
    }

    public Order order() {
        return order;
    }

    /** Whether only keys with a TTL are evicted. */
    public boolean isVolatile() {
        return isVolatile;
    }

    /** Returns the name as options and Redis clients write it. */
    public String optionName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
