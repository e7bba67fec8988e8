package io.ringkv.architecture;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;

import io.ringkv.protocol.Option;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TypedRequestsTest {
    private static final String CORE = "io.ringkv.node.core.";

    /** ConfirmRounds and ScriptNode build messages that are not data requests. */
    @Test
    void only_the_parser_and_the_adapter_know_the_options_of_data_requests() {
        ArchRuleDefinition.noClasses()
                .that()
                .haveNameNotMatching(".*[.](RequestParser|TextRequests|ConfirmRounds|ScriptNode)")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(Option.class)
                .check(new ClassFileImporter()
                        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                        .importPackages(
                                CORE + "request", CORE + "execution", CORE + "service.scan"));
    }
}
