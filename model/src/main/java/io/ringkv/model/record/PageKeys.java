package io.ringkv.model.record;

import java.util.Arrays;

/**
 * The keys of a slot's internal rows: the pages of collections, the garbage lists that name pages to be deleted, and the
 * intents and decisions of cross-slot transactions.
 * No client can use a key with their prefix.
 *
 * <pre>
 *   0xFF "RKVpage" | kind 1 | slot 2 | id
 * </pre>
 *
 * The slot is part of the key because the row cache finds rows by key alone.
 */
public final class PageKeys {
    /** The error for a client that names such a key. */
    public static final String RESERVED = "keys that start with \\xffRKVpage are reserved";

    private static final byte[] PREFIX = {(byte) 0xff, 'R', 'K', 'V', 'p', 'a', 'g', 'e'};
    private static final byte GARBAGE = 0;
    private static final byte PAGE = 1;
    private static final byte INTENT = 2;
    private static final byte DECISION = 3;

    private PageKeys() {}

    public static boolean isReserved(byte[] key) {
        return key.length >= PREFIX.length
                && key[0] == PREFIX[0]
                && Arrays.equals(key, 0, PREFIX.length, PREFIX, 0, PREFIX.length);
    }

    /** Returns where the id begins in the key of a tree's page; -1 for another key. */
    public static int idOffsetOfPage(byte[] key) {
        return hasKind(key, PAGE) ? PREFIX.length + 3 : -1;
    }

    public static boolean isGarbageList(byte[] key) {
        return hasKind(key, GARBAGE);
    }

    public static boolean isIntent(byte[] key) {
        return hasKind(key, INTENT);
    }

    public static boolean isDecision(byte[] key) {
        return hasKind(key, DECISION);
    }

    private static boolean hasKind(byte[] key, byte kind) {
        return isReserved(key) && key.length > PREFIX.length && key[PREFIX.length] == kind;
    }

    /** Returns the key of the intent of a batch that commits alone. */
    public static byte[] intent(int slot) {
        return key(INTENT, slot, new byte[0]);
    }

    /** Returns the key of one of the slot's intents of a commit group, counted from 0. */
    public static byte[] groupIntent(int slot, int index) {
        return key(INTENT, slot, new byte[] {(byte) (index >>> 8), (byte) index});
    }

    public static boolean isGroupIntent(byte[] key) {
        return isIntent(key) && key.length == PREFIX.length + 5;
    }

    /** Returns the key of the row that names the slot's deferred rows, which are committed but not applied yet. */
    public static byte[] deferredRows(int slot) {
        return key(INTENT, slot, new byte[1]);
    }

    public static boolean isDeferredRows(byte[] key) {
        return isIntent(key) && key.length == PREFIX.length + 4;
    }

    /** Returns the key under which the transaction log has the last committed batch of a slot. */
    public static byte[] decision(int slot) {
        return key(DECISION, slot, new byte[0]);
    }

    public static byte[] page(int slot, byte[] id) {
        return key(PAGE, slot, id);
    }

    public static byte[] garbageList(int slot, byte[] id) {
        return key(GARBAGE, slot, id);
    }

    /** Returns a key just before the garbage lists, which are the first internal rows. */
    public static byte[] beforeAll() {
        return PREFIX.clone();
    }

    /** Returns the key after which a scan continues to skip the internal rows, once it has met this reserved key. */
    public static byte[] skipFrom(byte[] reserved) {
        byte[] end = key((byte) (DECISION + 1), 0, new byte[0]);
        return Arrays.compareUnsigned(reserved, end) > 0 ? reserved : end;
    }

    private static byte[] key(byte kind, int slot, byte[] id) {
        byte[] key = Arrays.copyOf(PREFIX, PREFIX.length + 3 + id.length);
        key[PREFIX.length] = kind;
        key[PREFIX.length + 1] = (byte) (slot >>> 8);
        key[PREFIX.length + 2] = (byte) slot;
        System.arraycopy(id, 0, key, PREFIX.length + 3, id.length);
        return key;
    }
}
