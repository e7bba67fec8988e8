package io.ringkv.search.lucene;

import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexFileNames;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.MMapDirectory;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The directory of an index, and the checks of its last commit. */
final class IndexFiles {
    private final Directory directory;

    IndexFiles(Path path) throws IOException {
        this.directory = new MMapDirectory(path);
    }

    Directory directory() {
        return directory;
    }

    /** Returns null if there is no index yet. */
    Commits.@Nullable Label lastLabel() throws IOException {
        if (DirectoryReader.indexExists(directory)) {
            return Commits.Label.decode(SegmentInfos.readLatestCommit(directory).getUserData());
        }
        // An index is committed before it gets its first segment.
        if (Stream.of(directory.listAll())
                .anyMatch(IndexFileNames.CODEC_FILE_PATTERN.asMatchPredicate())) {
            throw new CorruptIndexException(
                    "there are segments but no commit", directory.toString());
        }
        return null;
    }

    /** No commit may run meanwhile, since it would delete files. */
    void verify() throws IOException {
        for (String name : SegmentInfos.readLatestCommit(directory).files(false)) {
            try (IndexInput file = directory.openInput(name, IOContext.DEFAULT)) {
                CodecUtil.checksumEntireFile(file);
            }
        }
    }

    long bytes() throws IOException {
        long bytes = 0;
        for (String name : directory.listAll()) {
            bytes += bytesOf(name);
        }
        return bytes;
    }

    private long bytesOf(String name) throws IOException {
        try {
            return directory.fileLength(name);
        } catch (NoSuchFileException deletedMeanwhile) {
            return 0;
        }
    }
}
