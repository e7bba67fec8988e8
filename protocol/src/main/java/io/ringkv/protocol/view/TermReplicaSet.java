package io.ringkv.protocol.view;

import java.util.ArrayList;
import java.util.List;

/**
 * The replica set that a slot had in a term. Text form {@code 17=n1/d41c,n2/d8e0}.
 *
 * @param term the newest term, if several terms had the same replica set
 */
public record TermReplicaSet(long term, List<Disk> voters) {
    public TermReplicaSet {
        voters = List.copyOf(voters);
    }

    /** Throws IllegalArgumentException for any other text. */
    public static TermReplicaSet parse(String text) {
        int equals = text.indexOf('=');
        if (equals <= 0) {
            throw new IllegalArgumentException("not a term and its replica set: " + text);
        }
        List<Disk> voters = new ArrayList<>();
        for (String voter : text.substring(equals + 1).split(",", -1)) {
            voters.add(Disk.parse(voter));
        }
        return new TermReplicaSet(Long.parseLong(text.substring(0, equals)), voters);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder().append(term);
        for (int i = 0; i < voters.size(); i++) {
            text.append(i == 0 ? '=' : ',').append(voters.get(i));
        }
        return text.toString();
    }
}
