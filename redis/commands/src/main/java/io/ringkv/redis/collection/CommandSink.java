package io.ringkv.redis.collection;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Takes Redis commands. */
@FunctionalInterface
public interface CommandSink {
    void accept(List<byte[]> command);

    /** See {@link #words}. */
    default void add(Object... words) {
        accept(words(words));
    }

    /** Returns a modifiable command. A word is an array of bytes, or any object, which stands for its text. */
    static List<byte[]> words(Object... words) {
        List<byte[]> encoded = new ArrayList<>(words.length);
        for (Object word : words) {
            encoded.add(
                    word instanceof byte[] bytes
                            ? bytes
                            : word.toString().getBytes(StandardCharsets.UTF_8));
        }
        return encoded;
    }
}
