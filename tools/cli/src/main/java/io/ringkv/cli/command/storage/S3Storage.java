package io.ringkv.cli.command.storage;

import io.ringkv.model.settings.BackupDestination;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.HttpStatusCode;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.NoSuchUploadException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.sts.model.StsException;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Folders below a prefix in a bucket. They cannot be renamed, so they have their final names from the start. */
final class S3Storage implements Storage {
    private static final Pattern ADDRESS =
            Pattern.compile("s3://([A-Za-z0-9._-]+)((?:/[^/\\p{Cntrl}]+){0,64})/?");

    /** The errors of Alibaba's and of Tencent's store. */
    private static final List<String> PATH_STYLE_REFUSED =
            List.of("SecondLevelDomainForbidden", "PathStyleDomainForbidden");

    private final S3Client client;
    private final String bucket;

    /** Empty, or ends with a slash. */
    private final String prefix;

    S3Storage(String address, Map<String, String> environment) {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches()) {
            // The address is not quoted, because it may have a password.
            throw CommandException.usage(
                    "the address is not s3://bucket/prefix; give the credentials and the endpoint as AWS_ variables");
        }
        bucket = parts.group(1);
        prefix = (parts.group(2) + "/").substring(1);
        // Some stores resolve these in an object's name, but not in a listing.
        if (("/" + prefix).matches("(?s).*/\\.\\.?/.*")) {
            throw CommandException.usage("a prefix cannot have \".\" or \"..\"; leave that out");
        }
        client = S3Clients.of(environment);
    }

    /** Sends requests, which the client retries, and translates their failure. */
    <T> T call(Function<S3Client, T> requests) {
        try {
            return requests.apply(client);
        } catch (S3Exception e) {
            AwsErrorDetails error = e.awsErrorDetails();
            String what = "S3 answers " + e.statusCode() + " "
                    + Objects.requireNonNullElse(error.errorCode(), "without a code") + " for "
                    + this;
            if (PATH_STYLE_REFUSED.contains(String.valueOf(error.errorCode()))) {
                throw new CommandException(
                        ExitCode.REJECTED,
                        what + "; set " + S3Clients.ADDRESSING_STYLE + "=virtual");
            }
            if (e.statusCode() == HttpStatusCode.FORBIDDEN
                    || e.statusCode() == HttpStatusCode.UNAUTHORIZED) {
                throw new CommandException(
                        ExitCode.NOT_ALLOWED,
                        what + "; check the credentials, their permissions and the clock");
            }
            boolean isTemporary = e.isThrottlingException()
                    || e.statusCode() >= HttpStatusCode.INTERNAL_SERVER_ERROR;
            throw new CommandException(
                    isTemporary ? ExitCode.BUSY : ExitCode.REJECTED,
                    what
                            + (isTemporary
                                    ? "; try again later"
                                    : "; check the bucket, AWS_REGION and AWS_ENDPOINT_URL"));
        } catch (StsException e) {
            throw new CommandException(
                    ExitCode.NOT_ALLOWED,
                    "the token service answers " + e.statusCode() + " "
                            + e.awsErrorDetails().errorCode()
                            + "; check the role, its trust policy and AWS_ENDPOINT_URL_STS");
        } catch (SdkException | UncheckedIOException e) {
            throw unreachable(e);
        }
    }

    CommandException unreachable(Exception failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        return new CommandException(
                ExitCode.CANNOT_CONNECT,
                this + " cannot be reached: " + cause.getMessage()
                        + "; check AWS_ENDPOINT_URL and the network");
    }

    String bucket() {
        return bucket;
    }

    private String key(String folder, String name) {
        return prefix + folder + "/" + name;
    }

    @Override
    public String addressOf(String folder) {
        return this + "/" + folder;
    }

    @Override
    public List<String> folders() {
        return call(s3 -> s3
                .listObjectsV2Paginator(
                        list -> list.bucket(bucket).prefix(prefix).delimiter("/"))
                .commonPrefixes()
                .stream()
                .map(folder -> folder.prefix()
                        .substring(prefix.length(), folder.prefix().length() - 1))
                .sorted()
                .toList());
    }

    @Override
    public boolean isLink(String folder) {
        return false;
    }

    @Override
    public List<StoredFile> files(String folder) {
        String start = key(folder, "");
        return call(s3 ->
                s3
                        .listObjectsV2Paginator(list -> list.bucket(bucket).prefix(start))
                        .contents()
                        .stream()
                        .filter(object -> !object.key().equals(start))
                        .map(object -> new StoredFile(
                                object.key().substring(start.length()),
                                object.size(),
                                object.lastModified()))
                        .toList());
    }

    @Override
    public InputStream open(String folder, String name) throws IOException {
        return new S3Download(this, key(folder, name));
    }

    @Override
    public String begin(String folder) {
        return folder;
    }

    @Override
    public NewFile create(String folder, String name) {
        return new S3Upload(this, key(folder, name));
    }

    @Override
    public void publish(String begun, String folder) {
        // The folder has its name already.
    }

    @Override
    public void delete(String folder, String name) {
        var unused = call(s3 -> {
            try {
                return Optional.of(
                        s3.deleteObject(delete -> delete.bucket(bucket).key(key(folder, name))));
            } catch (S3Exception e) {
                // Unlike S3, Google Cloud Storage reports an object that is gone already.
                if (e.statusCode() == HttpStatusCode.NOT_FOUND
                        && !"NoSuchBucket".equals(e.awsErrorDetails().errorCode())) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    /** Also aborts the uploads that a killed process has left, because their parts are stored and billed. */
    @Override
    public void deleteFolder(String folder, String lastFile) {
        List<MultipartUpload> uploads = call(s3 -> s3
                .listMultipartUploadsPaginator(list -> list.bucket(bucket).prefix(key(folder, "")))
                .uploads()
                .stream()
                .toList());
        uploads.stream()
                .filter(upload -> upload.key().startsWith(key(folder, "")))
                .forEach(upload -> abort(upload.key(), upload.uploadId()));
        files(folder).stream()
                .map(StoredFile::name)
                .filter(name -> !name.equals(lastFile))
                .forEach(name -> delete(folder, name));
        delete(folder, lastFile);
    }

    void abort(String key, String uploadId) {
        var unused = call(s3 -> {
            try {
                return Optional.of(s3.abortMultipartUpload(
                        abort -> abort.bucket(bucket).key(key).uploadId(uploadId)));
            } catch (NoSuchUploadException endedAlready) {
                return Optional.empty();
            }
        });
    }

    @Override
    public void close() {
        client.close();
    }

    @Override
    public String toString() {
        return BackupDestination.S3 + (bucket + "/" + prefix).replaceFirst("/$", "");
    }
}
