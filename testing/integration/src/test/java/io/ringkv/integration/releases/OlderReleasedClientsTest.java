package io.ringkv.integration.releases;

import io.ringkv.integration.harness.Release;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;

/** The clients of the releases before the latest. */
@Tag("full")
@ParameterizedClass
@EnumSource(names = {"V0_2_0", "V0_3_0", "V0_4_0"})
class OlderReleasedClientsTest extends ReleasedClientsTestBase {
    OlderReleasedClientsTest(Release release) throws IOException {
        super(release);
    }
}
