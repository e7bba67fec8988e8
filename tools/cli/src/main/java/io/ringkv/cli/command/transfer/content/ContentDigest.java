package io.ringkv.cli.command.transfer.content;

import io.ringkv.hashing.Digests;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.keys.ExpiringField;
import io.ringkv.model.value.Extent;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.ValueType;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Counts keys, and computes a digest of them with their content and expiry times. The digest is a sum of the hashes of
 * strings and of elements, so it depends neither on their order nor on how a collection is divided into parts.
 */
public final class ContentDigest {
    private static final byte[] NO_VALUE = {};

    private final MessageDigest sha256 = Digests.sha256();

    /** The number of elements so far, for each collection that lacks its last part. */
    private final Map<ByteBuffer, Long> elementCounts = new HashMap<>();

    /** The strings that lack their last part. */
    private final Map<ByteBuffer, StringDigest> strings = new HashMap<>();

    private long keys;
    private long high;
    private long low;

    /** Returns 64 bits of the string's own hash. */
    public long add(ListedKey entry) {
        byte[] value = entry.value();
        return add(entry.key(), value == null ? NO_VALUE : value, entry.expiryMs());
    }

    public long add(byte[] key, byte[] value, long expiryMs) {
        begin(sha256, key.length, key, expiryMs);
        sha256.update(value);
        byte[] hash = sha256.digest();
        addHash(hash);
        keys++;
        return ByteBuffer.wrap(hash).getLong();
    }

    public void add(CollectionPart part) {
        add(part, 0);
    }

    /** @param atMs hash fields up to this deadline are left out */
    public void add(CollectionPart part, long atMs) {
        if (part.type() == ValueType.STRING) {
            addExtents(part);
            return;
        }
        ByteBuffer key = ByteBuffer.wrap(part.key());
        long index = elementCounts.getOrDefault(key, 0L);
        boolean isList = part.type() == ValueType.LIST;
        for (List<byte[]> command : part.commands()) {
            ExpiringField field = ExpiringField.ofCommand(command);
            if (field != null && field.deadlineMs() <= atMs) {
                continue;
            }
            if (field != null
                    || part.type() == ValueType.STREAM
                    || part.type() == ValueType.JSON
                    || part.type() == ValueType.BLOOM) {
                addElement(part, 0, command);
                index++;
                continue;
            }
            int width = isList || part.type() == ValueType.SET ? 1 : 2;
            for (int i = 1; i + width <= command.size(); i += width) {
                List<byte[]> words = command.subList(i, i + width);
                if (part.type() == ValueType.ZSET) {
                    addElement(part, scoreBits(words.get(0)), words.subList(1, 2));
                } else {
                    addElement(part, isList ? index : 0, words);
                }
                index++;
            }
        }
        if (part.more()) {
            elementCounts.put(key, index);
        } else {
            elementCounts.remove(key);
            keys += index > 0 ? 1 : 0;
        }
    }

    private void addExtents(CollectionPart part) {
        ByteBuffer key = ByteBuffer.wrap(part.key());
        StringDigest string = strings.computeIfAbsent(key, any -> {
            MessageDigest own = Digests.sha256();
            begin(own, part.key().length, part.key(), part.expiryMs());
            return new StringDigest(own);
        });
        part.commands().forEach(command -> string.add(Extent.ofCommand(command)));
        if (!part.more()) {
            strings.remove(key);
            addHash(string.finish());
            keys++;
        }
    }

    /** Servers print the same score with different digits, and some keep the sign of zero. */
    private static long scoreBits(byte[] score) {
        String text = new String(score, StandardCharsets.ISO_8859_1);
        return Double.doubleToLongBits(Double.parseDouble(text.replace("inf", "Infinity")) + 0.0);
    }

    /** @param rank an index in a list, or a score */
    private void addElement(CollectionPart part, long rank, List<byte[]> words) {
        // The negative length tells an element from a string.
        begin(sha256, -part.key().length, part.key(), part.expiryMs());
        sha256.update(ByteBuffer.allocate(1 + Long.BYTES)
                .put((byte) part.type().ordinal())
                .putLong(rank)
                .flip());
        for (byte[] word : words) {
            sha256.update(ByteBuffer.allocate(Integer.BYTES).putInt(word.length).flip());
            sha256.update(word);
        }
        addHash(sha256.digest());
    }

    private static void begin(MessageDigest sha256, int keyLength, byte[] key, long expiryMs) {
        sha256.update(ByteBuffer.allocate(Integer.BYTES + Long.BYTES)
                .putInt(keyLength)
                .putLong(expiryMs)
                .flip());
        sha256.update(key);
    }

    private void addHash(byte[] bytes) {
        ByteBuffer hash = ByteBuffer.wrap(bytes);
        high += hash.getLong();
        low += hash.getLong();
    }

    public long keys() {
        return keys;
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }
}
