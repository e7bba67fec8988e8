package io.ringkv.runtime.text;

import java.util.regex.Pattern;

/** Strips white space from user input, including Unicode spaces and invisible characters. */
public final class WhiteSpace {
    private static final String ANY = "[\\s\\p{Z}\\x{FEFF}\\x{200B}]+";
    private static final Pattern AROUND = Pattern.compile("^" + ANY + "|" + ANY + "$");

    private WhiteSpace() {}

    /** Returns the text without white space at its ends. */
    public static String strip(String text) {
        return AROUND.matcher(text).replaceAll("");
    }
}
