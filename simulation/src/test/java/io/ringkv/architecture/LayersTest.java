package io.ringkv.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;

import io.ringkv.node.core.Trespasser;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.stream.Stream;

@Tag("slow")
class LayersTest {

    private static final JavaClasses TRESPASSERS = new ClassFileImporter()
            .importClasses(
                    io.ringkv.hashing.Trespasser.class,
                    io.ringkv.protocol.Trespasser.class,
                    io.ringkv.model.Trespasser.class,
                    io.ringkv.redis.wire.Trespasser.class,
                    io.ringkv.script.Trespasser.class,
                    io.ringkv.search.schema.Trespasser.class,
                    io.ringkv.transport.Trespasser.class,
                    io.ringkv.runtime.Trespasser.class,
                    io.ringkv.http.Trespasser.class,
                    io.ringkv.coordinator.Trespasser.class,
                    Trespasser.class,
                    io.ringkv.client.Trespasser.class,
                    io.ringkv.cli.Trespasser.class,
                    io.ringkv.options.Trespasser.class,
                    io.ringkv.grpc.Trespasser.class,
                    io.ringkv.simulation.Trespasser.class,
                    io.ringkv.node.port.Trespasser.class,
                    io.ringkv.node.core.config.Trespasser.class,
                    io.ringkv.coordinator.core.metadata.Trespasser.class,
                    io.ringkv.cli.command.output.Trespasser.class,
                    io.ringkv.simulation.settings.Trespasser.class);

    @ParameterizedTest
    @MethodSource("rules")
    void every_module_has_only_allowed_dependencies(ArchRule rule) {
        rule.check(Modules.MAIN_CLASSES);
    }

    @ParameterizedTest
    @MethodSource("rules")
    void a_forbidden_dependency_is_reported(ArchRule rule) {
        assertThat(rule.evaluate(TRESPASSERS).getFailureReport().getDetails())
                .anyMatch(line -> line.contains("Trespasser"));
    }

    static List<ArchRule> rules() {
        return Stream.of(
                        Layers.RULES.stream(),
                        PackageOrder.ALL.stream().map(PackageOrder::orderRule),
                        PackageOrder.ALL.stream().map(PackageOrder::encapsulationRule))
                .flatMap(rules -> rules)
                .toList();
    }
}
