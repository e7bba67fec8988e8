import io.ringkv.client.RingKvClient;
import io.ringkv.embedded.EmbeddedNode;
import io.ringkv.embedded.EmbeddedRingKv;

import java.nio.file.Path;

/**
 * A program written against the embedded server of release 0.5.0. It counts its runs in the data directory that it is
 * given, and must never be changed.
 */
public final class EmbeddedProgram {
    private EmbeddedProgram() {}

    public static void main(String[] args) {
        try (EmbeddedRingKv kv = EmbeddedRingKv.builder().directory(Path.of(args[0])).start();
                RingKvClient client = RingKvClient.connect(kv.address())) {
            client.call("JSON.SET", "program", "$", "{\"runs\":0}", "NX").join();
            System.out.println("runs " + client.call("JSON.NUMINCRBY", "program", ".runs", "1").join().text());
            EmbeddedNode primary = kv.primaryOf("program");
            primary.stop();
            System.out.println("running " + kv.nodes().stream().filter(EmbeddedNode::isRunning).count());
            primary.start();
            System.out.println("after a restart " + client.call("JSON.GET", "program", ".runs").join().text());
        }
    }
}
