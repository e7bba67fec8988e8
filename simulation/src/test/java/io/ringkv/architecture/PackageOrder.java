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
 * @param names the subpackages, relative to the root; each includes those below it that are not listed before it
 * @param exported the subpackages that other modules may use, in addition to the root
 */
record PackageOrder(String root, List<String> names, List<String> exported) {
    private static final List<String> NODE_CORE = Stream.of(
                    Stream.of("config"),
                    layer("storage", "rows", "legacy", "slot", "transfer"),
                    layer("cluster", "peer", "coordinator", "gossip", "pubsub"),
                    layer("request", "retry", "model", "codec", "forward", "pending"),
                    layer("replication", "replica", "primary", "scrub", "recovery", "move"),
                    layer(
                            "execution",
                            "context",
                            "buffer",
                            "script",
                            "read",
                            "append",
                            "background",
                            "write",
                            "maintenance",
                            "serving"),
                    layer(
                            "service",
                            "turn",
                            "rounds",
                            "scan",
                            "index",
                            "search",
                            "transaction.wire",
                            "transaction.participant",
                            "transaction.legacy",
                            "transaction.manager",
                            "transaction",
                            "blocking",
                            "clients",
                            "backup",
                            "follow",
                            "copy"))
            .flatMap(layer -> layer)
            .toList();

    static final List<PackageOrder> ALL = List.of(
            new PackageOrder(
                    "io.ringkv.node.core",
                    NODE_CORE,
                    List.of("config", "cluster.gossip", "cluster.coordinator")),
            new PackageOrder(
                    "io.ringkv.coordinator.core",
                    List.of(
                            "metadata",
                            "legacy",
                            "connection",
                            "placement",
                            "liveness",
                            "move",
                            "membership",
                            "loss",
                            "group",
                            "catalog",
                            "status"),
                    List.of("metadata")),
            new PackageOrder(
                    "io.ringkv.cli.command",
                    List.of(
                            "output",
                            "invocation",
                            "cluster",
                            "keys",
                            "transfer.content",
                            "transfer.rdb",
                            "transfer.redis.source",
                            "transfer.redis.copy",
                            "transfer.redis.live",
                            "transfer.redis",
                            "transfer.aof",
                            "transfer.bulk",
                            "storage",
                            "backup",
                            "inspect",
                            "admin",
                            "check",
                            "help",
                            "line"),
                    List.of()),
            new PackageOrder(
                    "io.ringkv.node",
                    List.of("port", "shared", "store", "directory", "core", "server"),
                    List.of("port", "shared", "store", "core", "server")),
            new PackageOrder(
                    "io.ringkv.redis",
                    List.of(
                            "wire",
                            "call",
                            "tree",
                            "collection.bloom",
                            "collection",
                            "command",
                            "types",
                            "zset",
                            "stream",
                            "bits",
                            "geo",
                            "json",
                            "bloom",
                            "rdb",
                            "state",
                            "clients",
                            "request",
                            "session",
                            "server",
                            "sentinel"),
                    List.of(
                            "wire",
                            "call",
                            "tree",
                            "collection.bloom",
                            "collection",
                            "command",
                            "geo",
                            "json",
                            "rdb",
                            "state",
                            "clients",
                            "request",
                            "session",
                            "sentinel")),
            new PackageOrder(
                    "io.ringkv.search",
                    List.of(
                            "vector",
                            "schema",
                            "document",
                            "index",
                            "query",
                            "ranking",
                            "aggregate",
                            "command",
                            "lucene"),
                    List.of(
                            "schema",
                            "document",
                            "index",
                            "query",
                            "ranking",
                            "command",
                            "lucene")),
            new PackageOrder(
                    "io.ringkv.simulation",
                    List.of(
                            "settings",
                            "history",
                            "check",
                            "world",
                            "cluster",
                            "client",
                            "messaging",
                            "search",
                            "fault",
                            "gossip",
                            "scale"),
                    List.of("history")));

    private static Stream<String> layer(String name, String... packages) {
        return Stream.of(packages).map(each -> name + "." + each);
    }

    /** Returns the package of the root's module: {@code io.ringkv} and one more name. */
    private String module() {
        return String.join(".", List.of(root.split("\\.")).subList(0, 3));
    }

    ArchRule encapsulationRule() {
        String[] visible = Stream.concat(
                        Stream.of(root), exported.stream().map(name -> root + "." + name + ".."))
                .toArray(String[]::new);
        return ArchRuleDefinition.noClasses()
                .that()
                .resideOutsideOfPackage(module() + "..")
                .should()
                .dependOnClassesThat(
                        resideInAPackage(root + "..").and(not(resideInAnyPackage(visible))))
                .as("other modules may use from " + root + " only the root package and "
                        + exported);
    }

    ArchRule orderRule() {
        return ArchRuleDefinition.classes()
                .that()
                .resideInAPackage(root + "..")
                .and()
                .doNotHaveSimpleName("package-info")
                .should(dependOnlyOnEarlierPackages())
                .as("packages of " + root + " depend only on earlier ones in " + names);
    }

    private ArchCondition<JavaClass> dependOnlyOnEarlierPackages() {
        return new ArchCondition<>("depend only on earlier packages") {
            @Override
            public void check(JavaClass origin, ConditionEvents events) {
                int rank = rank(origin);
                if (rank < 0) {
                    events.add(SimpleConditionEvent.violated(
                            origin,
                            origin.getName() + " is in a package that is not listed in the order"));
                }
                for (Dependency dependency : origin.getDirectDependenciesFromSelf()) {
                    JavaClass used = dependency.getTargetClass().getBaseComponentType();
                    if (isInside(used) && rank(used) > rank) {
                        events.add(
                                SimpleConditionEvent.violated(origin, dependency.getDescription()));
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
    private int rank(JavaClass type) {
        String below = type.getPackageName().substring(root.length());
        for (int i = 0; i < names.size(); i++) {
            if ((below + ".").startsWith("." + names.get(i) + ".")) {
                return i;
            }
        }
        return below.isEmpty() ? names.size() : -1;
    }
}
