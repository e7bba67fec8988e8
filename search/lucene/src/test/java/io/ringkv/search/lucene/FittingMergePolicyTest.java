package io.ringkv.search.lucene;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.lucene.document.Document;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LogByteSizeMergePolicy;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.store.Directory;
import org.apache.lucene.util.InfoStream;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.Set;

class FittingMergePolicyTest {
    private record Merging(Set<SegmentCommitInfo> getMergingSegments)
            implements MergePolicy.MergeContext {
        @Override
        public int numDeletesToMerge(SegmentCommitInfo segment) {
            return 0;
        }

        @Override
        public int numDeletedDocs(SegmentCommitInfo segment) {
            return 0;
        }

        @Override
        public InfoStream getInfoStream() {
            return InfoStream.NO_OUTPUT;
        }
    }

    @Test
    void a_segment_that_a_merge_has_replaced_is_not_read() throws IOException {
        try (Directory directory = new ByteBuffersDirectory()) {
            try (IndexWriter writer = new IndexWriter(directory, new IndexWriterConfig(null))) {
                for (int i = 0; i < 3; i++) {
                    writer.addDocument(new Document());
                    writer.flush();
                }
            }
            SegmentInfos segments = SegmentInfos.readLatestCommit(directory);
            SegmentCommitInfo replaced = segments.info(0);
            segments.remove(replaced);
            for (String file : replaced.files()) {
                directory.deleteFile(file);
            }
            LogByteSizeMergePolicy pairs = new LogByteSizeMergePolicy();
            pairs.setMergeFactor(2);

            MergePolicy.MergeSpecification found = new FittingMergePolicy(pairs, () -> 1 << 20)
                    .findMerges(MergeTrigger.EXPLICIT, segments, new Merging(Set.of(replaced)));

            assertThat(found.merges)
                    .singleElement()
                    .satisfies(merge -> assertThat(merge.segments).isEqualTo(segments.asList()));
        }
    }
}
