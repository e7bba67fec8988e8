package io.ringkv.node.core;

/** A fixture with dependencies that its module must not have, to prove that the architecture test detects them. */
public interface Trespasser {

    void sees(io.ringkv.coordinator.Trespasser coordinator);

    void sees(io.ringkv.transport.Trespasser transport);

    void sees(io.ringkv.search.vector.Metric unexported);

    void sees(org.apache.lucene.store.Directory directory);

    void sees(org.jline.terminal.Terminal terminal);

    void sees(software.amazon.awssdk.services.s3.S3Client client);

    void sees(io.prometheus.metrics.model.snapshots.Labels labels);
}
