package io.ringkv.script.lua;

import org.luaj.vm2.Prototype;
import org.luaj.vm2.compiler.LuaC;
import org.luaj.vm2.lib.jse.JseMathLib;

import java.io.IOException;
import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compiles with LuaJ, and rewrites its errors to match Lua 5.1, which also names the offending token. */
final class Compiler {
    private static final Pattern POSITION = Pattern.compile("(?s).*?:(\\d+): (.*)");
    private static final Pattern OUTSIDE_LOOP =
            Pattern.compile("no visible label 'break' for <goto> at line (\\d+)");
    private static final int NAME_MAX = 60;
    private static final int ERROR_NAME_MAX = 80;
    private static final int NAME_OVERHEAD = 17;

    static {
        // LuaJ folds constant powers with the most recently created math library; use StrictMath
        // for that.
        new JseMathLib() {
            @Override
            public double dpow_lib(double base, double exponent) {
                return StrictMath.pow(base, exponent);
            }
        };
    }

    private Compiler() {}

    /**
     * Compiles a source.
     *
     * @param chunk the chunk name: "@" and a file name, or else the source text
     * @param work receives the number of bytes read
     */
    static Code compile(byte[] source, String chunk, LongConsumer work) {
        String name = shortName(chunk, ERROR_NAME_MAX);
        // Append a space, so that the end of the last token differs from the end of the source.
        byte[] spaced = Arrays.copyOf(source, source.length + 1);
        spaced[source.length] = ' ';
        Tokens tokens = new Tokens(spaced, work);
        SourceInput input = tokens.input();
        if (source.length > 0 && source[0] == '#') {
            // LuaJ would skip the line.
            throw new LuaError(name + ":1: unexpected symbol near '#'");
        }
        Prototype compiled;
        try {
            compiled = LuaC.instance.compile(input, "=" + name);
        } catch (Stop e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw error(tokens, input.tokenEnd(), name, String.valueOf(e.getMessage()));
        }
        tokens.check(name, Integer.MAX_VALUE);
        return new Code(compiled, chunk, shortName(chunk, NAME_MAX));
    }

    private static LuaError error(Tokens tokens, int end, String name, String message) {
        tokens.check(name, end);
        Matcher parts = POSITION.matcher(message);
        if (!parts.matches()) {
            // LuaJ throws an exception without a position instead of this error.
            return new LuaError(
                    name + ":" + tokens.line(end) + ": function has more than 200 local variables");
        }
        String what = parts.group(2).replace("<eos>", "<eof>");
        String near = tokens.at(end);
        Matcher outsideLoop = OUTSIDE_LOOP.matcher(what);
        if (outsideLoop.matches()) {
            what = "no loop to break";
            near = tokens.afterBreak(Integer.parseInt(outsideLoop.group(1)));
        } else if (what.startsWith("unexpected symbol")) {
            what = "unexpected symbol";
        } else if (what.equals("syntax error")) {
            boolean assigned = near.equals("=") || near.equals(",");
            what = assigned ? "unexpected symbol" : "'=' expected";
        }
        boolean namesToken = !what.startsWith("chunk has") && !what.contains(" has more than ");
        return new LuaError(name + ":" + parts.group(1) + ": " + what
                + (namesToken ? " near '" + near + "'" : ""));
    }

    private static String shortName(String chunk, int lengthMax) {
        if (chunk.startsWith("@") || chunk.startsWith("=")) {
            return chunk.substring(1);
        }
        String line = chunk.split("[\n\r]", 2)[0];
        int length = Math.min(line.length(), lengthMax - NAME_OVERHEAD);
        return "[string \"" + line.substring(0, length) + (length < chunk.length() ? "..." : "")
                + "\"]";
    }
}
