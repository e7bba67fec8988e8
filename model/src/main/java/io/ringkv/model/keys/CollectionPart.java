package io.ringkv.model.keys;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.protocol.record.ValueType;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A part of a collection in a backup or an export: some of the Redis commands that rebuild it, few enough for one atomic
 * write. The first part replaces the key, and the last one sets its expiry. A long string has parts too: its first
 * command writes a zero as the last byte, and the others write its extents in order.
 *
 * <pre>
 *   key length 2 | key | type 1 | expiry ms 8 | number 8 | more 1 | commands
 *   command: words 4 | for each: length 4 | bytes
 * </pre>
 *
 * @param expiryMs when the key expires, or {@link Row#NEVER}
 * @param number counts from 1
 * @param more whether another part follows
 * @param commands the words of each command, without the key
 */
public record CollectionPart(
        byte[] key,
        ValueType type,
        long expiryMs,
        long number,
        boolean more,
        List<List<byte[]>> commands) {

    private static final int HEADER_BYTES = 2 + 1 + 2 * Long.BYTES + 1;

    /** @throws IllegalArgumentException unless there are commands, and all of them build this type */
    public CollectionPart {
        commands = List.copyOf(commands);
        List<String> names = commandNames(type);
        if (commands.isEmpty()
                || !commands.stream()
                        .allMatch(words -> words.size() > 1 && names.contains(name(words)))) {
            throw new IllegalArgumentException(
                    "a " + type.typeName() + " needs one or more commands "
                            + String.join(", ", names) + ", each with its arguments");
        }
    }

    /** Returns the commands that build a type; the first one adds elements. */
    public static List<String> commandNames(ValueType type) {
        return switch (type) {
            case HASH -> List.of("HSET", ExpiringField.COMMAND);
            case LIST -> List.of("RPUSH");
            case SET -> List.of("SADD");
            case ZSET -> List.of("ZADD");
            case STREAM -> List.of("XADD", "XSETID", "XGROUP", "XCLAIM", "XDEL", "XTRIM");
            case JSON -> List.of("JSON.SET");
            case BLOOM -> List.of("BF.LOADCHUNK");
            case STRING -> List.of("SETRANGE");
        };
    }

    /** Returns the command for a stream without entries, which no command creates directly. */
    public static List<byte[]> emptyStream() {
        return Stream.of("XADD", "MAXLEN", "0", "0-1", "x", "y")
                .map(word -> word.getBytes(StandardCharsets.US_ASCII))
                .toList();
    }

    /** Returns the command for a JSON document. */
    public static List<byte[]> document(byte[] text) {
        return List.of("JSON.SET".getBytes(StandardCharsets.US_ASCII), new byte[] {'$'}, text);
    }

    public static String name(List<byte[]> command) {
        return new String(command.get(0), StandardCharsets.ISO_8859_1);
    }

    private static int keyPosition(List<byte[]> command) {
        return name(command).equals("XGROUP") ? 2 : 1;
    }

    /** Returns a complete command as a part holds it. */
    public static List<byte[]> withoutKey(List<byte[]> command) {
        List<byte[]> words = new ArrayList<>(command);
        words.remove(keyPosition(command));
        return words;
    }

    public static List<byte[]> withKey(List<byte[]> command, byte[] key) {
        List<byte[]> words = new ArrayList<>(command);
        words.add(keyPosition(command), key);
        return words;
    }

    /** Returns the commands as a server takes them. */
    public List<List<byte[]>> commandsWithKey() {
        return commands.stream().map(command -> withKey(command, key)).toList();
    }

    /** Returns the last part of a stream with {@code FORCE} in its final {@code XSETID}. */
    public CollectionPart withForcedIds() {
        List<List<byte[]>> forced = new ArrayList<>(commands);
        List<byte[]> setId = new ArrayList<>(forced.remove(forced.size() - 1));
        setId.add("FORCE".getBytes(StandardCharsets.US_ASCII));
        forced.add(setId);
        return new CollectionPart(key, type, expiryMs, number, more, forced);
    }

    public boolean isFirst() {
        return number == 1;
    }

    /** Whether writing this part sets an expiry. An earlier part must not, or the key could expire between parts. */
    public boolean setsExpiry() {
        return !more && expiryMs != Row.NEVER;
    }

    public byte[] encode() {
        int length = HEADER_BYTES + key.length;
        for (List<byte[]> command : commands) {
            length += Integer.BYTES;
            for (byte[] word : command) {
                length += Integer.BYTES + word.length;
            }
        }
        ByteBuffer to = ByteBuffer.allocate(length);
        to.putShort((short) key.length).put(key).put((byte) type.ordinal());
        to.putLong(expiryMs).putLong(number).put((byte) (more ? 1 : 0));
        for (List<byte[]> command : commands) {
            to.putInt(command.size());
            command.forEach(word -> to.putInt(word.length).put(word));
        }
        return to.array();
    }

    /** Throws an IllegalArgumentException if the block is malformed. */
    public static CollectionPart decode(byte[] block) {
        ByteBuffer from = ByteBuffer.wrap(block);
        try {
            return new CollectionPart(
                    ListedKeys.take(from, Short.toUnsignedInt(from.getShort())),
                    ListedKeys.collectionType(from.get()),
                    from.getLong(),
                    from.getLong(),
                    from.get() != 0,
                    decodeCommands(from));
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a part of a collection is truncated", e);
        }
    }

    private static List<List<byte[]>> decodeCommands(ByteBuffer from) {
        List<List<byte[]>> commands = new ArrayList<>();
        while (from.hasRemaining()) {
            List<byte[]> words = new ArrayList<>();
            for (int left = from.getInt(); left > 0; left--) {
                words.add(ListedKeys.take(from, from.getInt()));
            }
            commands.add(words);
        }
        return commands;
    }
}
