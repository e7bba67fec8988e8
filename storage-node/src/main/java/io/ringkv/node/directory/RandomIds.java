package io.ringkv.node.directory;

import java.security.SecureRandom;
import java.util.HexFormat;

/** Generates random ids for nodes and for disk generations. */
public final class RandomIds {

    private static final int DATA_ID_BYTES = 8;
    private static final int NODE_ID_BYTES = 4;
    private static final SecureRandom RANDOM = new SecureRandom();

    private RandomIds() {}

    /** Returns an id for one generation of a disk. Each start of a memory store is a new generation. */
    public static String dataId() {
        return "d" + hex(DATA_ID_BYTES);
    }

    static String nodeId() {
        return "n" + hex(NODE_ID_BYTES);
    }

    private static String hex(int bytes) {
        byte[] random = new byte[bytes];
        RANDOM.nextBytes(random);
        return HexFormat.of().formatHex(random);
    }
}
