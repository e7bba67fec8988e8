package io.ringkv.redis;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredValue;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.command.KeyFilter;
import io.ringkv.redis.command.KeyStore;
import io.ringkv.redis.tree.Page;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.tree.PageStore;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The rows of database 1 in maps, with a clock that only the test moves. Freed subtrees stay. */
final class MapKeyStore implements KeyStore, PageStore {
    static final long NOW_MS = 1_700_000_000_000L;

    private final List<String> events = new ArrayList<>();
    private final Map<ByteBuffer, Row> rows = new HashMap<>();
    private final Map<PageId, byte[]> pages = new HashMap<>();
    private final RandomGenerator random = new SplittableRandom(1);
    private StringLimits limits = new StringLimits(Limits.DEFAULT, 1_024);
    private long nowMs = NOW_MS;
    private long allocated;
    private int changes;
    private int pagesRead;
    private long steps;
    private long memoryMax;
    private int pagesWritten;
    private long rowPages;

    static List<byte[]> words(String command) {
        return Stream.of(command.split(" "))
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    /** Returns how often a key or a page was written or deleted. */
    int changes() {
        return changes;
    }

    int pagesRead() {
        return pagesRead;
    }

    int pagesWritten() {
        return pagesWritten;
    }

    /** Returns the pages and rows that were read or written. A long row counts as the pages that it would fill. */
    long cost() {
        return pagesRead + rowPages + pagesWritten;
    }

    long steps() {
        return steps;
    }

    /** Returns the most memory that a command has accounted for. */
    long memoryMax() {
        return memoryMax;
    }

    int pages() {
        return pages.size();
    }

    void setLimits(StringLimits newLimits) {
        limits = newLimits;
    }

    void passTime(long millis) {
        nowMs += millis;
    }

    /** Returns the pages as they are now. A page that is not written keeps its array. */
    Map<PageId, byte[]> snapshot() {
        return new HashMap<>(pages);
    }

    void loseAllPages() {
        pages.clear();
    }

    @Override
    public boolean publishesEvents() {
        return true;
    }

    @Override
    public void addEvent(char eventClass, String event, byte[] key) {
        events.add(event + " " + new String(key, StandardCharsets.UTF_8));
    }

    List<String> events() {
        return events;
    }

    @Override
    public long publish(Message message) {
        return 0;
    }

    @Override
    public PageStore pagesOf(byte[] key) {
        return this;
    }

    @Override
    public PageStore firstPages() {
        return this;
    }

    @Override
    public int format() {
        return PageStore.super.format();
    }

    @Override
    public int slot() {
        return Slots.ofDatabase(1);
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public int valueBytesMax() {
        return limits.protocol().valueBytesMax();
    }

    @Override
    public StringLimits stringLimits() {
        return limits;
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public Row find(byte[] key) {
        Row row = rows.get(ByteBuffer.wrap(key));
        rowPages += 1 + (row == null ? 0 : row.length() / pageBytes());
        return row == null || row.hasExpiredAt(nowMs) ? null : row;
    }

    @Override
    public Row findMetadata(byte[] key) {
        Row row = rows.get(ByteBuffer.wrap(key));
        rowPages++;
        return row == null || row.hasExpiredAt(nowMs) ? null : row.withoutValue();
    }

    @Override
    public void forEachPossibleKey(KeyFilter filter, byte[] from, Predicate<byte[]> action) {
        for (byte[] key : rows.keySet().stream()
                .map(ByteBuffer::array)
                .sorted(Arrays::compareUnsigned)
                .toList()) {
            if (Arrays.compareUnsigned(key, from) >= 0 && !action.test(key)) {
                return;
            }
        }
    }

    @Override
    public long cursorOf(byte[] key) {
        return Integer.toUnsignedLong(Arrays.hashCode(key)) << 1 | 1;
    }

    @Override
    public void put(byte[] key, StoredValue value, long expiryMs) {
        changes++;
        Row row = Row.withValue(slot(), key, new Version(1, changes), null, expiryMs, value);
        rowPages += 1 + row.length() / pageBytes();
        rows.compute(ByteBuffer.wrap(key), (any, old) -> row.hasExpiredAt(nowMs) ? null : row);
    }

    @Override
    public void update(byte[] key, StoredValue value, long expiryMs) {
        put(key, value, expiryMs);
    }

    @Override
    public void delete(byte[] key, boolean freesPages) {
        changes++;
        rows.remove(ByteBuffer.wrap(key));
    }

    @Override
    public Page read(PageId id) {
        pagesRead++;
        byte[] content = pages.get(id);
        return content == null ? null : new Page(content);
    }

    @Override
    public int pageBytes() {
        return limits.pageBytes();
    }

    @Override
    public PageId allocate() {
        return new PageId(1, ++allocated, 1);
    }

    @Override
    public boolean mayOverwrite(PageId id) {
        return true;
    }

    @Override
    public void write(PageId id, Page page) {
        changes++;
        pagesWritten++;
        pages.put(id, page.encode());
    }

    @Override
    public void free(PageId id) {
        changes++;
        pages.remove(id);
    }

    @Override
    public void freeSubtree(PageId id) {
        changes++;
    }

    @Override
    public void spend(long more) {
        steps += more;
    }

    @Override
    public void requireMemory(long bytes) {
        memoryMax = Math.max(memoryMax, bytes);
    }

    @Override
    public long keyCount() {
        return rows.size();
    }
}
