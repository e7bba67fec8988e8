package io.ringkv.server.redis;

import io.ringkv.runtime.process.Problems;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** The directives that have not been dealt with yet. Each is taken once, so that none can be overlooked. */
final class Directives {
    private final List<Directive> remaining;
    private final Problems problems;

    Directives(List<Directive> all, Problems problems) {
        this.remaining = new ArrayList<>(all);
        this.problems = problems;
    }

    List<Directive> takeAll(Predicate<Directive> wanted) {
        List<Directive> taken = remaining.stream().filter(wanted).toList();
        remaining.removeIf(wanted);
        return taken;
    }

    /** Returns the last one of this name, whatever its arguments are; null if there is none. */
    @Nullable
    Directive takeLast(String name) {
        List<Directive> taken = takeAll(directive -> directive.name().equals(name));
        return taken.isEmpty() ? null : taken.get(taken.size() - 1);
    }

    /** Like {@link #takeLast}, for a directive that has one argument. */
    @Nullable
    Directive take(String name) {
        Directive last = takeLast(name);
        if (last != null && last.arguments().size() != 1) {
            refuse(last, "takes one value; put one that has spaces in quotes");
            return null;
        }
        return last;
    }

    /** @param choices in lower case; the first is the default */
    String takeChoice(String name, String... choices) {
        Directive last = take(name);
        if (last == null) {
            return choices[0];
        }
        String value = last.value().toLowerCase(Locale.ROOT);
        if (!List.of(choices).contains(value)) {
            refuse(last, "must be one of " + String.join(", ", choices));
            return choices[0];
        }
        return value;
    }

    boolean has(String name) {
        return remaining.stream().anyMatch(directive -> directive.name().equals(name));
    }

    /** Returns the last one of this name without taking it; null if there is none. */
    @Nullable
    Directive peek(String name) {
        return remaining.stream()
                .filter(directive -> directive.name().equals(name))
                .reduce((earlier, later) -> later)
                .orElse(null);
    }

    /** Whether the last one of this name has this value. It is not taken. */
    boolean has(String name, String value) {
        Directive last = peek(name);
        return last != null && last.value().equalsIgnoreCase(value);
    }

    void refuse(Directive directive, String problem) {
        problems.add(directive.describe(problem));
    }
}
