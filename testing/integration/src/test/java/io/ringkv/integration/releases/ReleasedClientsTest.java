package io.ringkv.integration.releases;

import io.ringkv.integration.harness.Release;

import java.io.IOException;

/** The clients of the latest release. */
class ReleasedClientsTest extends ReleasedClientsTestBase {
    ReleasedClientsTest() throws IOException {
        super(Release.V0_5_0);
    }
}
