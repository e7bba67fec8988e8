package io.ringkv.node.core.service.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.protocol.Status;

import org.junit.jupiter.api.Test;

import java.util.List;

class FlushTest {
    private static final String FLUSH = "DELETE_ALL --forwarded --epoch=5";
    private static final String PUT = "PUT --request-id=1700000000000-a-1 user:alice v";

    /** Returns a primary that has inherited the mark, but no tombstone. It starts to collect only when time passes. */
    private static ScriptedPrimary withFlushedKey() {
        ScriptedPrimary first = ScriptedPrimary.create();
        first.execute(PUT);
        assertThat(first.execute(FLUSH).field("deleted")).isEqualTo("1");
        assertThat(first.rows().get(1).isFlushMark()).isTrue();
        return ScriptedPrimary.successorWith(first.records().subList(0, 2));
    }

    @Test
    void a_retry_does_not_bring_a_flushed_key_back() {
        ScriptedPrimary primary = withFlushedKey();
        assertThat(primary.execute(PUT).field("v")).isEqualTo("5.1");
        assertThat(primary.execute("GET user:alice").status()).isEqualTo(Status.NOT_FOUND);
    }

    @Test
    void reads_at_level_one_and_backups_do_not_see_it() {
        ScriptedPrimary primary = withFlushedKey();
        for (String step : List.of("HOLD", "FREEZE")) {
            primary.execute(
                    "BACKUP --forwarded --epoch=6 " + step + " b1 " + ScriptedPrimary.START_MS);
        }
        assertThat(primary.execute("BACKUP READ b1").block()).isEmpty();
        assertThat(primary.execute("GET --level=one user:alice").status())
                .isEqualTo(Status.NOT_FOUND);
        assertThat(primary.execute("CALL --level=one EXISTS user:alice").block())
                .asString()
                .isEqualTo(":0\r\n");
        assertThat(primary.rows()).isEmpty();
    }
}
