package io.ringkv.script;

import java.util.Arrays;
import java.util.List;

/** Parses a script's "#!lua" line, with its flags for Redis. */
final class Shebang {
    private static final String START = "#!";
    private static final String FLAGS = "flags=";
    private static final String NAME = "name=";
    static final String BAD_NAME =
            "Library names can only contain letters, numbers, or underscores(_) and must be at least one character long";
    static final List<String> KNOWN =
            List.of("no-writes", "allow-oom", "allow-stale", "no-cluster", "allow-cross-slot-keys");

    private Shebang() {}

    /** The flags of a script, or none. */
    static List<String> flags(String script) {
        if (!script.startsWith(START)) {
            return List.of();
        }
        int end = script.indexOf('\n');
        if (end < 0) {
            throw new ScriptException("ERR Invalid script shebang");
        }
        List<String> words = Arrays.asList(script.substring(0, end).strip().split("\\s+"));
        if (!words.get(0).equals("#!lua")) {
            throw new ScriptException("ERR Unexpected engine in script shebang: " + words.get(0));
        }
        return words.stream()
                .skip(1)
                .flatMap(word -> Arrays.stream(flagsOf(word)))
                .toList();
    }

    /** Returns the name in a library's "#!lua name=..." line. */
    static String libraryName(String library) {
        if (!library.startsWith(START)) {
            throw new ScriptException("ERR Missing library metadata");
        }
        int end = library.indexOf('\n');
        if (end < 0) {
            throw new ScriptException("ERR Invalid library metadata");
        }
        String[] words = library.substring(0, end).strip().split("\\s+", -1);
        String name = null;
        for (int i = 1; i < words.length; i++) {
            if (!words[i].regionMatches(true, 0, NAME, 0, NAME.length())) {
                throw new ScriptException("ERR Invalid metadata value given: " + words[i]);
            }
            if (name != null) {
                throw new ScriptException(
                        "ERR Invalid metadata value, name argument was given multiple times");
            }
            name = words[i].substring(NAME.length()).replaceFirst("^([\"'])(.*)\\1$", "$2");
        }
        if (name == null) {
            throw new ScriptException("ERR Library name was not given");
        }
        if (!isName(name)) {
            throw new ScriptException("ERR " + BAD_NAME);
        }
        if (!words[0].equalsIgnoreCase("#!lua")) {
            throw new ScriptException(
                    "ERR Engine '" + words[0].substring(START.length()) + "' not found");
        }
        return name;
    }

    static boolean isName(String name) {
        return name.matches("\\w+");
    }

    private static String[] flagsOf(String word) {
        if (!word.startsWith(FLAGS)) {
            throw new ScriptException("ERR Unknown lua shebang option: " + word);
        }
        String[] flags = word.substring(FLAGS.length()).split(",", -1);
        for (String flag : flags) {
            if (!KNOWN.contains(flag)) {
                throw new ScriptException("ERR Unexpected flag in script shebang: " + flag);
            }
        }
        return flags;
    }

    /** Returns the script without its shebang. The newline stays, so that line numbers do not change. */
    static byte[] strip(byte[] script) {
        if (script.length < START.length() || script[0] != '#' || script[1] != '!') {
            return script;
        }
        int end = 0;
        while (script[end] != '\n') {
            end++;
        }
        return Arrays.copyOfRange(script, end, script.length);
    }
}
