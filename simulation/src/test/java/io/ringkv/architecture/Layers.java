package io.ringkv.architecture;


import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;

import java.util.List;
import java.util.stream.Stream;

/** The dependency rules: which module may depend on which, and the only packages that may use each large library. */
final class Layers {

    /** netty-buffer, with the two netty-common types that appear in its signatures. */
    private static final DescribedPredicate<JavaClass> NETTY_BUFFER = resideInAPackage(
                    "io.netty.buffer..")
            .or(JavaClass.Predicates.type(io.netty.util.ByteProcessor.class))
            .or(JavaClass.Predicates.type(io.netty.util.ReferenceCounted.class))
            .as("netty-buffer");

    /** Netty's Redis codec, which is used only to copy keys from a Redis server. */
    private static final DescribedPredicate<JavaClass> NETTY_REDIS =
            resideInAPackage("io.netty.handler.codec.redis..").as("Netty's codec for Redis");

    static final List<ArchRule> RULES = List.of(
            moduleSees("hashing"),
            moduleSees("protocol", "hashing"),
            moduleSees("redis", "hashing", "protocol"),
            moduleSees("transport", "protocol", "redis"),
            moduleSees("http", "protocol", "transport"),
            moduleSees("coordinator", "hashing", "protocol", "transport", "http"),
            moduleSees("script"),
            moduleSees("node", "hashing", "protocol", "redis", "script", "transport", "http"),
            moduleSees("client", "hashing", "protocol", "redis", "transport"),
            moduleSees("grpc", "protocol", "transport", "client"),
            moduleSees(
                    "simulation",
                    "hashing",
                    "protocol",
                    "redis", "transport.text",
                    "coordinator",
                    "node",
                    "client"),
            coresSeeNoSurroundings(),
            onlyIn("io.ringkv.node.store..", resideInAPackage("org.rocksdb..")),
            onlyIn("io.ringkv.coordinator.log..", resideInAPackage("org.apache.ratis..")),
            onlyIn("io.ringkv.http..", resideInAPackage("io.prometheus..")),
            onlyIn("io.ringkv.client..", resideInAPackage("org.jline..")),
            onlyIn("io.ringkv.grpc..", resideInAPackage("io.grpc..")),
            onlyIn("io.ringkv.script.lua..", resideInAPackage("org.luaj..")),
            onlyIn("io.ringkv.client.command.redis..", NETTY_REDIS),
            onlyIn(
                    List.of(
                            "io.ringkv.transport..",
                            "io.ringkv.http..",
                            "io.ringkv.client.command.redis.."),
                    resideInAPackage("io.netty..")
                            .and(not(NETTY_BUFFER))
                            .as("Netty beyond netty-buffer")));

    private Layers() {}

    private static ArchRule moduleSees(String module, String... others) {
        String[] seen = Stream.concat(Stream.of(module), Stream.of(others))
                .map(Layers::packagesOf)
                .toArray(String[]::new);
        return noClasses()
                .that()
                .resideInAPackage(packagesOf(module))
                .should()
                .dependOnClassesThat(
                        resideInAPackage("io.ringkv..").and(not(resideInAnyPackage(seen))))
                .as(module + " sees of ours " + (others.length == 0 ? "nothing" : List.of(others)));
    }

    private static ArchRule coresSeeNoSurroundings() {
        return noClasses()
                .that()
                .resideInAPackage("io.ringkv..core..")
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "io.ringkv.transport..", "io.ringkv..store..", "io.ringkv..log..")
                        .or(resideInAPackage("io.netty..").and(not(NETTY_BUFFER))))
                .as("cores see no transport, store, log, nor Netty beyond its buffers");
    }

    private static ArchRule onlyIn(String place, DescribedPredicate<JavaClass> library) {
        return onlyIn(List.of(place), library);
    }

    private static ArchRule onlyIn(List<String> places, DescribedPredicate<JavaClass> library) {
        return noClasses()
                .that()
                .resideOutsideOfPackages(places.toArray(String[]::new))
                .should()
                .dependOnClassesThat(library)
                .as("only " + String.join(" and ", places) + " see " + library.getDescription());
    }

    private static String packagesOf(String module) {
        return "io.ringkv." + module + "..";
    }
}
