import java.util.List;
import java.util.Map;
import org.springframework.ai.document.Document;
import org.springframework.ai.embedding.Embedding;
import org.springframework.ai.embedding.EmbeddingModel;
import org.springframework.ai.embedding.EmbeddingRequest;
import org.springframework.ai.embedding.EmbeddingResponse;
import org.springframework.ai.vectorstore.SearchRequest;
import org.springframework.ai.vectorstore.redis.RedisVectorStore;
import org.springframework.ai.vectorstore.redis.RedisVectorStore.MetadataField;
import redis.clients.jedis.JedisPooled;

/** Prints what Spring AI's vector store finds. The argument is the port. */
class SpringAi implements EmbeddingModel {
    public static void main(String[] arguments) {
        try (JedisPooled jedis = new JedisPooled("127.0.0.1", Integer.parseInt(arguments[0]))) {
            RedisVectorStore store = RedisVectorStore.builder(jedis, new SpringAi())
                    .metadataFields(MetadataField.tag("shop"), MetadataField.numeric("price"))
                    .initializeSchema(true)
                    .build();
            store.afterPropertiesSet();
            store.add(List.of(
                    new Document("green tea", Map.of("shop", "east", "price", 4)),
                    new Document("black coffee", Map.of("shop", "west", "price", 3)),
                    new Document("tea with water", Map.of("shop", "west", "price", 2))));

            print(store, SearchRequest.builder().topK(2));
            print(store, SearchRequest.builder().filterExpression("shop in ['west', 'north'] && price > 2"));
            store.delete("shop != 'west'");
            print(store, SearchRequest.builder());
        }
    }

    private static void print(RedisVectorStore store, SearchRequest.Builder request) {
        System.out.println(store.similaritySearch(request.query("tea").build()).stream()
                .map(Document::getText)
                .toList());
    }

    @Override
    public EmbeddingResponse call(EmbeddingRequest request) {
        return new EmbeddingResponse(request.getInstructions().stream()
                .map(text -> new Embedding(vectorOf(text), 0))
                .toList());
    }

    @Override
    public float[] embed(Document document) {
        return vectorOf(document.getText());
    }

    private static float[] vectorOf(String text) {
        return new float[] {text.contains("tea") ? 1 : 0, text.contains("water") ? 1 : 0, 0.1f};
    }
}
