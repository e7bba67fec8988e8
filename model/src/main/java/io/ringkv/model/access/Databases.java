package io.ringkv.model.access;

import io.ringkv.hashing.Slots;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A set of databases: those that a user may access, or that a command accesses.
 *
 * @param bits one for each database
 */
public record Databases(int bits) {
    public static final Databases NONE = new Databases(0);
    public static final Databases ALL = new Databases((1 << Slots.DATABASES) - 1);

    static final String RULE_PREFIX = "db=";

    public static Databases of(int database) {
        return new Databases(1 << database);
    }

    /** Parses a rule such as {@code db=0,2}. */
    static Databases parse(String rule) throws BadRuleException {
        Databases parsed = NONE;
        for (String number : rule.substring(RULE_PREFIX.length()).split(",", -1)) {
            parsed = parsed.and(of(parseNumber(number, rule)));
        }
        return parsed;
    }

    static int parseNumber(String text, String rule) throws BadRuleException {
        if (!text.matches("-?[0-9]{1,9}")) {
            throw new BadRuleException(rule, BadRuleException.SYNTAX);
        }
        int number = Integer.parseInt(text);
        if (number < 0 || number >= Slots.DATABASES) {
            throw new BadRuleException(rule, "The provided database ID is out of range");
        }
        return number;
    }

    public Databases and(Databases more) {
        return new Databases(bits | more.bits);
    }

    /** Returns the lowest of these databases that the other set lacks; -1 if it has all. */
    public int firstNotIn(Databases other) {
        int missing = bits & ~other.bits;
        return missing == 0 ? -1 : Integer.numberOfTrailingZeros(missing);
    }

    /** Returns the rule that allows exactly these databases. */
    public String rule() {
        return bits == 0
                ? "resetdbs"
                : IntStream.range(0, Slots.DATABASES)
                        .filter(database -> (bits >> database & 1) != 0)
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(",", RULE_PREFIX, ""));
    }
}
