package io.ringkv.script;

import io.ringkv.script.lua.Tokens;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Proves from a script's source that it uses only its declared keys. Each command must be a literal, and each of its keys
 * must be {@code KEYS[i]} or a variable that is never bound to anything else. Whatever the analysis does not understand
 * counts as an undeclared key. The result is arbitrary for a source that does not compile.
 */
public final class KeyAnalysis {
    /** The analysis runs on the event loop. */
    private static final int SOURCE_BYTES_MAX = 8 << 10;

    /** These give other access to the globals. */
    private static final List<String> REFLECTION =
            List.of("_G", "_ENV", "getfenv", "setfenv", "load", "loadstring");

    private final List<String> tokens;
    private final ToIntFunction<String> lastKeyOf;

    /** The index after each token, or after the matching bracket if it opens one. */
    private final int[] after;

    /** The tokens that follow the target of an assignment or the variable of a loop. */
    private final BitSet endsTarget = new BitSet();

    /** For each name that the script binds, whether it is always bound to a declared key. Scopes are ignored. */
    private final Map<String, Boolean> holdsKey = new LinkedHashMap<>();

    private KeyAnalysis(List<String> tokens, ToIntFunction<String> lastKeyOf) {
        this.tokens = tokens;
        this.lastKeyOf = lastKeyOf;
        this.after = new int[tokens.size()];
        matchBrackets();
        findTargets();
        findVariables();
    }

    /** @param lastKeyOf returns the last argument of a command that may be a key; negative if its arguments do not tell its keys */
    public static boolean usesOnlyDeclaredKeys(byte[] source, ToIntFunction<String> lastKeyOf) {
        if (source.length > SOURCE_BYTES_MAX) {
            return false;
        }
        KeyAnalysis analysis = new KeyAnalysis(Tokens.of(source), lastKeyOf);
        return IntStream.range(0, analysis.tokens.size()).allMatch(analysis::isHarmless);
    }

    private void matchBrackets() {
        Deque<Integer> open = new ArrayDeque<>();
        for (int i = 0; i < after.length; i++) {
            after[i] = i + 1;
            if (isAny(i, "(", "[", "{")) {
                open.push(i);
            } else if (isAny(i, ")", "]", "}") && !open.isEmpty()) {
                after[open.pop()] = i + 1;
            }
        }
    }

    /** It goes backwards, so that the time stays linear even for a malformed source. */
    private void findTargets() {
        // For each token, the end of the fields, indexes and calls that start there
        int[] afterSuffixes = IntStream.rangeClosed(0, tokens.size()).toArray();
        for (int i = tokens.size() - 2; i >= 0; i--) {
            if (isAny(i, ".", ":")) {
                afterSuffixes[i] = afterSuffixes[i + 2];
            } else if ("([{'\"".indexOf(token(i).charAt(0)) >= 0) {
                afterSuffixes[i] = afterSuffixes[after[i]];
            }
            endsTarget.set(
                    i,
                    isAny(i, "=", "in")
                            || isAny(i, ",") && endsTarget.get(afterSuffixes[after[i + 1]]));
        }
    }

    private void findVariables() {
        // These can hold a string without a binding in the source.
        List.of("self", "_VERSION").forEach(name -> holdsKey.put(name, false));
        BitSet boundToKey = new BitSet();
        boolean isInSignature = false;
        for (int i = 0; i < tokens.size(); i++) {
            if (isAny(i, "local")) {
                markLocalKeys(i + 1, boundToKey);
            } else if (isAny(i, "for") && isAny(i + 2, ",") && isLoopOverKeys(i + 4)) {
                boundToKey.set(i + 3);
            }
            isInSignature = isAny(i, "function") || isInSignature && !isAny(i, ")");
            if (isInSignature || endsTarget.get(i + 1)) {
                holdsKey.merge(token(i), boundToKey.get(i), Boolean::logicalAnd);
            }
        }
    }

    /** Marks the names of {@code local a, b = KEYS[1], KEYS[2]}, up to the first with another value. */
    private void markLocalKeys(int firstName, BitSet boundToKey) {
        int assignment = firstName + 1;
        while (isAny(assignment, ",") && !isAny(assignment - 1, "local")) {
            assignment += 2;
        }
        int separator = assignment;
        for (int name = firstName;
                name < assignment
                        && isAny(separator, "=", ",")
                        && startsWith(separator + 1, "KEYS", "[");
                name += 2) {
            separator = after[separator + 2];
            boolean startsStatement = Character.isLetter(token(separator).charAt(0))
                    && !isAny(separator, "and", "or");
            boundToKey.set(name, startsStatement || isAny(separator, ",", ";"));
        }
    }

    private boolean isHarmless(int i) {
        return switch (token(i)) {
            case "KEYS" ->
                isAny(i + 1, "[")
                        ? !endsTarget.get(after[i + 1])
                        : isAny(i - 1, "#") || isLoopOverKeys(i - 3) || isAllKeys(i - 2);
            case "redis", "server" ->
                isAny(i + 1, ".")
                        && (!isAny(i + 2, "call", "pcall") || isCallOnDeclaredKeys(i + 3));
            case "ipairs", "pairs", "unpack" -> !holdsKey.containsKey(token(i));
            default -> !REFLECTION.contains(token(i));
        };
    }

    private boolean isLoopOverKeys(int i) {
        return isAny(i, "in")
                && isAny(i + 1, "ipairs", "pairs")
                && startsWith(i + 2, "(", "KEYS", ")", "do");
    }

    private boolean isAllKeys(int i) {
        return !isAny(i - 1, ".", ":") && startsWith(i, "unpack", "(", "KEYS", ")");
    }

    private boolean isCallOnDeclaredKeys(int open) {
        String name = token(open + 1);
        if (!isAny(open, "(") || !name.startsWith("'") && !name.startsWith("\"")) {
            return false;
        }
        int lastKey = lastKeyOf.applyAsInt(name.substring(1, name.length() - 1));
        int i = open + 2;
        for (int argument = 1; argument <= lastKey && isAny(i, ","); argument++) {
            if (startsWith(i + 1, "KEYS", "[") || isAllKeys(i + 1)) {
                i = after[i + 2];
            } else if (holdsKey.getOrDefault(token(i + 1), false)) {
                i += 2;
            } else {
                return false;
            }
        }
        return lastKey >= 0 && isAny(i, ",", ")");
    }

    private String token(int i) {
        return i >= 0 && i < tokens.size() ? tokens.get(i) : ";";
    }

    private boolean isAny(int i, String... choices) {
        return Arrays.asList(choices).contains(token(i));
    }

    private boolean startsWith(int from, String... expected) {
        return IntStream.range(0, expected.length)
                .allMatch(i -> expected[i].equals(token(from + i)));
    }
}
