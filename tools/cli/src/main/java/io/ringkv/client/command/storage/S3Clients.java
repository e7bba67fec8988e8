package io.ringkv.client.command.storage;

import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

import org.jspecify.annotations.Nullable;

import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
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
import java.util.Optional;
import java.util.stream.Stream;

import javax.net.ssl.TrustManagerFactory;

/**
 * Configures the S3 client from the usual environment variables. The library's own lookup is not used, because it would end
 * at the instance metadata service.
 */
final class S3Clients {
    static final String INSTANCE_METADATA = "RINGKV_S3_INSTANCE_METADATA";

    /** With the backoff, these ride out about ten seconds of errors, and half a minute of throttling. */
    private static final int ATTEMPTS_MAX = 8;

    private static final Duration BACKOFF_MIN = Duration.ofMillis(150);
    private static final Duration THROTTLING_BACKOFF_MIN = Duration.ofMillis(500);
    private static final Duration BACKOFF_MAX = Duration.ofSeconds(15);

    /** A socket has no timeout for writing. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(2);

    private final Map<String, String> environment;

    private S3Clients(Map<String, String> environment) {
        this.environment = environment;
    }

    static S3Client of(Map<String, String> environment) {
        return new S3Clients(environment).build();
    }

    private S3Client build() {
        String endpoint = variable("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL");
        S3ClientBuilder client = S3Client.builder()
                .credentialsProvider(credentials())
                .region(Region.of(Objects.requireNonNullElse(
                        variable("AWS_REGION", "AWS_DEFAULT_REGION"), "us-east-1")))
                .defaultsMode(DefaultsMode.STANDARD)
                .httpClientBuilder(http())
                // Many compatible stores reject the newer checksums, and chunked uploads. Uploads
                // have an MD5 instead.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                .overrideConfiguration(calls -> calls.apiCallAttemptTimeout(ATTEMPT_TIMEOUT)
                        .retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                .maxAttempts(ATTEMPTS_MAX)
                                .circuitBreakerEnabled(false)
                                .backoffStrategy(
                                        BackoffStrategy.exponentialDelay(BACKOFF_MIN, BACKOFF_MAX))
                                .throttlingBackoffStrategy(BackoffStrategy.exponentialDelay(
                                        THROTTLING_BACKOFF_MIN, BACKOFF_MAX))
                                .build()));
        return (endpoint == null
                        ? client.crossRegionAccessEnabled(true)
                        : client.endpointOverride(uri(endpoint)).forcePathStyle(true))
                .build();
    }

    /** Returns the first variable that is not empty. */
    private @Nullable String variable(String... names) {
        return Stream.of(names)
                .map(name -> environment.getOrDefault(name, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse(null);
    }

    private static URI uri(String endpoint) {
        if (!endpoint.matches(
                "https?://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+])(:[0-9]{1,5})?(/[\\w./-]*)?")) {
            throw usage(
                    "AWS_ENDPOINT_URL is not an address without credentials; write https://HOST:PORT");
        }
        return URI.create(endpoint);
    }

    private AwsCredentialsProvider credentials() {
        Optional<AwsCredentials> given = credentials(
                variable("AWS_ACCESS_KEY_ID"),
                variable("AWS_SECRET_ACCESS_KEY"),
                variable("AWS_SESSION_TOKEN"));
        if (given.isPresent()) {
            return StaticCredentialsProvider.create(given.get());
        }
        if ("true".equals(variable(INSTANCE_METADATA))) {
            return AwsCredentialsProviderChain.of(
                    ContainerCredentialsProvider.create(),
                    InstanceProfileCredentialsProvider.create());
        }
        String file = variable("AWS_SHARED_CREDENTIALS_FILE");
        Path path = file == null
                ? Path.of(
                        Objects.requireNonNullElse(variable("HOME", "USERPROFILE"), ""),
                        ".aws",
                        "credentials")
                : Path.of(file);
        String profile = Objects.requireNonNullElse(variable("AWS_PROFILE"), "default");
        return StaticCredentialsProvider.create(fromFile(path, profile)
                .orElseThrow(() -> usage(
                        "there are no credentials for S3; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, add them to the profile "
                                + profile + " of " + path + ", or set " + INSTANCE_METADATA
                                + "=true")));
    }

    private static Optional<AwsCredentials> fromFile(Path path, String name) {
        if (!Files.isReadable(path)) {
            return Optional.empty();
        }
        Map<String, String> profile;
        try {
            profile = ProfileFile.builder()
                    .type(ProfileFile.Type.CREDENTIALS)
                    .content(path)
                    .build()
                    .profile(name)
                    .map(Profile::properties)
                    .orElse(Map.of());
        } catch (IllegalArgumentException | UncheckedIOException e) {
            // The message may quote a secret.
            throw usage(path + " is not a file of AWS credentials; correct it");
        }
        String id = profile.get("aws_access_key_id");
        String secret = profile.get("aws_secret_access_key");
        return credentials(id, secret, profile.get("aws_session_token"));
    }

    private static Optional<AwsCredentials> credentials(
            @Nullable String id, @Nullable String secret, @Nullable String token) {
        if (id == null || secret == null) {
            return Optional.empty();
        }
        // The HTTP client would quote the header in its error.
        if (!(id + Objects.requireNonNullElse(token, "")).matches("\\p{Graph}*")) {
            throw usage(
                    "the access key or the session token has a line break or another invalid character; correct it");
        }
        return Optional.of(
                token == null
                        ? AwsBasicCredentials.create(id, secret)
                        : AwsSessionCredentials.create(id, secret, token));
    }

    private UrlConnectionHttpClient.Builder http() {
        UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder()
                .connectionTimeout(Duration.ofSeconds(3))
                .socketTimeout(Duration.ofSeconds(20));
        String bundle = variable("AWS_CA_BUNDLE");
        if (bundle == null) {
            return http;
        }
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
            return http.tlsTrustManagersProvider(trust::getTrustManagers);
        } catch (IOException | GeneralSecurityException e) {
            throw usage("AWS_CA_BUNDLE=" + bundle
                    + " is not a readable PEM file of certificates; correct it");
        }
    }

    private static CommandException usage(String text) {
        return new CommandException(ExitCode.USAGE, text);
    }
}
