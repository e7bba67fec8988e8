package io.ringkv.http;

/** A fixture with dependencies that its module must not have, to prove that the architecture test detects them. */
public interface Trespasser {

    void sees(io.ringkv.client.Trespasser client);

    void sees(io.grpc.Status outsideOfItsModule);
}
