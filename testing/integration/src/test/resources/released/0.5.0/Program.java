import io.ringkv.client.RingKvClient;

/** A program written against release 0.5.0. It makes each kind of call that is new there, and must never be changed. */
public final class Program {
    private Program() {}

    public static void main(String[] args) {
        try (RingKvClient client = RingKvClient.connect(args[0])) {
            print(client, "JSON.SET", "lib:powers", "$", "[3]");
            print(client, "JSON.NUMPOWBY", "lib:powers", "$[0]", "2");
            print(client, "FT.CREATE", "lib:teas", "PREFIX", "1", "lib:tea:", "SCHEMA", "kind", "TAG");
            print(client, "HSET", "lib:tea:1", "kind", "green");
            print(client, "HSET", "lib:tea:2", "kind", "black");
            print(client, "FT.SEARCH", "lib:teas", "@kind:{green}");
            print(client, "FT.DROPINDEX", "lib:teas");
        }
    }

    private static void print(RingKvClient client, String... command) {
        System.out.println(command[0] + " " + client.call(command).join());
    }
}
