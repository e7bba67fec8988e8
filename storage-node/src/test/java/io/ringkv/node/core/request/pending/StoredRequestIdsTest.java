package io.ringkv.node.core.request.pending;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class StoredRequestIdsTest {
    private static final Key KEY = new Key(0, new byte[] {'k'});

    private final StoredRequestIds ids = new StoredRequestIds();

    private static StoredRequestId withReply(long number, int bytes) {
        return new StoredRequestId(
                new RequestId(1, 2, number),
                new Version(1, number),
                RequestResult.REPLIED,
                new byte[bytes]);
    }

    @Test
    void a_long_reply_is_not_kept_in_memory_but_read_again_when_its_id_is_dropped() {
        StoredRequestId small = withReply(1, 100);
        StoredRequestId large = withReply(2, 100_000);
        ids.add(KEY, small);
        ids.add(KEY, large);
        List<RequestId> read = new ArrayList<>();

        List<StoredRequestId> dropped = ids.takeAcknowledged(KEY, any -> true, id -> {
            read.add(id);
            return large;
        });

        assertThat(dropped).containsExactly(small, large);
        assertThat(read).containsExactly(large.id());
    }
}
