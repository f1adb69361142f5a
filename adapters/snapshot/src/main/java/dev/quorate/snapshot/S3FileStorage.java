package dev.quorate.snapshot;

import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import dev.quorate.core.port.Cancellation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A prefix in an S3-compatible bucket. Files go and come in parts, one at a time, so memory does not grow with them.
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
        return new BucketSession(new S3Client(bucket, cancellation), bucket.prefix() + cluster + "/");
    }

    private record BucketSession(S3Client s3, String prefix) implements Session {

        @Override
        public List<Entry> listEntries() throws IOException {
            var entries = new ArrayList<Entry>();
            var query = new HashMap<>(Map.of("list-type", "2", "prefix", prefix, "delimiter", "/"));
            // Alibaba OSS would send only 100 a page.
            query.put("max-keys", "1000");
            for (var pages = 0; pages < MAX_LIST_PAGES; pages++) {
                var page = s3.sendForXml(HttpMethod.GET, "", query, new byte[0]);
                for (var object : page.childrenWithName("Contents")) {
                    var key = S3Client.childText(object, "Key");
                    if (key.startsWith(prefix)) {
                        var version = S3Client.childText(object, "ETag") + S3Client.childText(object, "LastModified");
                        entries.add(new Entry(key.substring(prefix.length()), parseSize(object), version));
                    }
                }
                if (!S3Client.childText(page, "IsTruncated").equals("true")) {
                    return entries;
                }
                query.put("continuation-token", S3Client.childText(page, "NextContinuationToken"));
            }
            throw new IOException(
                    "its list has more than " + MAX_LIST_PAGES + " pages. Delete old files under " + prefix);
        }

        private static long parseSize(XmlElement object) throws IOException {
            try {
                return Long.parseLong(S3Client.childText(object, "Size"));
            } catch (NumberFormatException e) {
                throw new IOException("its list has an object without a size", e);
            }
        }

        @Override
        public InputStream read(String name) throws IOException {
            var ranges = new RangeInputStream(s3, prefix + name);
            var _ = ranges.currentPart();
            return ranges;
        }

        @Override
        public Upload write(String name) {
            return new S3Upload(s3, prefix + name);
        }

        @Override
        public void delete(String name) throws IOException {
            s3.send(HttpMethod.DELETE, prefix + name, Map.of(), new byte[0]);
        }

        @Override
        public void close() {
            s3.close();
        }
    }

    private static final class RangeInputStream extends InputStream {
        private final S3Client s3;
        private final String key;
        private ByteArrayInputStream part = new ByteArrayInputStream(new byte[0]);
        private byte[] range = new byte[0];
        private long fetchedBytes;
        private boolean isLastRange;

        RangeInputStream(S3Client s3, String key) {
            this.s3 = s3;
            this.key = key;
        }

        @Override
        public int read() throws IOException {
            return currentPart().read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return length == 0 ? 0 : currentPart().read(bytes, offset, length);
        }

        private ByteArrayInputStream currentPart() throws IOException {
            if (part.available() == 0 && !isLastRange) {
                range = s3.readRange(key, fetchedBytes, RANGE_BYTES, range);
                fetchedBytes += range.length;
                isLastRange = range.length != RANGE_BYTES;
                part = new ByteArrayInputStream(range);
            }
            return part;
        }
    }

    /// The library's own helper for this has no bound on the parts in flight.
    private static final class S3Upload implements Upload {
        private static final Logger LOG = LoggerFactory.getLogger(S3FileStorage.class);

        private final S3Client s3;
        private final String key;
        private final StringBuilder sentPartsXml = new StringBuilder();
        private byte[] part = new byte[INITIAL_BUFFER_BYTES];
        private int partCount;
        private int bufferedBytes;
        private Optional<String> upload = Optional.empty();

        S3Upload(S3Client s3, String key) {
            this.s3 = s3;
            this.key = key;
        }

        @Override
        public void add(byte[] bytes, int offset, int length) throws IOException {
            for (var done = 0; done < length; ) {
                if (bufferedBytes == PART_BYTES) {
                    sendPart(part);
                } else if (bufferedBytes == part.length) {
                    part = Arrays.copyOf(part, PART_BYTES);
                }
                var taken = Math.min(length - done, part.length - bufferedBytes);
                System.arraycopy(bytes, offset + done, part, bufferedBytes, taken);
                bufferedBytes += taken;
                done += taken;
            }
        }

        private void sendPart(byte[] bytes) throws IOException {
            if (upload.isEmpty()) {
                abortStaleUploads();
                upload = Optional.of(S3Client.childText(
                        s3.sendForXml(HttpMethod.POST, key, Map.of("uploads", ""), new byte[0]), "UploadId"));
            }
            partCount++;
            var query = Map.of("partNumber", Integer.toString(partCount), "uploadId", upload.orElseThrow());
            var tag = s3.send(HttpMethod.PUT, key, query, bytes)
                    .header("ETag")
                    .orElseThrow(() -> new IOException("it accepted a part of the upload, but returned no ETag"));
            sentPartsXml.append("<Part><PartNumber>" + partCount + "</PartNumber><ETag>"
                    + tag.replace("&", "&amp;").replace("<", "&lt;") + "</ETag></Part>");
            bufferedBytes = 0;
        }

        /// Parts that a killed bot has left are invisible, and paid for. Not every key may list them.
        private void abortStaleUploads() throws Cancellation.Preempted {
            try {
                var prefix = key.substring(0, key.lastIndexOf('/') + 1);
                for (var open : s3.sendForXml(HttpMethod.GET, "", Map.of("uploads", "", "prefix", prefix), new byte[0])
                        .childrenWithName("Upload")) {
                    var left = S3Client.childText(open, "Key");
                    if (left.startsWith(prefix) && EncryptedStorage.isCopyName(left.substring(prefix.length()))) {
                        var id = S3Client.childText(open, "UploadId");
                        s3.send(HttpMethod.DELETE, left, Map.of("uploadId", id), new byte[0]);
                    }
                }
            } catch (Cancellation.Preempted e) {
                throw e;
            } catch (IOException e) {
                LOG.debug("unfinished uploads were not removed", e);
            }
        }

        @Override
        public void commit() throws IOException {
            var last = Arrays.copyOf(part, bufferedBytes);
            if (upload.isEmpty()) {
                s3.send(HttpMethod.PUT, key, Map.of(), last);
                return;
            }
            sendPart(last);
            var list = "<CompleteMultipartUpload xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">" + sentPartsXml
                    + "</CompleteMultipartUpload>";
            var query = Map.of("uploadId", upload.orElseThrow());
            var _ = s3.sendForXml(HttpMethod.POST, key, query, list.getBytes(StandardCharsets.UTF_8));
            upload = Optional.empty();
        }

        /// After a cancellation this request fails too, and the next upload removes the parts.
        @Override
        public void close() {

            try {
                if (upload.isPresent()) {
                    s3.send(HttpMethod.DELETE, key, Map.of("uploadId", upload.get()), new byte[0]);
                }
            } catch (IOException e) {
                LOG.debug("the unfinished upload of {} stays for now", key, e);
            }
        }
    }
}
