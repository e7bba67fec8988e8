package io.ringkv.model.library;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The function libraries of a cluster. Immutable. What Redis refuses throws an IllegalArgumentException with Redis' error
 * text.
 */
public final class Libraries {
    /** All libraries are one entry of the coordinators' log, and one block of a request. */
    public static final int BYTES_MAX = 512 << 10;

    public static final Libraries NONE = new Libraries(List.of());

    /** Names appear in request and reply lines, whose length is limited. */
    private static final int NAME_CHARACTERS_MAX = 255;

    private static final Pattern NAME = Pattern.compile("\\w{1," + NAME_CHARACTERS_MAX + "}");

    /** What happens to the existing libraries when others are added. */
    public enum Policy {
        /** They are deleted. */
        FLUSH,
        /** One of the same name is replaced. */
        REPLACE,
        /** One of the same name is an error. */
        APPEND,
        /** Like {@link #APPEND}, with the error text of {@code FUNCTION LOAD}. */
        NEW
    }

    /** A function and the library that registers it. */
    public record Match(Library library, Library.Function function) {}

    private final Map<String, Library> byName = new TreeMap<>();
    /** By lower-case name, because function names ignore case. */
    private final Map<String, Match> functions = new TreeMap<>();

    private final byte[] payload;

    public Libraries(Collection<Library> libraries) {
        for (Library library : libraries) {
            if (byName.put(requireName(library.name()), library) != null) {
                throw alreadyExists("Library " + library.name());
            }
            for (Library.Function function : library.functions()) {
                String key = requireName(function.name()).toLowerCase(Locale.ROOT);
                if (functions.put(key, new Match(library, function)) != null) {
                    throw alreadyExists("Function " + function.name());
                }
            }
        }
        payload = LibraryPayload.encode(byName.values());
    }

    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    private static String requireName(String name) {
        if (!isName(name)) {
            throw new IllegalArgumentException(
                    "ERR the name of a library or function has at most " + NAME_CHARACTERS_MAX
                            + " letters, numbers or underscores; nothing was changed");
        }
        return name;
    }

    private static IllegalArgumentException alreadyExists(String what) {
        return new IllegalArgumentException("ERR " + what + " already exists");
    }

    /** Returns the libraries, sorted by name. */
    public List<Library> all() {
        return List.copyOf(byName.values());
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    public int functionCount() {
        return functions.size();
    }

    public @Nullable Match find(String function) {
        return functions.get(function.toLowerCase(Locale.ROOT));
    }

    public Libraries with(Libraries added, Policy policy) {
        if (policy == Policy.FLUSH) {
            return added;
        }
        Map<String, Library> next = new LinkedHashMap<>(byName);
        for (Library library : added.byName.values()) {
            String name = library.name();
            // Added last, so that a conflict of functions names the new one.
            if (next.remove(name) != null && policy != Policy.REPLACE) {
                throw alreadyExists("Library " + (policy == Policy.NEW ? "'" + name + "'" : name));
            }
            next.put(name, library);
        }
        return new Libraries(next.values());
    }

    public Libraries without(String name) {
        Map<String, Library> next = new TreeMap<>(byName);
        if (next.remove(name) == null) {
            throw new IllegalArgumentException("ERR Library not found");
        }
        return new Libraries(next.values());
    }

    /** Returns the payload of {@code FUNCTION DUMP}, which is one word of ASCII. Callers must not change it. */
    public byte[] encode() {
        return payload;
    }

    public static Libraries decode(byte[] payload) {
        return new Libraries(LibraryPayload.decode(payload));
    }
}
