package io.ringkv.node.store.log.segment;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.store.Checksums;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;

/**
 * The file STORE_ID, which makes a directory a log store: {@code RKVL 4 | format 2 | 0 2 | store id 8 | checksum 4}.
 * Every segment has the store's id, so that a segment of another store is detected.
 */
public final class StoreId {
    static final String FILE = "STORE_ID";

    private static final String TEMP_FILE = "STORE_ID.new";
    private static final int MAGIC = 0x4c564b52;
    private static final int FORMAT = 1;
    private static final int BYTES = 20;

    private StoreId() {}

    /** Reads the id, or creates one for a directory without a store. */
    public static long readOrCreate(LogFiles files, StoreGuard guard) throws IOException {
        List<String> names = files.names();
        if (names.contains(FILE)) {
            return read(files, guard);
        }
        if (names.stream().anyMatch(name -> Segment.numberOf(name) > 0)) {
            throw guard.corrupt("it has lost its file " + FILE
                    + ", which identifies the store that its segments belong to");
        }
        return create(files);
    }

    private static long read(LogFiles files, StoreGuard guard) throws IOException {
        byte[] found = new byte[BYTES];
        LogFile file = files.open(FILE);
        try {
            file.read(ByteBuffer.wrap(found), 0);
        } finally {
            file.close();
        }
        int format = LittleEndian.getShort(found, 4);
        if (LittleEndian.getInt(found, 0) == MAGIC && format > FORMAT) {
            throw new StoreException(
                    StoreException.Kind.IO,
                    "the store has format " + format + ", and this program knows formats up to "
                            + FORMAT + ": start the version that wrote it, or a later one");
        }
        if (!Arrays.equals(found, encode(LittleEndian.getLong(found, 8)))) {
            throw guard.corrupt("its file " + FILE + " is damaged");
        }
        return LittleEndian.getLong(found, 8);
    }

    private static long create(LogFiles files) throws IOException {
        long id = new SecureRandom().nextLong();
        LogFile file = files.create(TEMP_FILE);
        try {
            file.write(ByteBuffer.wrap(encode(id)), 0);
            file.force();
        } finally {
            file.close();
        }
        files.rename(TEMP_FILE, FILE);
        files.sync();
        return id;
    }

    private static byte[] encode(long id) {
        byte[] bytes = new byte[BYTES];
        LittleEndian.putInt(bytes, 0, MAGIC);
        LittleEndian.putShort(bytes, 4, FORMAT);
        LittleEndian.putLong(bytes, 8, id);
        LittleEndian.putInt(bytes, BYTES - 4, Checksums.of(bytes, BYTES - 4));
        return bytes;
    }
}
