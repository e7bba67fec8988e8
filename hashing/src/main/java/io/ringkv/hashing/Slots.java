package io.ringkv.hashing;

/**
 * Maps keys to slots. In database 0 the slot is the CRC16 (XMODEM) of the key, or of its {tag}, mod 16384. Each other
 * database is one further slot after these, so that a multi-key operation can use any of its keys.
 *
 * <p>The first rule is exactly that of Redis Cluster, so every cluster client already computes it. A tag is the text
 * between the first '{' and the next '}', unless that is empty. Keys with the same tag share a slot.
 */
public final class Slots {
    /** The number of slots of database 0. */
    public static final int COUNT = 16384;

    public static final int DATABASES = 16;

    /** The number of slots of all databases. */
    public static final int ALL = COUNT + DATABASES - 1;

    /** The slot that also holds the transaction log. Database 15 is the one that applications use least. */
    public static final int TRANSACTION_LOG = ALL - 1;

    private static final int POLYNOMIAL = 0x1021;
    private static final char[] TABLE = table();

    private Slots() {}

    public static int of(byte[] key) {
        int open = indexOf(key, '{', 0);
        if (open >= 0) {
            int close = indexOf(key, '}', open + 1);
            if (close > open + 1) {
                return crc16(key, open + 1, close) & (COUNT - 1);
            }
        }
        return crc16(key, 0, key.length) & (COUNT - 1);
    }

    /** @param database 0 to 15 */
    public static int of(int database, byte[] key) {
        return database == 0 ? of(key) : ofDatabase(database);
    }

    /** Returns the slot of one of databases 1–15. */
    public static int ofDatabase(int database) {
        return COUNT - 1 + database;
    }

    /** Returns the database that the slot belongs to. */
    public static int databaseOf(int slot) {
        return slot < COUNT ? 0 : slot - COUNT + 1;
    }

    /** Whether the key, in the slot's database, belongs to the slot. */
    public static boolean has(int slot, byte[] key) {
        return slot >= COUNT || of(key) == slot;
    }

    /** Whether a key or key prefix contains a complete tag, which alone determines the slot. */
    public static boolean hasTag(byte[] key) {
        int open = indexOf(key, '{', 0);
        return open >= 0 && indexOf(key, '}', open + 1) > open + 1;
    }

    static int crc16(byte[] bytes, int from, int to) {
        int crc = 0;
        int i = from;
        // The four lookups do not depend on each other, so the CPU overlaps them.
        for (; i + 4 <= to; i += 4) {
            crc = TABLE[0x300 + ((crc >>> 8 ^ bytes[i]) & 0xFF)]
                    ^ TABLE[0x200 + ((crc ^ bytes[i + 1]) & 0xFF)]
                    ^ TABLE[0x100 + (bytes[i + 2] & 0xFF)]
                    ^ TABLE[bytes[i + 3] & 0xFF];
        }
        for (; i < to; i++) {
            crc = (crc << 8) & 0xFFFF ^ TABLE[(crc >>> 8 ^ bytes[i]) & 0xFF];
        }
        return crc;
    }

    /** Throws if the slot is out of range, which is a bug in the caller. */
    static int check(int slot, int limit) {
        if (slot < 0 || slot >= limit) {
            throw new IllegalArgumentException("slot " + slot + " is outside 0.." + (limit - 1));
        }
        return slot;
    }

    private static int indexOf(byte[] bytes, char wanted, int from) {
        for (int i = from; i < bytes.length; i++) {
            if (bytes[i] == wanted) {
                return i;
            }
        }
        return -1;
    }

    /** Entry {@code 256 * n + b} is the CRC of the byte b followed by n zeros. */
    private static char[] table() {
        char[] table = new char[0x400];
        for (int i = 0; i < table.length; i++) {
            int crc = i < 0x100 ? i << 8 : table[i - 0x100];
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) == 0 ? crc << 1 : crc << 1 ^ POLYNOMIAL;
            }
            table[i] = (char) crc;
        }
        return table;
    }
}
