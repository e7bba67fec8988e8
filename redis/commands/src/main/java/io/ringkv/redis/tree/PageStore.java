package io.ringkv.redis.tree;

/** The pages of one slot, as one operation sees them. */
public interface PageStore extends PageReader {
    PageId allocate();

    /** Whether a changed page keeps its id. If not, it is written under a new one (copy-on-write). */
    boolean mayOverwrite(PageId id);

    /** The caller must not change the page afterwards. */
    void write(PageId id, Page page);

    /** Deletes a page that was read, and none of the pages that it refers to. */
    void free(PageId id);

    /** Deletes a page and all pages below it, in the background. */
    void freeSubtree(PageId id);

    /** Throws an unchecked exception if the running command may not hold this much memory. */
    void requireMemory(long bytes);
}
