package io.ringkv.redis.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class SavePointsTest {
    @Test
    void the_number_of_points_has_a_limit() {
        assertThat(SavePoints.parse("60 1 ".repeat(100)).points()).hasSize(100);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SavePoints.parse("60 1 ".repeat(101)))
                .withMessageContaining("at most 100");
    }
}
