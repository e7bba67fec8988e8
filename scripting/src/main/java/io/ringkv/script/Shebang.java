package io.ringkv.script;

import java.util.Arrays;
import java.util.List;

/** Parses a script's "#!lua" line, with its flags for Redis. */
final class Shebang {
    private static final String START = "#!";
    private static final String FLAGS = "flags=";
    private static final List<String> KNOWN =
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
