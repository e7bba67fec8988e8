package io.ringkv.redis.json;

import io.ringkv.redis.wire.RespException;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Adds and removes the members of one object in the order of Redis, where the last member takes the place of a removed one.
 * A linked map cannot do that, so the order is kept here until {@link #finish}. An object in pages keeps it itself.
 */
final class MemberOrder {
    /** The order in which Redis deletes several members: names ascending, then those that look like indexes descending. */
    static final Comparator<String> OF_DELETION = (a, b) -> {
        if (isIndex(a) && isIndex(b)) {
            return new BigInteger(b).compareTo(new BigInteger(a));
        }
        return isIndex(a) == isIndex(b) ? JsonNode.compare(a, b) : isIndex(a) ? 1 : -1;
    };

    private static final int INDEX_DIGITS_MAX = 19;

    private final Map<String, JsonNode> members;
    private final List<String> names = new ArrayList<>();

    /** Empty until the first removal, before which the map has the right order. */
    private final Map<String, Integer> positions = new LinkedHashMap<>();

    private final Cost cost;

    MemberOrder(Map<String, JsonNode> members, Cost cost) {
        this.members = members;
        this.cost = cost;
    }

    private static boolean isIndex(String name) {
        return !name.isEmpty()
                && name.length() <= INDEX_DIGITS_MAX
                && name.chars().allMatch(character -> character >= '0' && character <= '9');
    }

    /** Returns a member's value, which is null if the member is new. */
    JsonNode getOrAdd(String name) {
        if (!names.isEmpty() && !members.containsKey(name)) {
            append(name);
        }
        return members.computeIfAbsent(name, any -> JsonNode.ofNull());
    }

    private void append(String name) {
        positions.put(name, names.size());
        names.add(name);
    }

    void remove(String name) throws RespException {
        if (members instanceof PagedObject) {
            members.remove(name);
            return;
        }
        if (!members.containsKey(name)) {
            return;
        }
        if (names.isEmpty()) {
            cost.addBytes((long) JsonReader.MEMBER_BYTES * members.size());
            members.keySet().forEach(this::append);
        }
        int position = Objects.requireNonNull(positions.remove(name));
        String last = names.remove(names.size() - 1);
        if (position < names.size()) {
            names.set(position, last);
            positions.put(last, position);
        }
        members.remove(name);
    }

    void finish() {
        names.forEach(name -> members.put(name, members.remove(name)));
    }
}
