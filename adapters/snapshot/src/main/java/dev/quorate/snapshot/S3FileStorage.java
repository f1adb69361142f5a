package dev.quorate.snapshot;

import dev.quorate.core.port.Cancellation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.utils.Md5Utils;

/// A prefix in an S3-compatible bucket. Files go and come in parts, one at a time, so memory does not grow with
/// them.
public record S3FileStorage(S3Bucket bucket, String cluster) implements FileStorage {
    /// S3 takes 10,000 parts of at least 5 MiB, so a snapshot may have 78 GiB.
    static final int PART_BYTES = 8 << 20;

    private static final int RANGE_BYTES = 4 << 20;

    /// A file up to this size needs no buffer for a whole part.
    private static final int INITIAL_BUFFER_BYTES = 64 << 10;

    /// Enough for 50,000 snapshots, or a month of a change log.
    private static final int MAX_LIST_PAGES = 100;

    @Override
    public String name() {
        return "s3://" + bucket.name() + "/" + bucket.prefix() + cluster;
    }

    @Override
    public Session openSession(Cancellation cancellation) throws IOException {
        return new BucketSession(new S3Caller(bucket, cancellation), bucket.name(), bucket.prefix() + cluster + "/");
    }

    private record BucketSession(S3Caller caller, String bucket, String prefix) implements Session {

        @Override
        public List<Entry> listEntries() throws IOException {
            var entries = new ArrayList<Entry>();
            // Alibaba OSS would send only 100 a page.
            var request = ListObjectsV2Request.builder()
                    .bucket(bucket)
                    .prefix(prefix)
                    .delimiter("/")
                    .maxKeys(1000);
            for (var pages = 0; pages < MAX_LIST_PAGES; pages++) {
                var page = caller.list(request.build());
                for (var object : page.contents()) {
                    if (object.key() == null || object.size() == null) {
                        throw new IOException("its list has an object without a name or a size");
                    }
                    if (object.key().startsWith(prefix)) {
                        var version = object.eTag() + object.lastModified();
                        entries.add(new Entry(object.key().substring(prefix.length()), object.size(), version));
                    }
                }
                if (!Boolean.TRUE.equals(page.isTruncated())) {
                    return entries;
                }
                request.continuationToken(page.nextContinuationToken());
            }
            throw new IOException(
                    "its list has more than " + MAX_LIST_PAGES + " pages. Delete old files under " + prefix);
        }

        @Override
        public InputStream read(String name) throws IOException {
            var ranges = new RangeInputStream(caller, bucket, prefix + name);
            var _ = ranges.currentRange();
            return ranges;
        }

        @Override
        public Upload write(String name) {
            return new S3Upload(caller, bucket, prefix + name);
        }

        @Override
        public void delete(String name) throws IOException {
            caller.delete(s3 -> s3.deleteObject(to -> to.bucket(bucket).key(prefix + name)));
        }

        @Override
        public void close() {
            caller.close();
        }
    }

    /// A broken connection costs one range, and not the whole download.
    private static final class RangeInputStream extends InputStream {
        private static final int RANGE_NOT_SATISFIABLE = 416;

        private final S3Caller caller;
        private final String bucket;
        private final String key;
        private byte[] buffer = new byte[0];
        private ByteArrayInputStream range = new ByteArrayInputStream(buffer);
        private long fetchedBytes;
        private boolean isLastRange;

        RangeInputStream(S3Caller caller, String bucket, String key) {
            this.caller = caller;
            this.bucket = bucket;
            this.key = key;
        }

        @Override
        public int read() throws IOException {
            return currentRange().read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return length == 0 ? 0 : currentRange().read(bytes, offset, length);
        }

        private ByteArrayInputStream currentRange() throws IOException {
            if (range.available() == 0 && !isLastRange) {
                var count = fetchRange();
                if (count > RANGE_BYTES) {
                    throw new IOException("it sends the whole file when I ask for a range of it");
                }
                fetchedBytes += count;
                isLastRange = count < RANGE_BYTES;
                range = new ByteArrayInputStream(buffer, 0, count);
            }
            return range;
        }

        private int fetchRange() throws IOException {
            var bytes = "bytes=" + fetchedBytes + "-" + (fetchedBytes + RANGE_BYTES - 1);
            try {
                return caller.call(
                        s3 -> s3.getObject(from -> from.bucket(bucket).key(key).range(bytes), this::fill));
            } catch (S3Caller.Refused e) {
                if (e.status == RANGE_NOT_SATISFIABLE) {
                    return 0;
                }
                throw e.isNotFound() ? new NoSuchFileException(key) : e;
            }
        }

