package io.ringkv.runtime.tls;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.ringkv.runtime.process.ListenOptions.ClientCertificates;
import io.ringkv.runtime.process.ListenOptions.Tls;
import io.ringkv.transport.tls.ChangingFiles;
import io.ringkv.transport.tls.Identity;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/** The certificate that a process presents to TLS clients. */
final class ServerCertificate {
    /** @param end when the certificate expires */
    private record LoadedContext(SslContext context, Instant end)
            implements ChangingFiles.Certified {}

    private final Tls files;
    private final ChangingFiles<LoadedContext> loaded;

    private ServerCertificate(Tls files) throws IOException {
        this.files = files;
        Path cas = files.clientCas();
        loaded = new ChangingFiles<>(
                cas == null
                        ? List.of(files.certificate(), files.key())
                        : List.of(files.certificate(), files.key(), cas),
                this::load);
    }

    /** @param thread polls the files periodically */
    static ServerCertificate open(Tls files, ScheduledExecutorService thread) throws IOException {
        ServerCertificate opened = new ServerCertificate(files);
        opened.loaded.watch(thread);
        return opened;
    }

    private LoadedContext load(byte[][] content) throws IOException {
        List<X509Certificate> cas = files.clientCas() != null ? clientCas(content[2]) : List.of();
        try {
            Identity identity = Identity.read(content[0], content[1]);
            SslContextBuilder builder = SslContextBuilder.forServer(
                            identity.key(), identity.chain())
                    .sslProvider(identity.suitsBoringSsl() ? ServerTls.provider() : SslProvider.JDK)
                    .protocols("TLSv1.3", "TLSv1.2");
            if (!cas.isEmpty()) {
                builder.trustManager(cas)
                        .clientAuth(
                                files.clients() == ClientCertificates.LOGIN
                                        ? ClientAuth.OPTIONAL
                                        : ClientAuth.REQUIRE);
            }
            return new LoadedContext(builder.build(), identity.end());
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(Identity.problem(files.certificate(), files.key(), e), e);
        }
    }

    private List<X509Certificate> clientCas(byte[] content) throws IOException {
        try {
            return Identity.certificates(content);
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "cannot verify client certificates with " + files.clientCas()
                            + ": it contains no readable CA certificate; give a PEM file",
                    e);
        }
    }

    /** Whether client certificates authenticate users. */
    boolean authenticatesUsers() {
        return files.clientCas() != null && files.clients() != ClientCertificates.REQUIRED;
    }

    /** Reloads the files if they have changed. */
    void reload() {
        loaded.reload();
    }

    SslContext context() {
        return loaded.current().context;
    }

    /** Returns when the certificate for new connections expires. */
    Instant expiresAt() {
        return loaded.current().end;
    }
}
