import io.ringkv.client.RingKvClient;

/** A program written against release 0.4.0. It makes each kind of call that is new there, and must never be changed. */
public final class Program {
    private Program() {}

    public static void main(String[] args) {
        try (RingKvClient client = RingKvClient.connect(args[0])) {
            print(client, "JSON.SET", "lib:order", "$", "{\"items\":[{\"price\":4},{\"price\":25}]}");
            print(client, "JSON.NUMINCRBY", "lib:order", "$.items[?(@.price < 10)].price", "1");
            print(client, "JSON.MSET", "lib:a", "$", "[1]", "lib:b", "$", "[2]");
            print(client, "JSON.MGET", "lib:a", "lib:b", "$[0]");
            print(client, "JSON.GET", "lib:order");
            print(client, "BF.MADD", "lib:seen", "ann", "bob", "ann");
            print(client, "HSETEX", "lib:tokens", "EXAT", "7258118400", "FIELDS", "1", "ann", "t");
            print(client, "HEXPIRETIME", "lib:tokens", "FIELDS", "1", "ann");
            print(client, "MSETEX", "2", "lib:x", "1", "lib:y", "2", "EX", "3600");
            print(client, "DELEX", "lib:x", "IFEQ", "1");
            print(client, "SET", "", "of the empty key");
            client.call("SET", "lib:large", "x".repeat(100_000)).join();
            System.out.println("a write with a large reply " + client.call("GETDEL", "lib:large").join().text().length());
        }
    }

    private static void print(RingKvClient client, String... command) {
        System.out.println(command[0] + " " + client.call(command).join());
    }
}
