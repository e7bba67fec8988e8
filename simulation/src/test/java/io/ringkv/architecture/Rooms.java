package io.ringkv.architecture;


import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;

import java.util.List;
import java.util.stream.Stream;

/**
 * The dependency order of the subpackages of one package, lowest layer first. Each may depend only on the packages
 * before it in the list; the classes of the root package wire them together, and so come last.
 *
 * @param root the parent package
 * @param names the simple names of the subpackages
 * @param open the subpackages that other modules may use, in addition to the root
 */
record Rooms(String root, List<String> names, List<String> open) {
    static final List<Rooms> ALL = List.of(
            new Rooms(
                    "io.ringkv.node.core",
                    List.of(
                            "config",
                            "rows",
                            "slot",
                            "copy",
                            "cluster",
                            "coordinator",
                            "gossip",
                            "replica",
                            "forward",
"request",
                            "primary",
                            "sweep",
                            "takeover",
                            "move",
                            "group",
                            "script",
                            "serving",
                            "scan",
                            "backup",
                            "follow"),
                    List.of("config", "gossip", "coordinator")),
            new Rooms(
                    "io.ringkv.coordinator.core",
                    List.of(
                            "metadata",
                            "connection",
                            "placement",
                            "liveness",
                            "move",
                            "membership",
                            "loss",
                            "group",
                            "users",
                            "status"),
                    List.of("metadata")),
            new Rooms(
                    "io.ringkv.client.command",
                    List.of(
                            "output",
                            "invocation",
                            "cluster",
                            "keys",
                            "redis",
                            "bulk",
                            "backup",
                            "inspect",
                            "admin",
                            "check",
                            "help",
                            "line"),
                    List.of("invocation")),
            new Rooms(
                    "io.ringkv.node",
                    List.of("port", "store", "directory", "core", "server"),
                    List.of("port", "store", "core", "server")),
            new Rooms("io.ringkv.redis", List.of("wire", "command", "types", "session", "server", "upgrade"), List.of("wire", "command", "session", "upgrade")),
            new Rooms("io.ringkv.simulation",
                    List.of(
                            "settings",
                            "history",
                            "check",
                            "world",
                            "cluster",
                            "client",
                            "fault",
                            "gossip",
                            "scale"),
                    List.of("history")));

    /** Returns the package of the root's module: {@code io.ringkv} and one more name. */
    private String module() {
        return String.join(".", List.of(root.split("\\.")).subList(0, 3));
    }

    ArchRule closed() {
        String[] seen = Stream.concat(
                        Stream.of(root), open.stream().map(name -> root + "." + name + ".."))
                .toArray(String[]::new);
        return ArchRuleDefinition.noClasses()
                .that()
                .resideOutsideOfPackage(module() + "..")
                .should()
                .dependOnClassesThat(
                        resideInAPackage(root + "..").and(not(resideInAnyPackage(seen))))
                .as("other modules see of " + root + " only itself and " + open);
    }

    ArchRule ordered() {
        return ArchRuleDefinition.classes()
                .that()
                .resideInAPackage(root + "..")
                .should(seeOnlyRoomsBefore())
                .as("packages of " + root + " see only those before them in " + names);
    }

    private ArchCondition<JavaClass> seeOnlyRoomsBefore() {
        return new ArchCondition<>("see only the packages before their own") {
            @Override
            public void check(JavaClass user, ConditionEvents events) {
                int place = place(user);
                if (place < 0) {
                    events.add(SimpleConditionEvent.violated(
                            user,
                            user.getName() + " is in a package that has no place in the order"));
                }
                for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
                    JavaClass used = dependency.getTargetClass().getBaseComponentType();
                    if (isInside(used) && place(used) > place) {
                        events.add(
                                SimpleConditionEvent.violated(user, dependency.getDescription()));
                    }
                }
            }
        };
    }

    private boolean isInside(JavaClass other) {
        return (other.getPackageName() + ".").startsWith(root + ".");
    }

    /**
     * Returns the index of the class's package in the order; the number of packages for the root, or -1 if it is not
     * listed.
     */
    private int place(JavaClass one) {
        String below = one.getPackageName().substring(root.length());
        return below.isEmpty() ? names.size() : names.indexOf(below.split("\\.", 3)[1]);
    }
}
