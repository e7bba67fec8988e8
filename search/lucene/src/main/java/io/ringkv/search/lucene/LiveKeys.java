package io.ringkv.search.lucene;

import io.ringkv.search.document.KeyVersion;
import io.ringkv.search.index.Cursor;
import io.ringkv.search.index.Segment;

import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** The live documents of a segment, in the order of their keys. */
final class LiveKeys implements Iterator<KeyVersion> {
    private final Segment segment;
    private final Liveness liveness;
    private final TermWalk keys;
    private @Nullable KeyVersion next;

    LiveKeys(Segment segment, Liveness liveness, TermsEnum dictionary, byte[] from)
            throws IOException {
        this.segment = segment;
        this.liveness = liveness;
        this.keys = new TermWalk(dictionary);
        this.next = firstLive(keys.seek(new BytesRef(from)));
    }

    private @Nullable KeyVersion firstLive(@Nullable BytesRef current) throws IOException {
        for (BytesRef key = current; key != null; key = keys.next()) {
            int document = liveness.firstOf(keys.documents());
            if (document != Cursor.END) {
                return new KeyVersion(
                        BytesRef.deepCopyOf(key).bytes,
                        segment.slot(document),
                        segment.version(document));
            }
        }
        return null;
    }

    @Override
    public boolean hasNext() {
        return next != null;
    }

    @Override
    public KeyVersion next() {
        KeyVersion current = next;
        if (current == null) {
            throw new NoSuchElementException();
        }
        Io.run(() -> next = firstLive(keys.next()));
        return current;
    }
}
