package io.ringkv.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

class ReplyLineReaderTest {
    private static final Workload WORKLOAD =
            new Workload(new RequestMix(50, new Values(1, 1), ""), NumberedKeys.of("k", 1), 1);
    private static final String REPLIES =
            "OK v=8.1 acks=2/3\r\nVALUE 4 v=8.1\r\na\r\nb\r\nVALUE 0 v=8.2\r\n\r\nNOT_FOUND\r\n";

    /** A network packet can end at any byte. */
    @Test
    void replies_are_parsed_however_the_input_is_split() {
        byte[] bytes = REPLIES.getBytes(US_ASCII);
        for (int chunkBytes = 1; chunkBytes <= bytes.length; chunkBytes++) {
            assertThat(read(bytes, chunkBytes))
                    .as("chunks of %d bytes", chunkBytes)
                    .containsExactly(
                            ReplyLine.DONE,
                            ReplyLine.value(4),
                            ReplyLine.value(0),
                            ReplyLine.failed(ReplyLine.ABSENT));
        }
    }

    private static List<ReplyLine> read(byte[] bytes, int chunkBytes) {
        ReplyLineReader reader = new ReplyLineReader();
        List<ReplyLine> found = new ArrayList<>();
        ByteBuffer in = ByteBuffer.allocate(bytes.length);
        for (int from = 0; from < bytes.length; from += chunkBytes) {
            in.put(bytes, from, Math.min(chunkBytes, bytes.length - from)).flip();
            for (ReplyLine next = reader.next(in, WORKLOAD);
                    next != null;
                    next = reader.next(in, WORKLOAD)) {
                found.add(next);
            }
            in.compact();
        }
        return found;
    }
}
