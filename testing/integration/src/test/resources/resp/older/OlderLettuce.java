import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScanArgs;
import io.lettuce.core.ScanIterator;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;

/** Takes the port and the Sentinel port. Prints what OlderClientsTest expects of every client. */
public class OlderLettuce {
    public static void main(String[] ports) {
        RedisClient lettuce = RedisClient.create();
        try {
            RedisURI server = RedisURI.create("127.0.0.1", Integer.parseInt(ports[0]));
            var client = lettuce.connect(server).sync();
            client.clientSetname("older");
            assert client.clientList().contains(" name=older ");

            // With the address of a server, this parses INFO replication.
            assert MasterReplica.connect(lettuce, StringCodec.UTF8, server).sync().get("key:1").equals("1");

            RedisURI sentinel = RedisURI.Builder.sentinel("127.0.0.1", Integer.parseInt(ports[1]), "mymaster").build();
            var replicas = MasterReplica.connect(lettuce, StringCodec.UTF8, sentinel);
            replicas.setReadFrom(ReadFrom.SLAVE);
            assert replicas.sync().get("key:1").equals("1");

            System.out.println(count(ScanIterator.scan(client, ScanArgs.Builder.matches("key:*")))
                    + " " + count(ScanIterator.hscan(client, "hash"))
                    + " " + count(ScanIterator.sscan(client, "set"))
                    + " " + count(ScanIterator.zscan(client, "zset"))
                    + " " + client.info().replaceAll("(?s).*redis_mode:(\\w+).*", "$1")
                    + " " + client.clientGetname());
        } finally {
            lettuce.shutdown();
        }
    }

    private static long count(ScanIterator<?> items) {
        // The stream of version 5 claims to be empty.
        long count = 0;
        for (; items.hasNext() && count < 100_000; items.next()) {
            count++;
        }
        return count;
    }
}
