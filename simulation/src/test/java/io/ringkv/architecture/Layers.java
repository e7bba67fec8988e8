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

    /** The Java library. The other packages below {@code io.ringkv.client} are the command line. */
    private static final DescribedPredicate<JavaClass> LIBRARY = resideInAnyPackage(
            "io.ringkv.client", "io.ringkv.client.core..", "io.ringkv.client.blocking..");

    static final List<ArchRule> RULES = List.of(
            mayDependOn("hashing"),
            mayDependOn("protocol", "hashing"),
            mayDependOn("redis", "hashing", "protocol"),
            mayDependOn("search", "protocol", "redis"),
            mayDependOn("transport", "protocol"),
            mayDependOn("runtime", "protocol", "redis", "transport"),
            mayDependOn("http", "protocol", "transport", "runtime"),
            mayDependOn("coordinator", "hashing", "protocol", "transport", "runtime", "http"),
            mayDependOn("script"),
            mayDependOn(
                    "node",
                    "hashing",
                    "protocol",
                    "redis",
                    "script",
                    "search",
                    "transport",
                    "runtime",
                    "http"),
            mayDependOn(
                    "client",
                    "hashing",
                    "protocol",
                    "redis",
                    "search",
                    "transport",
                    "runtime",
                    "options"),
            mayDependOn("options", "protocol", "runtime", "client"),
            mayDependOn("grpc", "protocol", "transport", "runtime", "client", "options"),
            mayDependOn(
                    "simulation",
                    "hashing",
                    "protocol",
                    "redis",
                    "search",
                    "runtime.text",
                    "coordinator",
                    "node",
                    "client"),
            libraryNeedsNoServerCode(),
            gatewayNeedsNoCommandLine(),
            coresUseNoIo(),
            onlyIn("io.ringkv.node.store.rocksdb..", resideInAPackage("org.rocksdb..")),
            onlyIn("io.ringkv.search.lucene..", resideInAPackage("org.apache.lucene..")),
            onlyIn("io.ringkv.coordinator.log..", resideInAPackage("org.apache.ratis..")),
            onlyIn("io.ringkv.http..", resideInAPackage("io.prometheus..")),
            onlyIn("io.ringkv.client..", resideInAPackage("org.jline..")),
            onlyIn("io.ringkv.client.command.storage..", resideInAPackage("software.amazon..")),
            onlyIn("io.ringkv.grpc..", resideInAPackage("io.grpc..")),
            onlyIn("io.ringkv.script.lua..", resideInAPackage("org.luaj..")),
            onlyIn("io.ringkv.client.command.redis..", NETTY_REDIS),
            onlyIn(
                    List.of(
                            "io.ringkv.transport..",
                            "io.ringkv.runtime..",
                            "io.ringkv.http..",
                            "io.ringkv.client.command.redis.."),
                    resideInAPackage("io.netty..")
                            .and(not(NETTY_BUFFER))
                            .as("Netty beyond netty-buffer")));

    private Layers() {}

    private static ArchRule mayDependOn(String module, String... others) {
        String[] allowed = Stream.concat(Stream.of(module), Stream.of(others))
                .map(Layers::packagesOf)
                .toArray(String[]::new);
        return noClasses()
                .that()
                .resideInAPackage(packagesOf(module))
                .should()
                .dependOnClassesThat(
                        resideInAPackage("io.ringkv..").and(not(resideInAnyPackage(allowed))))
                .as(module + " may depend on these RingKV modules: "
                        + (others.length == 0 ? "nothing" : List.of(others)));
    }

    private static ArchRule libraryNeedsNoServerCode() {
        return noClasses()
                .that(LIBRARY)
                .should()
                .dependOnClassesThat(resideInAPackage("io.ringkv..")
                        .and(not(LIBRARY))
                        .and(not(resideInAnyPackage(
                                packagesOf("hashing"),
                                packagesOf("protocol"),
                                packagesOf("redis.wire"),
                                packagesOf("redis.call"),
                                packagesOf("transport")))))
                .as("the Java library needs neither the commands nor the runtime of a server");
    }

    private static ArchRule gatewayNeedsNoCommandLine() {
        return noClasses()
                .that()
                .resideInAnyPackage(packagesOf("grpc"), packagesOf("options"))
                .should()
                .dependOnClassesThat(resideInAPackage(packagesOf("client")).and(not(LIBRARY)))
                .as("the gRPC gateway and its options use the Java library, not the command line");
    }

    private static ArchRule coresUseNoIo() {
        return noClasses()
                .that()
                .resideInAPackage("io.ringkv..core..")
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "io.ringkv.transport..",
                                "io.ringkv.runtime..",
                                "io.ringkv.search.lucene..",
                                "io.ringkv..store..",
                                "io.ringkv..log..")
                        .or(resideInAPackage("io.netty..").and(not(NETTY_BUFFER))))
                .as(
                        "cores do not depend on transport, runtime, store, log, or Netty except its buffers");
    }

    private static ArchRule onlyIn(String allowedPackage, DescribedPredicate<JavaClass> library) {
        return onlyIn(List.of(allowedPackage), library);
    }

    private static ArchRule onlyIn(
            List<String> allowedPackages, DescribedPredicate<JavaClass> library) {
        return noClasses()
                .that()
                .resideOutsideOfPackages(allowedPackages.toArray(String[]::new))
                .should()
                .dependOnClassesThat(library)
                .as("only " + String.join(" and ", allowedPackages) + " see "
                        + library.getDescription());
    }

    private static String packagesOf(String module) {
        return "io.ringkv." + module + "..";
    }
}
