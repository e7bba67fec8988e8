package io.ringkv.redis.session;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A command such as {@code MGET} or {@code DEL}, as one request for each slot of its keys. */
public final class SlotSplit {
    private static final int NONE = -1;

    private final List<Request> requests = new ArrayList<>();

    /** For each key, the index of the request that has it. */
    final int[] requestOfKey;

    /** For each request, its slot. Hashing its key again would miss the CPU cache. */
    final int[] slotOfRequest;

    public SlotSplit(Args args, boolean resp3) {
        this.requestOfKey = new int[args.keys().size()];
        this.slotOfRequest = new int[requestOfKey.length];
        int[] slotOfKey = new int[requestOfKey.length];
        List<byte[]> keys = args.keys();
        Arrays.setAll(slotOfKey, key -> Slots.of(keys.get(key)));
        int[] nextInSlot = linkBySlot(slotOfKey);
        Arrays.fill(requestOfKey, NONE);
        int step = args.command().keySpecs().get(0).positions().step();
        for (int first = 0; first < requestOfKey.length; first++) {
            if (requestOfKey[first] != NONE) {
                continue;
            }
            List<byte[]> words = new ArrayList<>(1 + step);
            words.add(args.bytes(0));
            for (int key = first; key != NONE; key = nextInSlot[key]) {
                requestOfKey[key] = requests.size();
                for (int i = 1; i <= step; i++) {
                    words.add(args.bytes(key * step + i));
                }
            }
            slotOfRequest[requests.size()] = slotOfKey[first];
            requests.add(DataCommands.request(args.command(), words, resp3));
        }
    }

    /** Returns, for each key, the index of the next key in the same slot. */
    private static int[] linkBySlot(int[] slots) {
        long[] sorted = new long[slots.length];
        for (int key = 0; key < sorted.length; key++) {
            sorted[key] = (long) slots[key] << Integer.SIZE | key;
        }
        Arrays.sort(sorted);
        int[] next = new int[sorted.length];
        for (int i = 0; i < sorted.length; i++) {
            boolean continues =
                    i + 1 < sorted.length && (sorted[i] ^ sorted[i + 1]) >>> Integer.SIZE == 0;
            next[(int) sorted[i]] = continues ? (int) sorted[i + 1] : NONE;
        }
        return next;
    }

    public List<Request> requests() {
        return requests;
    }
}
