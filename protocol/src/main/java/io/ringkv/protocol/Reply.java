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

    public static Reply ok() {
        return EMPTY_OK;
    }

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

    public static Reply notFound() {
        return NOT_FOUND;
    }

    public static Reply conflict() {
        return CONFLICT;
    }

    public static Reply pong() {
        return PONG;
    }

    /** @param text what happened, why, and what to do next */
    public static Reply error(ErrorCode code, String text) {
        Line line = new Line(
                List.of("ERR", code.errorClass().name(), code.name()), Fields.NONE, text, null);
        return new Reply(null, List.of(), line);
    }

    /** Adds a field, or replaces the value of an existing one. */
    public Reply with(String name, String value) {
        return new Reply(tag, items, line.with(name, value));
    }

    public Reply with(String name, Version value) {
        return new Reply(tag, items, line.with(name, value));
    }

    public Reply with(String name, long value) {
        return with(name, Long.toString(value));
    }

    public Reply withText(String text) {
        return new Reply(tag, items, line.withText(text));
    }

    public Reply withBlock(byte[] bytes) {
        return new Reply(tag, items, line.withBlock(bytes));
    }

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

    public Status status() {
        if (line.sharesWordsWith(VALUE)) {
            return Status.VALUE;
        }
        return line.sharesWordsWith(OK) ? Status.OK : Status.named(line.word(0));
    }

    public boolean isOk() {
        return status() == Status.OK;
    }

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
