package io.ringkv.redis.rdb;

import io.ringkv.model.keys.ExpiringField;
import io.ringkv.model.legacy.HalfSurrogates;
import io.ringkv.model.settings.Setting;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.bloom.ClassicHeader;
import io.ringkv.redis.collection.bloom.FilterChunk;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The server that is to load an RDB file. It would refuse the whole file for one value that it does not know. */
public final class RdbTarget {
    public static final RdbTarget DEFAULT = new RdbTarget("redis", "", 8, 8);

    /** Follows a {@link #refusal} of a node. */
    public static final String ADVICE =
            "; change or delete it, or name the right server in the setting rdb-target";

    /** A replica of Redis reveals only its major version. */
    private static final int UNKNOWN = -1;

    private static final Pattern WITHOUT_MINOR = Pattern.compile("redis-([78])");

    private static final Pattern LIBRARY_NAME = Pattern.compile("name=(\\w+)");
    private static final Pattern VALKEY_API = Pattern.compile(
            "(?<![\\w.])server\\.(register_function|p?call|error_reply|status_reply|sha1hex|log|setresp|set_repl|acl_check_cmd)\\s*[({\"']");

    private final String product;
    private final String edition;
    private final int major;
    private final int minor;

    /** @param edition the suffix of a distribution with modules; empty for none */
    private RdbTarget(String product, String edition, int major, int minor) {
        this.product = product;
        this.edition = edition;
        this.major = major;
        this.minor = minor;
    }

    /** Takes a name such as {@code redis-7.2} or {@code valkey-bundle-9.0.1}. Returns null for others, and before version 7. */
    public static @Nullable RdbTarget parse(String name) {
        Matcher parts = Setting.RDB_TARGETS.matcher(name);
        if (!parts.matches()) {
            return null;
        }
        return new RdbTarget(
                parts.group("product"),
                parts.group("edition"),
                Integer.parseInt(parts.group("major")),
                Integer.parseInt(parts.group("minor")));
    }

    /** Takes the text of any target, also of one whose minor version is unknown. */
    public static @Nullable RdbTarget parseAny(String name) {
        Matcher major = WITHOUT_MINOR.matcher(name);
        return major.matches()
                ? new RdbTarget("redis", "", Integer.parseInt(major.group(1)), UNKNOWN)
                : parse(name);
    }

    /**
     * Returns the target for a replica. A replica only logs a command that it does not know, so it is assumed to have no
     * modules unless the setting says so.
     *
     * @param setting the value of {@code rdb-target}
     * @param valkeyVersion the version in the handshake, which only Valkey sends; otherwise empty
     * @param isRedis8 whether the handshake has a capability that Redis 7 lacks
     */
    public static RdbTarget ofReplica(String setting, String valkeyVersion, boolean isRedis8) {
        RdbTarget chosen = parse(setting);
        RdbTarget valkey = parse("valkey-" + valkeyVersion);
        if (valkey != null) {
            String edition = chosen != null && chosen.isValkey() ? chosen.edition : "";
            return new RdbTarget(valkey.product, edition, valkey.major, valkey.minor);
        }
        return chosen != null && !chosen.isValkey()
                ? chosen
                : new RdbTarget("redis", "", isRedis8 ? 8 : 7, UNKNOWN);
    }

    /**
     * Returns what a key is, if this target could not load it; otherwise an empty text.
     *
     * @param command one of those that rebuild the key, as in a {@link CollectionPart}
     */
    public String problem(ValueType type, List<byte[]> command) {
        if (!has(type)) {
            return type == ValueType.JSON ? "a JSON document" : "a Bloom filter";
        }
        if (type == ValueType.JSON) {
            // Only release 0.4.0 has stored such documents.
            return HalfSurrogates.areIn(command.get(command.size() - 1))
                    ? "a JSON document with half of a surrogate pair"
                    : "";
        }
        if (type == ValueType.BLOOM) {
            FilterChunk chunk = FilterChunk.ofCommand(command);
            return chunk.isHeader() && ClassicHeader.decode(chunk.bytes()) == null
                    ? "a Bloom filter in the layout of RingKV 0.4"
                    : "";
        }
        if (type == ValueType.STREAM && major == 8 && minor == UNKNOWN) {
            return command.stream().anyMatch(ListpackBuilder::dependsOnPadding)
                    ? "a stream whose encoding depends on the minor version"
                    : "";
        }
        return type == ValueType.HASH
                        && !hasFieldDeadlines()
                        && ExpiringField.ofCommand(command) != null
                ? "a hash with expiring fields"
                : "";
    }

    /** Returns the sentence for a function library that this target could not load; otherwise an empty text. */
    public String refusalOfLibrary(byte[] source) {
        String text = new String(source, StandardCharsets.ISO_8859_1);
        if (isValkey() || !VALKEY_API.matcher(text).find()) {
            return "";
        }
        Matcher name = LIBRARY_NAME.matcher(text);
        return "the function library " + (name.find() ? name.group(1) : "")
                + " calls the API by Valkey's name server, which " + this + " does not know";
    }

    /** Returns the sentence for a search index that this target could not load. */
    public String refusalOfIndex(String name) {
        return "the cluster has the search index " + name + ", which " + this + " could not load";
    }

    /** Returns the sentence for a key with a {@link #problem}. */
    public String refusal(String key, String problem) {
        return "the key " + key + " is " + problem + ", which " + this + " could not load";
    }

    /** Valkey's Bloom filters have another layout. */
    public boolean has(ValueType type) {
        return switch (type) {
            case JSON -> hasModules();
            case BLOOM -> hasModules() && !isValkey();
            default -> true;
        };
    }

    /** Valkey's search module takes only some of the definitions. */
    public boolean hasSearch() {
        return hasModules() && !isValkey();
    }

    private boolean hasModules() {
        return !edition.isEmpty() || !isValkey() && major >= 8 && minor != UNKNOWN;
    }

    public boolean hasFieldDeadlines() {
        return isValkey() ? isAtLeast(9, 0) : isAtLeast(7, 4);
    }

    /** Whether it has the version numbers and the encoding of field deadlines that Valkey 9 introduced. */
    boolean hasValkeyFormat() {
        return isValkey() && isAtLeast(9, 0);
    }

    /** Whether a listpack has a zero before a length such as 16,383, whose bits are all ones. No server reads both forms. */
    boolean padsLengths() {
        return isValkey() ? !isAtLeast(9, 1) : !isAtLeast(8, 8);
    }

    private boolean isValkey() {
        return product.equals("valkey");
    }

    private boolean isAtLeast(int majorMin, int minorMin) {
        return major > majorMin || major == majorMin && minor >= minorMin;
    }

    @Override
    public String toString() {
        return product + edition + "-" + major + (minor == UNKNOWN ? "" : "." + minor);
    }
}
