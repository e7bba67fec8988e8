package io.ringkv.redis.rdb;

/** RingKV cannot store a module's value, but the data after it can be read. */
final class UnsupportedValueException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String reason;

    UnsupportedValueException(String reason) {
        super(reason, null, false, false);
        this.reason = reason;
    }

    static UnsupportedValueException tooLong(long bytesMax) {
        return new UnsupportedValueException(ValueReader.TOO_LONG + bytesMax + " bytes");
    }

    String reason() {
        return reason;
    }
}
