package io.ringkv.cli.command.storage;

import org.jspecify.annotations.Nullable;

import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Response;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;
import software.amazon.awssdk.utils.Md5Utils;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Uploads an object: in one request if it is small, and otherwise in parts. A part stays in memory, so it can be sent again. */
final class S3Upload extends Storage.NewFile {
    /** S3 wants at least 5 MiB, and takes 10,000 parts. */
    static final int PART_BYTES = 6 << 20;

    private static final int FIRST_BUFFER_BYTES = 8 << 10;

    private final S3Storage storage;
    private final String key;
    private final List<CompletedPart> parts = new ArrayList<>();
    private byte[] buffer = new byte[FIRST_BUFFER_BYTES];
    private int length;
    private long uploadedBytes;

    /** Null unless a multipart upload is open. */
    private @Nullable String uploadId;

    S3Upload(S3Storage storage, String key) {
        this.storage = storage;
        this.key = key;
    }

    @Override
    public void write(byte[] from, int offset, int count) {
        for (int done = 0; done < count; ) {
            if (length == PART_BYTES) {
                uploadPart();
            } else if (length == buffer.length) {
                buffer = Arrays.copyOf(buffer, Math.min(PART_BYTES, 2 * length));
            }
            int taken = Math.min(count - done, buffer.length - length);
            System.arraycopy(from, offset + done, buffer, length, taken);
            length += taken;
            done += taken;
        }
    }

    private RequestBody body() {
        return RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(buffer, 0, length),
                length,
                "application/octet-stream");
    }

    /** Lets the store reject bytes that were damaged on the way. A bucket with Object Lock requires it. */
    private String md5() {
        return Md5Utils.md5AsBase64(Arrays.copyOf(buffer, length));
    }

    private void uploadPart() {
        if (uploadId == null) {
            uploadId = storage.call(s3 -> s3.createMultipartUpload(
                            create -> create.bucket(storage.bucket()).key(key)))
                    .uploadId();
        }
        int number = parts.size() + 1;
        UploadPartRequest part = UploadPartRequest.builder()
                .bucket(storage.bucket())
                .key(key)
                .uploadId(uploadId)
                .partNumber(number)
                .contentMD5(md5())
                .build();
        String tag = storage.call(s3 -> s3.uploadPart(part, body())).eTag();
        parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
        uploadedBytes += length;
        length = 0;
    }

    @Override
    public void finish() {
        if (uploadId == null) {
            var unused = storage.call(s3 -> s3.putObject(
                    put -> put.bucket(storage.bucket()).key(key).contentMD5(md5()), body()));
            return;
        }
        uploadPart();
        var unused = storage.call(this::complete);
        uploadId = null;
    }

    private S3Response complete(S3Client s3) {
        try {
            return s3.completeMultipartUpload(complete -> complete.bucket(storage.bucket())
                    .key(key)
                    .uploadId(uploadId)
                    .multipartUpload(all -> all.parts(parts)));
        } catch (S3Exception e) {
            // A retry finds no upload if the reply to an earlier attempt was lost.
            if (!"NoSuchUpload".equals(e.awsErrorDetails().errorCode())) {
                throw e;
            }
            HeadObjectResponse stored =
                    s3.headObject(head -> head.bucket(storage.bucket()).key(key));
            if (stored.contentLength() != uploadedBytes) {
                throw e;
            }
            return stored;
        }
    }

    @Override
    public void close() {
        String open = uploadId;
        uploadId = null;
        if (open != null) {
            storage.abort(key, open);
        }
    }
}
