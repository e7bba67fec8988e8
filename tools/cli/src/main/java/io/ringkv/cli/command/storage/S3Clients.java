package io.ringkv.cli.command.storage;

import io.ringkv.options.CommandException;

import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

import java.net.URI;
import java.time.Duration;
import java.util.Map;

/** Configures the S3 client from the usual environment variables. */
final class S3Clients {
    static final String ADDRESSING_STYLE = "RINGKV_S3_ADDRESSING_STYLE";

    /** With the backoff, these ride out about ten seconds of errors, and half a minute of throttling. */
    private static final int ATTEMPTS_MAX = 8;

    private static final Duration BACKOFF_MIN = Duration.ofMillis(150);
    private static final Duration THROTTLING_BACKOFF_MIN = Duration.ofMillis(500);
    private static final Duration BACKOFF_MAX = Duration.ofSeconds(15);

    /** A socket has no timeout for writing. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(2);

    private S3Clients() {}

    static S3Client of(Map<String, String> variables) {
        AwsEnvironment environment = new AwsEnvironment(variables);
        URI endpoint = environment.endpoint("S3");
        S3ClientBuilder client = S3Client.builder()
                .credentialsProvider(new S3Credentials(environment).provider())
                .region(environment.region())
                .forcePathStyle(usesPathStyle(environment, endpoint != null))
                .defaultsMode(DefaultsMode.STANDARD)
                .httpClientBuilder(environment.http("S3"))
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
                        : client.endpointOverride(endpoint))
                .build();
    }

    /** Most compatible stores have no DNS name for each bucket, but some insist on it. */
    private static boolean usesPathStyle(AwsEnvironment environment, boolean isCompatibleStore) {
        String style = environment.variable(ADDRESSING_STYLE);
        if (style != null && !style.matches("path|virtual")) {
            throw CommandException.usage(ADDRESSING_STYLE + " must be path or virtual");
        }
        return style == null ? isCompatibleStore : style.equals("path");
    }
}
