package io.ringkv.examples;

import io.ringkv.client.ConflictException;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.WriteOptions;

import java.util.concurrent.CompletionException;

/** Writes, reads and locks a key. Its argument is the address of a server, such as 127.0.0.1:5000. */
public final class Cities {
    private Cities() {}

    public static void main(String[] args) {
        try (RingKvClient client = RingKvClient.connect(args[0])) {
            client.put("city", "Zürich").join();
            System.out.println(client.get("city").join().orElseThrow().text());
            client.put("lock", "mine", WriteOptions.DEFAULT.ifAbsent()).join();
            client.put("lock", "yours", WriteOptions.DEFAULT.ifAbsent()).join();
        } catch (CompletionException failed) {
            if (!(failed.getCause() instanceof ConflictException)) {
                throw failed;
            }
            System.out.println("the lock is taken");
        }
    }
}
