package io.ringkv.redis.rdb;

import io.ringkv.model.library.Libraries;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.record.ValueType;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.zip.CheckedOutputStream;

/** The frame of Redis' {@code DUMP} and {@code FUNCTION DUMP}: {@code body | version 2 | checksum 8}. */
public final class Payload {
    private static final int FOOTER_BYTES = Short.BYTES + Long.BYTES;

    private Payload() {}

    /** @param buffer where the value has been written */
    static byte[] of(ValueWriter value, ByteArrayOutputStream buffer) {
        ByteArrayOutputStream payload =
                new ByteArrayOutputStream(buffer.size() + DumpCommands.OBJECT_BYTES);
        Crc64 checksum = new Crc64();
        RdbOutput to = new RdbOutput(new CheckedOutputStream(payload, checksum));
        value.finish(to.unsignedByte(value.encoding().code));
        to.bytes(buffer.toByteArray()).littleEndian(RdbOutput.VERSION, Short.BYTES);
        to.littleEndian(checksum.getValue(), Long.BYTES);
        return payload.toByteArray();
    }

    /** Returns what {@code DUMP} would for this JSON text. */
    public static byte[] ofDocument(byte[] text) {
        ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        ValueWriter value = new ValueWriter(buffer, RdbTarget.DEFAULT, false);
        value.begin(ValueType.JSON);
        value.element(text);
        return of(value, buffer);
    }

    /** Returns why RingKV cannot store the Bloom filter in a payload; empty if it can, and for other values. */
    public static String problemOfFilter(byte[] payload, Limits limits) {
        if (payload.length <= FOOTER_BYTES || payload[0] != Encoding.MODULE.code) {
            return "";
        }
        Set<ValueType> types = EnumSet.noneOf(ValueType.class);
        ValueSink sink = new ValueSink() {
            @Override
            public void begin(ValueType type) {
                types.add(type);
            }
        };
        String problem;
        try {
            RdbInput in = body(payload, length -> {});
            in.skip(1);
            problem = ValueReader.read(in, Encoding.MODULE, limits, sink);
        } catch (IOException e) {
            problem = "a damaged payload";
        }
        return types.contains(ValueType.BLOOM) ? problem : "";
    }

    public static boolean isIntact(byte[] payload) {
        if (payload.length < FOOTER_BYTES) {
            return false;
        }
        Crc64 checksum = new Crc64();
        checksum.update(payload, 0, payload.length - Long.BYTES);
        return littleEndian(payload).getLong(payload.length - Long.BYTES) == checksum.getValue();
    }

    private static ByteBuffer littleEndian(byte[] payload) {
        return ByteBuffer.wrap(payload).order(ByteOrder.LITTLE_ENDIAN);
    }

    static int bodyBytes(byte[] payload) {
        return payload.length - FOOTER_BYTES;
    }

    static int version(byte[] payload) {
        return Short.toUnsignedInt(littleEndian(payload).getShort(bodyBytes(payload)));
    }

    /** @param onString is told the length of each string before it is read */
    static RdbInput body(byte[] payload, LongConsumer onString) {
        return new RdbInput(new ByteArrayInputStream(payload, 0, bodyBytes(payload)), onString);
    }

    /**
     * Returns the sources in an intact payload of {@code FUNCTION DUMP}.
     *
     * @throws IllegalArgumentException with the error for the client
     */
    public static List<byte[]> libraries(byte[] payload) {
        List<byte[]> sources = new ArrayList<>();
        RdbInput in = body(payload, length -> {});
        int bytesLeft = Libraries.BYTES_MAX;
        try {
            while (in.position() < bodyBytes(payload)) {
                RdbException.require(in.unsignedByte() == RdbReader.FUNCTION, "a library");
                byte[] source = in.string(bytesLeft);
                if (source == null || source.length == 0) {
                    throw new IllegalArgumentException(
                            "ERR a library is empty, or all together have more than "
                                    + (Libraries.BYTES_MAX >> 10) + " KiB; nothing was changed");
                }
                bytesLeft -= source.length;
                sources.add(source);
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("ERR given type is not a function", e);
        }
        return sources;
    }
}
