package io.ringkv.script.library;

import io.ringkv.script.lua.Bytes;
import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Numbers;
import io.ringkv.script.lua.Text;

import java.util.Locale;

/** string.format, with the flags, width and precision of C's printf. */
final class Format {
    private static final String FLAGS = "-+ #0";
    private static final int LONG_TEXT = 100;

    private final Call call;
    private final Text format;
    private final Bytes result;
    private int at;
    private int argument = 1;

    private String flags = "";
    private int width;
    /** -1 if the format has no precision. */
    private int precision;

    private Format(Call call) {
        this.call = call;
        format = call.text(1);
        result = new Bytes(call.machine());
    }

    static Object[] format(Call call) {
        return new Format(call).run();
    }

    private Object[] run() {
        while (at < format.length()) {
            int c = next();
            if (c != '%') {
                result.add(c);
            } else if (current() == '%') {
                result.add(next());
            } else {
                argument++;
                if (argument > call.count()) {
                    throw call.argumentError(argument, "no value");
                }
                readOptions();
                add(next());
            }
        }
        return Call.result(result.toText());
    }

    private int current() {
        return at < format.length() ? format.at(at) : 0;
    }

    private int next() {
        int c = current();
        at++;
        return c;
    }

    private void readOptions() {
        int start = at;
        while (current() != 0 && FLAGS.indexOf(current()) >= 0) {
            at++;
        }
        if (at - start > FLAGS.length()) {
            throw call.error("invalid format (repeated flags)");
        }
        flags = format.toString().substring(start, at);
        width = twoDigits();
        precision = -1;
        if (current() == '.') {
            at++;
            precision = twoDigits();
        }
        if (CharacterClasses.isDigit(current())) {
            throw call.error("invalid format (width or precision too long)");
        }
    }

    private int twoDigits() {
        int value = 0;
        for (int i = 0; i < 2 && CharacterClasses.isDigit(current()); i++) {
            value = value * 10 + next() - '0';
        }
        return value;
    }

    private void add(int conversion) {
        switch (conversion) {
            case 'c' -> addCharacter(call.number(argument));
            case 'd', 'i' -> addSigned(Numbers.toLong(call.number(argument)));
            case 'o' -> addOctal(Long.toOctalString(unsigned()));
            case 'u' -> addInteger(Long.toUnsignedString(unsigned()), "");
            case 'x' -> addHexadecimal(Long.toHexString(unsigned()), "0x");
            case 'X' -> addHexadecimal(Long.toHexString(unsigned()).toUpperCase(Locale.ROOT), "0X");
            case 'e', 'E', 'f', 'g', 'G' -> addNumber(conversion, call.number(argument));
            case 'q' -> addQuoted(call.text(argument));
            case 's' -> addText(call.text(argument));
            default ->
                throw call.error("invalid option '%" + (conversion == 0 ? "" : (char) conversion)
                        + "' to 'format'");
        }
    }

    /** Converts to unsigned as C does: values of 2^63 and above keep their bits, and negative values wrap around. */
    private long unsigned() {
        double value = call.number(argument);
        return value >= 0x1p63
                ? Numbers.toLong(value - 0x1p63) ^ Long.MIN_VALUE
                : Numbers.toLong(value);
    }

    private void addSigned(long value) {
        String digits = Long.toString(value);
        boolean negative = value < 0;
        addInteger(negative ? digits.substring(1) : digits, negative ? "-" : positiveSign());
    }

    private void addOctal(String digits) {
        boolean shown = flags.contains("#");
        if (shown && precision == 0) {
            precision = 1;
        }
        addInteger(shown && !digits.equals("0") ? "0" + digits : digits, "");
    }

    private void addHexadecimal(String digits, String prefix) {
        boolean shown = flags.contains("#") && !digits.equals("0");
        addInteger(digits, shown ? prefix : "");
    }

    private void addInteger(String digits, String sign) {
        String shown = precision == 0 && digits.equals("0") ? "" : digits;
        String zeros = "0".repeat(Math.max(0, precision - shown.length()));
        addSignedText(sign, zeros + shown, precision < 0);
    }

    private String positiveSign() {
        return flags.contains("+") ? "+" : flags.contains(" ") ? " " : "";
    }

    private void addNumber(int conversion, double value) {
        int digits = precision < 0 ? 6 : precision;
        String text = switch (conversion) {
            case 'f' -> Numbers.fixed(value, digits);
            case 'e', 'E' -> Numbers.scientific(value, digits);
            default -> Numbers.general(value, digits, flags.contains("#"));
        };
        if (Character.isUpperCase(conversion)) {
            text = text.toUpperCase(Locale.ROOT);
        }
        boolean finite = Math.abs(value) <= Double.MAX_VALUE;
        if (finite && flags.contains("#") && text.indexOf('.') < 0) {
            int exponent = text.toLowerCase(Locale.ROOT).indexOf('e');
            int end = exponent < 0 ? text.length() : exponent;
            text = text.substring(0, end) + "." + text.substring(end);
        }
        boolean negative = text.startsWith("-");
        addSignedText(negative ? "-" : positiveSign(), negative ? text.substring(1) : text, finite);
    }

    private void addSignedText(String sign, String text, boolean zeros) {
        if (zeros && flags.contains("0") && !flags.contains("-")) {
            int missing = Math.max(0, width - sign.length() - text.length());
            addPadded(sign + "0".repeat(missing) + text);
        } else {
            addPadded(sign + text);
        }
    }

    /** A number outside the int range becomes a zero byte, as in C. */
    private void addCharacter(double code) {
        addPadded(String.valueOf((char) ((int) code == (long) code ? (int) code & 0xff : 0)));
    }

    private void addPadded(String text) {
        String space = " ".repeat(Math.max(0, width - text.length()));
        String padded = flags.contains("-") ? text + space : space + text;
        // In C the formatted text ends at a zero byte.
        int end = padded.indexOf('\0');
        result.add(end < 0 ? padded : padded.substring(0, end));
    }

    private void addText(Text text) {
        if (precision < 0 && text.length() >= LONG_TEXT) {
            result.add(text);
            return;
        }
        String shown = text.toString();
        int zero = shown.indexOf('\0');
        int length = zero < 0 ? shown.length() : zero;
        addPadded(shown.substring(0, precision < 0 ? length : Math.min(length, precision)));
    }

    private void addQuoted(Text text) {
        result.add('"');
        for (int i = 0; i < text.length(); i++) {
            int c = text.at(i);
            switch (c) {
                case '"', '\\', '\n' -> result.add('\\').add(c);
                case '\r' -> result.add("\\r");
                case 0 -> result.add("\\000");
                default -> result.add(c);
            }
        }
        result.add('"');
    }
}
