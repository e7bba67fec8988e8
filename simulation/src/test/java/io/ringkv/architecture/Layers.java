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
            mayDependOn("hashing"),
            mayDependOn("protocol", "hashing"),
            mayDependOn("model", "hashing", "protocol"),
            mayDependOn("redis", "hashing", "protocol", "model"),
            mayDependOn("search", "protocol", "model", "redis"),
            mayDependOn("transport", "protocol"),
            mayDependOn("runtime", "protocol", "model", "redis", "transport"),
            mayDependOn("http", "protocol", "model", "transport", "runtime"),
            mayDependOn(
                    "coordinator", "hashing", "protocol", "model", "transport", "runtime", "http"),
            mayDependOn("script"),
            mayDependOn(
                    "node",
                    "hashing",
                    "protocol",
                    "model",
                    "redis",
                    "script",
                    "search",
                    "transport",
                    "runtime",
                    "http"),
            mayDependOn("client", "hashing", "protocol", "redis.wire", "redis.call", "transport"),
            mayDependOn(
                    "cli",
                    "client",
                    "hashing",
                    "protocol",
                    "model",
                    "redis",
                    "search",
                    "transport",
                    "runtime",
                    "options"),
            mayDependOn("options", "protocol", "model", "runtime", "client"),
            mayDependOn("grpc", "protocol", "model", "transport", "runtime", "client", "options"),
            mayDependOn(
                    "simulation",
                    "hashing",
                    "protocol",
                    "model",
                    "redis",
                    "search",
                    "runtime.text",
                    "coordinator",
                    "node",
                    "client"),
            coresUseNoIo(),
            onlyIn("io.ringkv.node.store.rocksdb..", resideInAPackage("org.rocksdb..")),
            onlyIn("io.ringkv.search.lucene..", resideInAPackage("org.apache.lucene..")),
            onlyIn("io.ringkv.coordinator.log..", resideInAPackage("org.apache.ratis..")),
            onlyIn("io.ringkv.http..", resideInAPackage("io.prometheus..")),
            onlyIn("io.ringkv.cli..", resideInAPackage("org.jline..")),
            onlyIn("io.ringkv.cli.command.storage..", resideInAPackage("software.amazon..")),
            onlyIn("io.ringkv.grpc..", resideInAPackage("io.grpc..")),
            onlyIn("io.ringkv.script.lua..", resideInAPackage("org.luaj..")),
            onlyIn("io.ringkv.cli.command.transfer.redis..", NETTY_REDIS),
            onlyIn(
                    List.of(
                            "io.ringkv.transport..",
                            "io.ringkv.runtime..",
                            "io.ringkv.http..",
                            "io.ringkv.cli.command.transfer.redis.."),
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
