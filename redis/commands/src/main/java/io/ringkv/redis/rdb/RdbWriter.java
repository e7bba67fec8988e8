package io.ringkv.redis.rdb;

import io.ringkv.model.record.Row;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.zip.CheckedOutputStream;

/** Writes an RDB file. It is incomplete, and Redis refuses it, until {@link #finish}. */
public final class RdbWriter {
    /** The buffer into which a {@link ValueWriter} has written. */
    @FunctionalInterface
    public interface Buffer {
        void writeTo(OutputStream out) throws IOException;
    }

    private static final int BEFORE_KEYS = 1;

    private final Crc64 checksum = new Crc64();
    private final OutputStream checked;
    private final RdbOutput out;
    private int selected = -1;

    public RdbWriter(OutputStream file, RdbTarget target) {
        checked = new CheckedOutputStream(file, checksum);
        out = new RdbOutput(checked);
        String magic = target.hasValkeyFormat()
                ? String.format(Locale.ROOT, "VALKEY%03d", Encoding.VALKEY_VERSION_MIN)
                : String.format(Locale.ROOT, "REDIS%04d", RdbOutput.VERSION);
        out.bytes(magic.getBytes(StandardCharsets.US_ASCII));
    }

    public void library(byte[] source) {
        out.unsignedByte(RdbReader.FUNCTION).string(source);
    }

    /** Writes data of a module that precedes the keys. Each value is a Double, another Number or a byte array. */
    public void moduleData(String typeName, int version, List<Object> values) {
        out.unsignedByte(RdbReader.MODULE_DATA).number(ModuleData.id(typeName, version));
        out.number(ModuleData.UNSIGNED).number(BEFORE_KEYS);
        for (Object value : values) {
            if (value instanceof byte[] string) {
                out.number(ModuleData.STRING).string(string);
            } else if (value instanceof Double number) {
                out.number(ModuleData.DOUBLE)
                        .littleEndian(Double.doubleToLongBits(number), Long.BYTES);
            } else {
                out.number(ModuleData.UNSIGNED).number(((Number) value).longValue());
            }
        }
        out.number(ModuleData.END);
    }

    /** Sends a property that every reader ignores, so that a replica does not time out between two keys. */
    public void keepAlive() throws IOException {
        out.unsignedByte(RdbReader.PROPERTY)
                .string("ringkv".getBytes(StandardCharsets.US_ASCII))
                .string(new byte[0]);
        checked.flush();
    }

    /** @param expiryMs {@link Row#NEVER} for none */
    public void key(int database, byte[] key, long expiryMs, ValueWriter value, Buffer buffer)
            throws IOException {
        if (database != selected) {
            selected = database;
            out.unsignedByte(RdbReader.SELECT).number(database);
        }
        if (expiryMs != Row.NEVER) {
            out.unsignedByte(RdbReader.EXPIRY_MS).littleEndian(expiryMs, Long.BYTES);
        }
        out.unsignedByte(value.encoding().code).string(key);
        value.finish(out);
        buffer.writeTo(checked);
    }

    public void finish() throws IOException {
        out.unsignedByte(RdbReader.END).littleEndian(checksum.getValue(), Long.BYTES);
        checked.flush();
    }
}
