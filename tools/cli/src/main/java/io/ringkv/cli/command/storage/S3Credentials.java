package io.ringkv.cli.command.storage;

import io.ringkv.options.CommandException;

import org.jspecify.annotations.Nullable;

import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the credentials for S3: in variables, by a web identity, or in a profile. The library's own lookup is not used, because
 * it would end at the instance metadata service.
 */
final class S3Credentials {
    private static final String INSTANCE_METADATA = "RINGKV_S3_INSTANCE_METADATA";

    /** Profiles that name each other as their source would never end. */
    private static final int ROLES_MAX = 5;

    private final AwsEnvironment environment;

    S3Credentials(AwsEnvironment environment) {
        this.environment = environment;
    }

    AwsCredentialsProvider provider() {
        AwsCredentialsProvider given = keys(
                environment.variable("AWS_ACCESS_KEY_ID"),
                environment.variable("AWS_SECRET_ACCESS_KEY"),
                environment.variable("AWS_SESSION_TOKEN"));
        if (given != null) {
            return given;
        }
        String role = environment.variable("AWS_ROLE_ARN");
        String tokenFile = environment.variable("AWS_WEB_IDENTITY_TOKEN_FILE");
        if (role != null && tokenFile != null) {
            return webIdentity(role, tokenFile);
        }
        if ("true".equals(environment.variable(INSTANCE_METADATA))) {
            return AwsCredentialsProviderChain.of(
                    ContainerCredentialsProvider.create(),
                    InstanceProfileCredentialsProvider.create());
        }
        return ofProfile(
                Objects.requireNonNullElse(environment.variable("AWS_PROFILE"), "default"), 0);
    }

    private AwsCredentialsProvider webIdentity(String role, String tokenFile) {
        if (!Files.isReadable(Path.of(tokenFile))) {
            throw CommandException.usage("the web identity token " + tokenFile
                    + " cannot be read; check the service account and the file's permissions");
        }
        return StsWebIdentityTokenFileCredentialsProvider.builder()
                .stsClient(tokenService(AnonymousCredentialsProvider.create()))
                .roleArn(role)
                .roleSessionName(sessionName())
                .webIdentityTokenFile(Path.of(tokenFile))
                .build();
    }

    /** @param roles how many profiles have led to this one */
    private AwsCredentialsProvider ofProfile(String name, int roles) {
        Path credentials = file("AWS_SHARED_CREDENTIALS_FILE", "credentials");
        Map<String, String> profile = new HashMap<>(
                read(file("AWS_CONFIG_FILE", "config"), ProfileFile.Type.CONFIGURATION, name));
        profile.putAll(read(credentials, ProfileFile.Type.CREDENTIALS, name));
        AwsCredentialsProvider own = keys(
                profile.get("aws_access_key_id"),
                profile.get("aws_secret_access_key"),
                profile.get("aws_session_token"));
        String role = profile.get("role_arn");
        String tokenFile = profile.get("web_identity_token_file");
        String source = profile.get("source_profile");
        if (role != null && tokenFile != null) {
            return webIdentity(role, tokenFile);
        }
        if (role != null && source != null && roles < ROLES_MAX) {
            return StsAssumeRoleCredentialsProvider.builder()
                    .stsClient(tokenService(
                            own != null && source.equals(name)
                                    ? own
                                    : ofProfile(source, roles + 1)))
                    .refreshRequest(request -> request.roleArn(role)
                            .roleSessionName(sessionName())
                            .externalId(profile.get("external_id")))
                    .build();
        }
        if (own != null) {
            return own;
        }
        throw CommandException.usage(
                profile.keySet().stream().anyMatch(key -> key.matches("sso_.*|credential_.*"))
                        ? "the profile " + name
                                + " gets its credentials from SSO or another program; run this first:"
                                + " eval \"$(aws configure export-credentials --format env)\""
                        : "there are no credentials for S3; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, add them to the profile "
                                + name + " of " + credentials + ", or set " + INSTANCE_METADATA
                                + "=true");
    }

    private String sessionName() {
        return Objects.requireNonNullElse(environment.variable("AWS_ROLE_SESSION_NAME"), "ringkv");
    }

    private StsClient tokenService(AwsCredentialsProvider caller) {
        return StsClient.builder()
                .credentialsProvider(caller)
                .region(environment.region())
                .defaultsMode(DefaultsMode.STANDARD)
                .endpointOverride(environment.endpoint("STS"))
                .httpClientBuilder(environment.http("STS"))
                .build();
    }

    private Path file(String variable, String name) {
        String given = environment.variable(variable);
        String home = Objects.requireNonNullElse(environment.variable("HOME", "USERPROFILE"), "");
        return given == null ? Path.of(home, ".aws", name) : Path.of(given);
    }

    private static Map<String, String> read(Path path, ProfileFile.Type type, String name) {
        if (!Files.isReadable(path)) {
            return Map.of();
        }
        try {
            return ProfileFile.builder()
                    .type(type)
                    .content(path)
                    .build()
                    .profile(name)
                    .map(Profile::properties)
                    .orElse(Map.of());
        } catch (IllegalArgumentException | UncheckedIOException e) {
            // The message may quote a secret.
            throw CommandException.usage(
                    path + " is not a file of AWS credentials or profiles; correct it");
        }
    }

    private static @Nullable AwsCredentialsProvider keys(
            @Nullable String id, @Nullable String secret, @Nullable String token) {
        if (id == null || secret == null) {
            return null;
        }
        // The HTTP client would quote the header in its error.
        if (!(id + Objects.requireNonNullElse(token, "")).matches("\\p{Graph}*")) {
            throw CommandException.usage(
                    "the access key or the session token has a line break or another invalid character; correct it");
        }
        return StaticCredentialsProvider.create(
                token == null
                        ? AwsBasicCredentials.create(id, secret)
                        : AwsSessionCredentials.create(id, secret, token));
    }
}
