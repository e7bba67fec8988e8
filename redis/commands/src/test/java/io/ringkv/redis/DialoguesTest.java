package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs the files of lines {@code command => reply}, for commands that no Redis of the default checks has. */
class DialoguesTest {
    @ParameterizedTest
    @ValueSource(strings = {"json.txt", "bloom.txt", "additions.txt"})
    void commands_get_the_documented_replies(String file) throws IOException {
        MapServer server = new MapServer();
        SoftAssertions softly = new SoftAssertions();
        try (InputStream in = DialoguesTest.class.getResourceAsStream("/dialogues/" + file)) {
            List<String> lines = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
            assertThat(lines).isNotEmpty();
            for (String line : lines) {
                String[] parts = line.split(" => ", 2);
                int changes = server.keys.changes();
                String reply = server.run(parts[0]);
                if (parts[1].matches("(ERR|WRONGTYPE).*")) {
                    softly.assertThat(reply).as(line).startsWith(parts[1]);
                    softly.assertThat(server.keys.changes())
                            .as("changes of %s", line)
                            .isEqualTo(changes);
                } else {
                    softly.assertThat(reply).as(line).isEqualTo(parts[1]);
                }
            }
        }
        softly.assertAll();
    }
}
