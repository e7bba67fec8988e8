package io.ringkv.protocol;

import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The reply to one request: items, then the status line that ends it. Immutable; {@code with...} returns a changed
 * copy. Unknown words are preserved, so a client can read the parts of a newer server's reply that it understands.
 *
 * @param tag the tag of the request, or null
 * @param items the rows before the status line
 * @param line the status line: its first word decides {@link #status()}
 */
public record Reply(@Nullable String tag, List<Item> items, Line line) implements Incoming, Lined {
    private static final Line OK = Line.of("OK");
    private static final Line VALUE = Line.of("VALUE");
    private static final Reply NOT_FOUND = new Reply(null, List.of(), Line.of("NOT_FOUND"));
    private static final Reply CONFLICT = new Reply(null, List.of(), Line.of("CONFLICT"));
    private static final Reply PONG = new Reply(null, List.of(), Line.of("PONG"));
    private static final Reply EMPTY_OK = new Reply(null, List.of(), OK);

    /** Copies the items. Throws IllegalArgumentException if the line is not a valid status line. */
    public Reply {
        items = List.copyOf(items);
        if (!line.sharesWordsWith(OK) && !(line.sharesWordsWith(VALUE) && line.block() != null)) {
            check(line);
        }
    }

    private static void check(Line line) {
        if (!isWord(line.word(0))) {
            throw new IllegalArgumentException(
                    "a status line starts with a word in capitals: " + line);
        }
        if (line.word(0).equals("VALUE")
                && (line.block() == null || line.words().size() != 1)) {
            throw new IllegalArgumentException(
                    "VALUE comes with a value, and no other word: " + line);
        }
    }

    /** Returns {@code OK}, without fields. */
    public static Reply ok() {
        return EMPTY_OK;
    }

    /** Returns a {@code VALUE} reply with this block. */
    public static Reply value(byte[] value) {
        return new Reply(null, List.of(), VALUE.withBlock(value));
    }

    /** Builds the reply to a GET in one step, at half the cost of adding the version afterwards. */
    public static Reply value(byte[] value, Version version) {
        return new Reply(
                null,
                List.of(),
                new Line(VALUE.words(), Fields.ofVersion(version), "", new Line.Block(value)));
    }

    /** Returns the reply to a plain write. */
    public static Reply acknowledged(Version version, String acks) {
        return new Reply(
                null, List.of(), new Line(OK.words(), Fields.ofWrite(version, acks), "", null));
    }

    /** Returns the reply for an absent key. */
    public static Reply notFound() {
        return NOT_FOUND;
    }

    /** Returns the reply for a failed condition. */
    public static Reply conflict() {
        return CONFLICT;
    }

    /** Returns the reply to {@code PING}. */
    public static Reply pong() {
        return PONG;
    }

    /**
     * Returns an error reply.
     *
     * @param text what happened, why, and what to do next
     */
    public static Reply error(ErrorCode code, String text) {
        Line line = new Line(
                List.of("ERR", code.errorClass().name(), code.name()), Fields.NONE, text, null);
        return new Reply(null, List.of(), line);
    }

    /** Adds a field, or replaces the value of an existing one. */
    public Reply with(String name, String value) {
        return new Reply(tag, items, line.with(name, value));
    }

    /** Returns a copy whose field of this name holds a version. */
    public Reply with(String name, Version value) {
        return new Reply(tag, items, line.with(name, value));
    }

    /** Returns a copy whose field of this name holds a number. */
    public Reply with(String name, long value) {
        return with(name, Long.toString(value));
    }

    /** Returns a copy with this message for people. */
    public Reply withText(String text) {
        return new Reply(tag, items, line.withText(text));
    }

    /** Returns a copy with this block. */
    public Reply withBlock(byte[] bytes) {
        return new Reply(tag, items, line.withBlock(bytes));
    }

    /** Returns a copy with this item after the others. */
    public Reply withItem(Item item) {
        List<Item> more = new ArrayList<>(items);
        more.add(item);
        return new Reply(tag, more, line);
    }

    /**
     * Returns a copy with these items. Use it for a long list, because {@link #withItem} copies all items each time.
     */
    public Reply withItems(List<Item> newItems) {
        return new Reply(tag, newItems, line);
    }

    /** Returns a reply with this tag; null removes it. */
    public Reply withTag(@Nullable String newTag) {
        return Objects.equals(tag, newTag)
                ? this
                : new Reply(newTag == null ? null : Tags.check(newTag), items, line);
    }

    /** Returns the bytes of all blocks, those of the items included. */
    public long blockBytes() {
        byte[] block = block();
        long bytes = block == null ? 0 : block.length;
        for (int i = 0; i < items.size(); i++) {
            byte[] itemBlock = items.get(i).block();
            bytes += itemBlock == null ? 0 : itemBlock.length;
        }
        return bytes;
    }

    /** Returns the first word of the status line. */
    public Status status() {
        if (line.sharesWordsWith(VALUE)) {
            return Status.VALUE;
        }
        return line.sharesWordsWith(OK) ? Status.OK : Status.named(line.word(0));
    }

    /** Whether the status is {@code OK}. It is not for a successful {@code GET}, which has {@code VALUE}. */
    public boolean isOk() {
        return status() == Status.OK;
    }

    /** Whether the status is {@code ERR}. An absent key and a conflict are not errors. */
    public boolean isError() {
        return status() == Status.ERR;
    }

    /** Returns the error's class, or null if this is not an error. An unknown class counts as UNKNOWN. */
    public @Nullable ErrorClass errorClass() {
        if (!isError()) {
            return null;
        }
        for (ErrorClass known : ErrorClass.values()) {
            if (known.name().equals(line.word(1))) {
                return known;
            }
        }
        return ErrorClass.UNKNOWN;
    }

    /** Returns the code as written, even if this build does not know it; null if this is not an error. */
    public @Nullable String errorCode() {
        return isError() ? line.word(2) : null;
    }

    /** Whether this is an error with the given code. */
    public boolean isError(ErrorCode code) {
        return isError() && line.word(2).equals(code.name());
    }

    /** Returns the human-readable text after {@code " : "}, or an empty string. */
    public String text() {
        return line.text();
    }

    /** True for a word that can start a status line, in this version or a later one. */
    public static boolean isWord(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c < 'A' || c > 'Z') && (i == 0 || c != '_' && (c < '0' || c > '9'))) {
                return false;
            }
        }
        return !text.isEmpty();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        items.forEach(item -> text.append(item).append('\n'));
        return text.append(tag == null ? "" : "@" + tag + " ").append(line).toString();
    }
}
