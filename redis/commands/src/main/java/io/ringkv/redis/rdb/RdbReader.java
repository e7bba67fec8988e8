package io.ringkv.redis.rdb;

import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.index.Indexes;
import io.ringkv.model.library.Libraries;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.Limits;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an RDB file key by key, and leaves the input right after its end. */
public final class RdbReader {
    static final int FUNCTION = 245;
    static final int EXPIRY_MS = 252;
    static final int SELECT = 254;
    static final int END = 255;

    private static final int VALKEY_SLOT_IMPORT = 243;
    private static final int SLOT_SIZES = 244;
    static final int MODULE_DATA = 247;
    private static final int IDLE_TIME = 248;
    private static final int FREQUENCY = 249;
    static final int PROPERTY = 250;
    private static final int DATABASE_SIZES = 251;
    private static final int EXPIRY_SECONDS = 253;

    private static final int MAGIC_BYTES = 9;
    private static final int PROPERTY_BYTES_MAX = 64;
    private static final Pattern MAGIC = Pattern.compile("(?:REDIS0|VALKEY)([0-9]{3})");
    private static final int FIRST_VERSION_WITH_CHECKSUM = 5;

    /** The definitions of search indexes, with room for the synonyms among them. */
    private static final int MODULE_BYTES_MAX = 4 * Indexes.BYTES_MAX;

    /** Receives the content of a file. */
    public interface Handler {
        /**
         * Returns the sink for the key's value.
         *
         * @param expiryMs {@link Row#NEVER} for none
         */
        ValueSink beginKey(long database, byte[] key, long expiryMs);

        /** @param unsupported why RingKV cannot store the value, of which the sink may have got a part; empty if it can */
        void endKey(String unsupported);

        void library(byte[] source);

        /** @param index has only a name, aliases and arguments, and may be invalid */
        void index(IndexDefinition index);

        /** Is told of data that belongs to no key, and that RingKV cannot store. */
        void omitted(String what);
    }

    private final RdbInput in;
    private final Limits limits;
    private final Handler handler;
    private int version;
    private long database;
    private long streamDatabase;
    private long expiryMs = Row.NEVER;

    public RdbReader(InputStream in, Limits limits, Handler handler) {
        this.in = new RdbInput(in, length -> {});
        this.limits = limits;
        this.handler = handler;
    }

    /** @param start the first bytes of a file, one character each */
    public static boolean isRdb(String start) {
        // The byte after the version tells it from a text that starts with the same word.
        return MAGIC.matcher(start).lookingAt()
                && start.length() > MAGIC_BYTES
                && start.charAt(MAGIC_BYTES) >= SLOT_SIZES;
    }

    /** Returns the number of bytes that were read. */
    public long position() {
        return in.position();
    }

    /** Returns the database in which the replication stream continues. A replica forwards that stream without a SELECT. */
    public long streamDatabase() {
        return streamDatabase;
    }

    public void read() throws IOException {
        Matcher magic =
                MAGIC.matcher(new String(in.bytes(MAGIC_BYTES), StandardCharsets.ISO_8859_1));
        if (!magic.matches()) {
            throw new RdbException("this is not an RDB file, which starts with REDIS or VALKEY");
        }
        version = Integer.parseInt(magic.group(1));
        for (int code = in.unsignedByte(); code != END; code = in.unsignedByte()) {
            read(code);
        }
        if (version >= FIRST_VERSION_WITH_CHECKSUM) {
            long computed = in.checksum();
            long stored = in.littleEndian(Long.BYTES);
            // With "rdbchecksum no", Redis writes zero.
            if (stored != computed && stored != 0) {
                throw new RdbException("the checksum is wrong, so some of the data is damaged");
            }
        }
    }

    private void read(int code) throws IOException {
        if (code == VALKEY_SLOT_IMPORT && version >= Encoding.VALKEY_VERSION_MIN) {
            throw new RdbException(
                    "the snapshot was taken during a slot migration; take another one after the resharding");
        }
        switch (code) {
            case SELECT -> database = in.length();
            case EXPIRY_MS -> expiryMs = Math.max(1, in.littleEndian(Long.BYTES));
            case EXPIRY_SECONDS -> expiryMs = Math.max(1, 1_000 * in.littleEndian(Integer.BYTES));
            case FUNCTION -> library();
            case MODULE_DATA -> moduleData();
            case PROPERTY -> property();
            case FREQUENCY -> in.skip(1);
            case IDLE_TIME -> skipNumbers(1);
            case DATABASE_SIZES -> skipNumbers(2);
            case SLOT_SIZES -> skipNumbers(3);
            default -> key(Encoding.of(code, version));
        }
    }

    private void moduleData() throws IOException {
        ModuleData data = new ModuleData(in);
        List<Object> values = data.rest(MODULE_BYTES_MAX);
        // The first value says whether the data precedes the keys. Some modules also save an empty
        // list.
        if (values != null
                && (values.size() == 1 || values.size() == 2 && values.get(1).equals(0L))) {
            return;
        }
        if (!data.typeName().equals(SavedIndexes.TYPE_NAME)) {
            handler.omitted("the global data of the module type " + data.typeName());
        } else if (values == null || !IndexReader.read(values, data.version(), handler)) {
            handler.omitted(
                    "the list of search indexes, which is too long or has an unknown encoding");
        }
    }

    private void property() throws IOException {
        String name = shortText();
        String value = shortText();
        // It is -1 if the stream begins with a SELECT.
        if (name.equals("repl-stream-db") && value.matches("[0-9]{1,18}")) {
            streamDatabase = Long.parseLong(value);
        }
    }

    private String shortText() throws IOException {
        byte[] text = in.string(PROPERTY_BYTES_MAX);
        return text == null ? "" : new String(text, StandardCharsets.ISO_8859_1);
    }

    private void skipNumbers(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            in.number();
        }
    }

    private void library() throws IOException {
        byte[] source = in.string(Libraries.BYTES_MAX);
        if (source == null) {
            handler.omitted("a function library longer than " + Libraries.BYTES_MAX + " bytes");
        } else {
            handler.library(source);
        }
    }

    private void key(Encoding encoding) throws IOException {
        byte[] key = in.string(Limits.VALUE_BYTES_CEILING);
        if (key == null) {
            throw new RdbException("a key is longer than " + Limits.VALUE_BYTES_CEILING + " bytes");
        }
        ValueSink sink = handler.beginKey(database, key, expiryMs);
        expiryMs = Row.NEVER;
        handler.endKey(ValueReader.read(in, encoding, limits, sink));
    }
}
