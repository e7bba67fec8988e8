package io.ringkv.redis.rdb;

import io.ringkv.protocol.record.ValueType;

import java.io.IOException;

/** Skips the data of types that RingKV lacks. */
final class ForeignTypes {
    private static final String NAME_LETTERS =
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    private static final int MODULE_VERSION_BITS = 10;

    static final int END = 0;
    private static final int SIGNED = 1;
    private static final int UNSIGNED = 2;
    private static final int FLOAT = 3;
    private static final int DOUBLE = 4;
    static final int STRING = 5;

    private static final int ARRAY_INTEGER = 1;
    private static final int ARRAY_DOUBLE = 2;
    private static final int ARRAY_SHORT_STRING = 3;

    /** The id of Redis' JSON type, in the version that stores a document as one string. */
    static final long JSON = moduleId(ValueType.JSON.typeName(), 3);

    private ForeignTypes() {}

    private static long moduleId(String name, int version) {
        long id = 0;
        for (int i = 0; i < name.length(); i++) {
            id = id << 6 | NAME_LETTERS.indexOf(name.charAt(i));
        }
        return id << MODULE_VERSION_BITS | version;
    }

    /** Returns the name of the module's type, as {@code TYPE} reports it. */
    static String skipModule(RdbInput in, long id) throws IOException {
        for (long tag = in.length(); tag != END; tag = in.length()) {
            RdbException.require(tag <= STRING, "the data of a module");
            switch ((int) tag) {
                case SIGNED, UNSIGNED -> in.number();
                case FLOAT -> in.skip(Float.BYTES);
                case DOUBLE -> in.skip(Double.BYTES);
                default -> in.skipString();
            }
        }
        StringBuilder name = new StringBuilder();
        for (int shift = Long.SIZE - 6; shift >= MODULE_VERSION_BITS; shift -= 6) {
            name.append(NAME_LETTERS.charAt((int) (id >>> shift & 0x3F)));
        }
        return name.toString();
    }

    static void skipArray(RdbInput in) throws IOException {
        long count = in.length();
        boolean hasInsertPosition = in.length() != 0;
        if (hasInsertPosition) {
            in.number();
        }
        for (long i = 0; i < count; i++) {
            // The element's index.
            in.number();
            long tag = in.length();
            RdbException.require(tag <= ARRAY_SHORT_STRING, "an array");
            if (tag == ARRAY_INTEGER || tag == ARRAY_DOUBLE) {
                in.skip(Long.BYTES);
            } else {
                in.skipString();
            }
        }
    }
}