        /// Uses one buffer for all ranges, because Java grows its heap before it collects large arrays. One byte more
        /// than a range shows a server that ignores ranges.
        private int fill(GetObjectResponse head, InputStream body) {
            var announced = Objects.requireNonNullElse(head.contentLength(), (long) RANGE_BYTES);
            var size = Math.clamp(announced, 0, RANGE_BYTES) + 1;
            if (buffer.length < size) {
                buffer = new byte[size];
            }
            try {
                return body.readNBytes(buffer, 0, size);
            } catch (IOException e) {
                var failure = new IOException("the download broke off (" + e.getMessage() + ")", e);
                throw RetryableException.create(failure.getMessage(), failure);
            }
        }
    }

    /// The SDK's own upload in parts needs its asynchronous client, and with it Netty or native code.
    private static final class S3Upload implements Upload {
        private static final Logger LOG = LoggerFactory.getLogger(S3FileStorage.class);

        private final S3Caller caller;
        private final String bucket;
        private final String key;
        private final List<CompletedPart> sentParts = new ArrayList<>();
        private byte[] part = new byte[INITIAL_BUFFER_BYTES];
        private int bufferedBytes;
        private Optional<String> upload = Optional.empty();

        S3Upload(S3Caller caller, String bucket, String key) {
            this.caller = caller;
            this.bucket = bucket;
            this.key = key;
        }

        @Override
        public void add(byte[] bytes, int offset, int length) throws IOException {
            for (var done = 0; done < length; ) {
                if (bufferedBytes == PART_BYTES) {
                    sendPart();
                } else if (bufferedBytes == part.length) {
                    part = Arrays.copyOf(part, PART_BYTES);
                }
                var taken = Math.min(length - done, part.length - bufferedBytes);
                System.arraycopy(bytes, offset + done, part, bufferedBytes, taken);
                bufferedBytes += taken;
                done += taken;
            }
        }

        private void sendPart() throws IOException {
            if (upload.isEmpty()) {
                abortStaleUploads();
                var created = caller.call(
                        s3 -> s3.createMultipartUpload(to -> to.bucket(bucket).key(key)));
                upload = Optional.of(caller.require(created.uploadId()));
            }
            var id = upload.orElseThrow();
            var number = sentParts.size() + 1;
            var md5 = bufferedMd5();
            var sent = caller.call(s3 -> s3.uploadPart(
                    to -> to.bucket(bucket)
                            .key(key)
                            .uploadId(id)
                            .partNumber(number)
                            .contentMD5(md5),
                    bufferedBody()));
            sentParts.add(CompletedPart.builder()
                    .partNumber(number)
                    .eTag(caller.require(sent.eTag()))
                    .build());
            bufferedBytes = 0;
        }

        /// A bucket with Object Lock takes no data without a checksum, and every provider knows this one.
        private String bufferedMd5() throws IOException {
            return Md5Utils.md5AsBase64(new ByteArrayInputStream(part, 0, bufferedBytes));
        }

        private RequestBody bufferedBody() {
            return RequestBody.fromContentProvider(
                    () -> new ByteArrayInputStream(part, 0, bufferedBytes), bufferedBytes, "application/octet-stream");
        }

        /// Parts that a killed bot has left are invisible, and paid for. Not every key may list them.
        private void abortStaleUploads() throws Cancellation.Preempted {
            var prefix = key.substring(0, key.lastIndexOf('/') + 1);
            try {
                for (var left : caller.call(s3 ->
                                s3.listMultipartUploads(in -> in.bucket(bucket).prefix(prefix)))
                        .uploads()) {
                    var name = caller.require(left.key());
                    if (name.startsWith(prefix) && EncryptedStorage.isCopyName(name.substring(prefix.length()))) {
                        abort(name, left.uploadId());
                    }
                }
            } catch (Cancellation.Preempted e) {
                throw e;
            } catch (IOException e) {
                LOG.debug("unfinished uploads were not removed", e);
            }
        }

        private void abort(String name, String id) throws IOException {
            caller.delete(s3 ->
                    s3.abortMultipartUpload(to -> to.bucket(bucket).key(name).uploadId(id)));
        }

        @Override
        public void commit() throws IOException {
            if (upload.isEmpty()) {
                var md5 = bufferedMd5();
                caller.call(s3 -> s3.putObject(to -> to.bucket(bucket).key(key).contentMD5(md5), bufferedBody()));
                return;
            }
            sendPart();
            var id = upload.orElseThrow();
            var joined = caller.call(s3 -> s3.completeMultipartUpload(
                    to -> to.bucket(bucket).key(key).uploadId(id).multipartUpload(all -> all.parts(sentParts))));
            caller.require(joined.eTag() == null ? joined.key() : joined.eTag());
            upload = Optional.empty();
        }

        /// After a cancellation this request fails too, and the next upload removes the parts.
        @Override
        public void close() {
            try {
                if (upload.isPresent()) {
                    abort(key, upload.get());
                }
            } catch (IOException e) {
                LOG.debug("the unfinished upload of {} stays for now", key, e);
            }
        }
    }
}
