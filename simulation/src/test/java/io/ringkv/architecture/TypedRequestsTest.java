package io.ringkv.architecture;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;

import io.ringkv.protocol.Option;
import io.ringkv.redis.Sequencer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TypedRequestsTest {
    private static final String CORE = "io.ringkv.node.core.";

    /** ConfirmRounds and ScriptNode build messages that are not data requests. */
    @Test
    void the_request_path_reads_no_options() {
        ArchRuleDefinition.noClasses()
                .that()
                .haveNameNotMatching(".*[.](ConfirmRounds|ScriptNode)")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(Option.class)
                .check(new ClassFileImporter()
                        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                        .importPackages(
                                CORE + "request", CORE + "execution", CORE + "service.scan"));
    }

    @Test
    void the_order_of_a_connection_depends_on_no_options() {
        ArchRuleDefinition.noClasses()
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(Option.class)
                .check(new ClassFileImporter().importClasses(Sequencer.class));
    }
}
