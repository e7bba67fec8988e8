package io.ringkv.architecture;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * An API that a deterministic core may not use, and what to use instead. A ban names a package, a type, or some members
 * of a type. It finds every use in a class: fields, parameters, supertypes, calls, method references and caught
 * exceptions.
 */
record Ban(String what, Predicate<Use> matches, String alternative) {

    /** A use of another class: its fully qualified name, and the member that was called or read, if any. */
    record Use(String type, String member, int parameters, String where) {}

    private static final String NO_MEMBER = "";

    static Ban inPackage(String name, String alternative) {
        return new Ban(name + ".*", use -> use.type().startsWith(name + "."), alternative);
    }

    static Ban type(String name, String alternative) {
        return new Ban(name, use -> use.type().equals(name), alternative);
    }

    static Ban members(String type, List<String> members, String alternative) {
        return new Ban(
                type + "." + String.join("|", members),
                use -> use.type().equals(type) && members.contains(use.member()),
                alternative);
    }

    /**
     * Bans the overloads with at most this many parameters. The longer overloads let the caller pass what the short
     * ones choose nondeterministically.
     */
    static Ban shortOverloads(
            String type, List<String> members, int parametersMax, String alternative) {
        return new Ban(
                String.format(
                        Locale.ROOT,
                        "%s.%s with at most %d parameters",
                        type,
                        members,
                        parametersMax),
                use -> use.type().equals(type)
                        && members.contains(use.member())
                        && use.parameters() <= parametersMax,
                alternative);
    }

    String message(Use use) {
        return use.where() + ": " + what + " is banned here; use instead: " + alternative;
    }

    static List<Use> usesOf(JavaClass origin) {
        List<Use> uses = new ArrayList<>();
        origin.getDirectDependenciesFromSelf()
                .forEach(dependency -> uses.add(new Use(
                        dependency.getTargetClass().getBaseComponentType().getName(),
                        NO_MEMBER,
                        0,
                        dependency.getDescription())));
        origin.getAccessesFromSelf().forEach(access -> uses.add(use(access)));
        return uses;
    }

    private static Use use(JavaAccess<?> access) {
        int parameters = access.getTarget().resolveMember().map(Ban::parameters).orElse(0);
        return new Use(
                access.getTargetOwner().getName(),
                access.getName(),
                parameters,
                access.getDescription());
    }

    private static int parameters(JavaMember member) {
        if (member instanceof JavaCodeUnit) {
            return ((JavaCodeUnit) member).getRawParameterTypes().size();
        }
        assert member instanceof JavaField;
        return 0;
    }
}
