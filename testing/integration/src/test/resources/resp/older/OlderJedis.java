import java.util.function.Function;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/** Takes the port and the Sentinel port. Prints what OlderClientsTest expects of every client. */
public class OlderJedis {
    public static void main(String[] ports) {
        try (Jedis client = new Jedis("127.0.0.1", Integer.parseInt(ports[0]), 60_000);
                Jedis sentinel = new Jedis("127.0.0.1", Integer.parseInt(ports[1]), 60_000)) {
            client.clientSetname("older");
            assert client.clientList().contains(" name=older ");
            assert client.aclLog().get(0).getClientInfo().containsKey("tot-mem");
            assert client.moduleList().stream().anyMatch(module -> module.getName().equals("ReJSON"));
            assert !client.slowlogGet(1).get(0).getArgs().isEmpty();
            assert sentinel.sentinelReplicas("mymaster").get(0).get("flags").equals("slave");
            System.out.println(count(cursor -> client.scan(cursor, new ScanParams().match("key:*")))
                    + " " + count(cursor -> client.hscan("hash", cursor))
                    + " " + count(cursor -> client.sscan("set", cursor))
                    + " " + count(cursor -> client.zscan("zset", cursor))
                    + " " + client.info().replaceAll("(?s).*redis_mode:(\\w+).*", "$1")
                    + " " + client.clientGetname());
        }
    }

    private static int count(Function<String, ScanResult<?>> scan) {
        ScanResult<?> page = scan.apply(ScanParams.SCAN_POINTER_START);
        int items = page.getResult().size();
        while (!page.isCompleteIteration() && items < 100_000) {
            page = scan.apply(page.getCursor());
            items += page.getResult().size();
        }
        return items;
    }
}
