package io.ringkv.search.aggregate;

/** A property to sort by. */
record SortKey(int property, boolean isDescending) {
    /** A missing value is last in both directions. */
    int compare(Value one, Value other) {
        return isDescending && !one.isNull() && !other.isNull()
                ? other.compareTo(one)
                : one.compareTo(other);
    }
}
