package io.ringkv.search;

import io.ringkv.redis.tree.Page;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.tree.PageStore;

/** The store of values that fit into the rows of their keys. */
final class NoPages implements PageStore {
    @Override
    public Page read(PageId id) {
        throw tooLarge();
    }

    @Override
    public PageId allocate() {
        throw tooLarge();
    }

    @Override
    public boolean mayOverwrite(PageId id) {
        throw tooLarge();
    }

    @Override
    public void write(PageId id, Page page) {
        throw tooLarge();
    }

    @Override
    public void free(PageId id) {
        throw tooLarge();
    }

    @Override
    public void freeSubtree(PageId id) {
        throw tooLarge();
    }

    @Override
    public void requireMemory(long bytes) {
        // Tests have enough.
    }

    @Override
    public int pageBytes() {
        return 1 << 20;
    }

    private static AssertionError tooLarge() {
        return new AssertionError("the value needs pages");
    }
}
