package io.ringkv.cli.command.storage;

import io.ringkv.options.CommandException;

import org.jspecify.annotations.Nullable;

import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import javax.net.ssl.TrustManagerFactory;

/** The environment variables that say how S3 and the token service are reached. */
record AwsEnvironment(Map<String, String> variables) {
    /** Returns the first variable that is not empty. */
    @Nullable
    String variable(String... names) {
        return Stream.of(names)
                .map(name -> variables.getOrDefault(name, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse(null);
    }

    Region region() {
        return Region.of(Objects.requireNonNullElse(
                variable("AWS_REGION", "AWS_DEFAULT_REGION"), "us-east-1"));
    }

    /**
     * Returns null for Amazon's own endpoint.
     *
     * @param service {@code S3} or {@code STS}
     */
    @Nullable
    URI endpoint(String service) {
        String endpoint = variable("AWS_ENDPOINT_URL_" + service, "AWS_ENDPOINT_URL");
        if (endpoint != null
                && !endpoint.matches(
                        "https?://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+])(:[0-9]{1,5})?(/[\\w./-]*)?")) {
            throw CommandException.usage(
                    "AWS_ENDPOINT_URL is not an address without credentials; write https://HOST:PORT");
        }
        return endpoint == null ? null : URI.create(endpoint);
    }

    UrlConnectionHttpClient.Builder http(String service) {
        URI target = Objects.requireNonNullElse(
                endpoint(service),
                URI.create("https://" + service + "." + region() + ".amazonaws.com"));
        UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder()
                .connectionTimeout(Duration.ofSeconds(3))
                .socketTimeout(Duration.ofSeconds(20))
                .proxyConfiguration(Proxies.of(this, target));
        String bundle = variable("AWS_CA_BUNDLE");
        return bundle == null
                ? http
                : http.tlsTrustManagersProvider(trustOnly(bundle)::getTrustManagers);
    }

    private static TrustManagerFactory trustOnly(String bundle) {
        try (InputStream in = Files.newInputStream(Path.of(bundle))) {
            KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
            authorities.load(null, null);
            for (Certificate authority :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                authorities.setCertificateEntry("ca" + authorities.size(), authority);
            }
            TrustManagerFactory trust =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(authorities);
            return trust;
        } catch (IOException | GeneralSecurityException e) {
            throw CommandException.usage("AWS_CA_BUNDLE=" + bundle
                    + " is not a readable PEM file of certificates; correct it");
        }
    }

    /** The variables hold secrets. */
    @Override
    public String toString() {
        return "the environment";
    }
}
