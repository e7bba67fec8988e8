import static dev.langchain4j.store.embedding.filter.MetadataFilterBuilder.metadataKey;

import dev.langchain4j.community.store.embedding.redis.RedisEmbeddingStore;
import dev.langchain4j.data.document.Metadata;
import dev.langchain4j.data.embedding.Embedding;
import dev.langchain4j.data.segment.TextSegment;
import dev.langchain4j.store.embedding.EmbeddingSearchRequest;
import dev.langchain4j.store.embedding.filter.Filter;
import java.util.Map;
import redis.clients.jedis.JedisPooled;
import redis.clients.jedis.search.schemafields.NumericField;
import redis.clients.jedis.search.schemafields.TextField;

/** Prints what LangChain4j's embedding store finds. The argument is the port. */
class LangChain4j {
    public static void main(String[] arguments) {
        try (JedisPooled jedis = new JedisPooled("127.0.0.1", Integer.parseInt(arguments[0]))) {
            RedisEmbeddingStore store = RedisEmbeddingStore.builder()
                    .unifiedJedis(jedis)
                    .dimension(3)
                    .metadataConfig(Map.of(
                            "shop", TextField.of("$.shop").as("shop"),
                            "price", NumericField.of("$.price").as("price")))
                    .build();
            add(store, "green tea", "east", 4);
            add(store, "black coffee", "west", 3);
            add(store, "tea with water", "west", 2);

            print(store, 2, null);
            print(store, 3, metadataKey("shop").isIn("west", "north").and(metadataKey("price").isGreaterThan(2)));
            store.removeAll(metadataKey("shop").isNotEqualTo("west"));
            print(store, 3, null);
        }
    }

    private static void add(RedisEmbeddingStore store, String text, String shop, int price) {
        store.add(embed(text), TextSegment.from(text, Metadata.from(Map.of("shop", shop, "price", price))));
    }

    private static void print(RedisEmbeddingStore store, int count, Filter filter) {
        EmbeddingSearchRequest request = EmbeddingSearchRequest.builder()
                .queryEmbedding(embed("tea"))
                .maxResults(count)
                .filter(filter)
                .build();
        System.out.println(store.search(request).matches().stream()
                .map(match -> match.embedded().text())
                .toList());
    }

    private static Embedding embed(String text) {
        return Embedding.from(new float[] {text.contains("tea") ? 1 : 0, text.contains("water") ? 1 : 0, 0.1f});
    }
}
