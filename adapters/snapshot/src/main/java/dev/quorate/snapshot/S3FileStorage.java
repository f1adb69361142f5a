package dev.quorate.snapshot;

import com.google.common.io.CountingInputStream;
import dev.quorate.core.port.Cancellation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import okio.Buffer;
import okio.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;

/// A prefix in an S3-compatible bucket. Files go and come in parts, one at a time, so memory does not grow with them.
public record S3FileStorage(S3Bucket bucket, String cluster) implements FileStorage {
    /// S3 takes 10,000 parts of at least 5 MiB, so a snapshot may have 78 GiB.
    static final int PART_BYTES = 8 << 20;

    private static final int RANGE_BYTES = 4 << 20;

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
            return new RangeInputStream(caller, bucket, prefix + name);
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
        private long rangeStart;
        private CountingInputStream range;

        RangeInputStream(S3Caller caller, String bucket, String key) throws IOException {
            this.caller = caller;
            this.bucket = bucket;
            this.key = key;
            range = fetchRange();
        }

        private CountingInputStream fetchRange() throws IOException {
            var bytes = "bytes=" + rangeStart + "-" + (rangeStart + RANGE_BYTES - 1);
            try {
                return new CountingInputStream(caller.call(
                        s3 -> s3.getObject(from -> from.bucket(bucket).key(key).range(bytes))));
            } catch (S3Caller.Refused e) {
                if (e.status == RANGE_NOT_SATISFIABLE) {
                    return new CountingInputStream(nullInputStream());
                }
                throw e.isNotFound() ? new NoSuchFileException(key) : e;
            }
        }

        @Override
        public int read() throws IOException {
            var one = readNBytes(1);
            return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            var count = range.read(bytes, offset, length);
            if (count >= 0 || range.getCount() != RANGE_BYTES) {
                return count;
            }
            rangeStart += RANGE_BYTES;
            range = fetchRange();
            return range.read(bytes, offset, length);
        }
    }

    /// The SDK's own upload in parts needs its asynchronous client, and with it Netty or native code.
    private static final class S3Upload implements Upload {
        private static final Logger LOG = LoggerFactory.getLogger(S3FileStorage.class);

        private final S3Caller caller;
        private final String bucket;
        private final String key;
        private final List<CompletedPart> sentParts = new ArrayList<>();
        private final Buffer unsent = new Buffer();
        private Optional<String> upload = Optional.empty();

        S3Upload(S3Caller caller, String bucket, String key) {
            this.caller = caller;
            this.bucket = bucket;
            this.key = key;
        }

        @Override
        public void add(byte[] bytes, int offset, int length) throws IOException {
            unsent.write(bytes, offset, length);
            while (unsent.size() > PART_BYTES) {
                sendPart(unsent.readByteString(PART_BYTES));
            }
        }

        /// A bucket with Object Lock takes no data without a checksum, and MD5 is the one that every provider knows.
        private void sendPart(ByteString part) throws IOException {
            if (upload.isEmpty()) {
                abortStaleUploads();
                var created = caller.call(
                        s3 -> s3.createMultipartUpload(to -> to.bucket(bucket).key(key)));
                upload = Optional.of(caller.require(created.uploadId()));
            }
            var id = upload.orElseThrow();
            var number = sentParts.size() + 1;
            var sent = caller.call(s3 -> s3.uploadPart(
                    to -> to.bucket(bucket)
                            .key(key)
                            .uploadId(id)
                            .partNumber(number)
                            .contentMD5(part.md5().base64()),
                    toBody(part)));
            sentParts.add(CompletedPart.builder()
                    .partNumber(number)
                    .eTag(caller.require(sent.eTag()))
                    .build());
        }

        private static RequestBody toBody(ByteString bytes) {
            return RequestBody.fromContentProvider(
                    () -> new Buffer().write(bytes).inputStream(), bytes.size(), "application/octet-stream");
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
                var whole = unsent.readByteString();
                caller.call(s3 -> s3.putObject(
                        to -> to.bucket(bucket).key(key).contentMD5(whole.md5().base64()), toBody(whole)));
                return;
            }
            sendPart(unsent.readByteString());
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
