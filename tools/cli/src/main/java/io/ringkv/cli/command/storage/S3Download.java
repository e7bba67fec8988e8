package io.ringkv.cli.command.storage;

import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.Optional;

/** Reads an object. If the connection breaks, it continues where it was, which the client does not do by itself. */
final class S3Download extends InputStream {
    /** Without any new byte in between. */
    private static final int RESUMPTIONS_MAX = 5;

    private final S3Storage storage;
    private final String key;
    private final long length;
    private ResponseInputStream<GetObjectResponse> body;
    private long position;

    S3Download(S3Storage storage, String key) throws NoSuchFileException {
        this.storage = storage;
        this.key = key;
        body = get(storage, key, 0);
        length = body.response().contentLength();
    }

    private static ResponseInputStream<GetObjectResponse> get(
            S3Storage storage, String key, long from) throws NoSuchFileException {
        Optional<ResponseInputStream<GetObjectResponse>> found = storage.call(s3 -> {
            try {
                return Optional.of(s3.getObject(get -> get.bucket(storage.bucket())
                        .key(key)
                        .range(from == 0 ? null : "bytes=" + from + "-")));
            } catch (NoSuchKeyException e) {
                return Optional.empty();
            }
        });
        return found.orElseThrow(() -> new NoSuchFileException(key));
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] to, int offset, int count) throws IOException {
        if (count == 0 || position == length) {
            return count == 0 ? 0 : -1;
        }
        for (int resumptions = 0; ; resumptions++) {
            try {
                int read = body.read(to, offset, count);
                if (read < 0) {
                    throw new EOFException("the connection was closed within " + key);
                }
                position += read;
                return read;
            } catch (IOException | SdkException broken) {
                if (resumptions == RESUMPTIONS_MAX) {
                    throw storage.unreachable(broken);
                }
                body.abort();
                body = get(storage, key, position);
            }
        }
    }

    /** The connection is used again only if all has been read. */
    @Override
    public void close() throws IOException {
        if (position == length) {
            body.close();
        } else {
            body.abort();
        }
    }
}
