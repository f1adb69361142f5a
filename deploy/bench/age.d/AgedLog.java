import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// Writes to a real etcd, and stores those writes as 0.8.0 would have logged them in the past days: one file for each
/// 30 seconds, and a tested snapshot for each six hours. It uses no class of the bot, so the format stays 0.8.0's.
///
///     java AgedLog.java http://127.0.0.1:2379 DAYS FOLDER
///
/// `log.bash` describes its use.
final class AgedLog {
    private static final int FILES_PER_SNAPSHOT = 720;
    private static final int WRITERS = 16;
    private static final int ENDS_REVISION = 4;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String endpoint;
    private final Path folder;
    private final String cluster;
    private final long firstRevision;
    private final int files;
    private final long startMillis;
    private final long stepMillis;

    private AgedLog(String endpoint, int days, Path folder) throws Exception {
        this.endpoint = endpoint;
        this.folder = folder;
        var status = call("maintenance/status", "{}");
        cluster = Long.toHexString(Long.parseUnsignedLong(find("cluster_id", status)));
        firstRevision = Long.parseLong(find("revision", status));
        files = days * 4 * FILES_PER_SNAPSHOT;
        // The log is an hour short, so that none of it expires during a benchmark.
        stepMillis = Duration.ofDays(days).minusHours(1).toMillis() / files;
        startMillis = System.currentTimeMillis() - files * stepMillis;
    }

    public static void main(String[] arguments) throws Exception {
        new AgedLog(arguments[0], Integer.parseInt(arguments[1]), Path.of(arguments[2])).write();
    }

    private void write() throws Exception {
        Files.createDirectories(folder.resolve("changes"));
        writeFile(firstRevision + 1, firstRevision, new byte[0]);
        var writers = new ArrayList<Writer>();
        for (var number = 0; number < WRITERS; number++) {
            writers.add(new Writer("/aged/" + firstRevision + "/" + number));
        }
        try (var threads = Executors.newFixedThreadPool(WRITERS)) {
            for (var done = 0; done < files; done += FILES_PER_SNAPSHOT) {
                saveSnapshot(firstRevision + done);
                for (var result : threads.invokeAll(writers)) {
                    result.get();
                }
            }
        }
        if (Long.parseLong(find("revision", call("maintenance/status", "{}"))) != firstRevision + files) {
            throw new IOException("another client has written to " + endpoint);
        }
    }

    /// Each has a key of its own, so it knows what etcd has stored.
    private final class Writer implements Callable<Long> {
        private final byte[] key;
        private long created;
        private long version;

        Writer(String key) {
            this.key = key.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Long call() throws Exception {
            var base64 = Base64.getEncoder();
            for (var write = 0; write < FILES_PER_SNAPSHOT / WRITERS; write++) {
                var value = ("value " + ++version).getBytes(StandardCharsets.UTF_8);
                var put = "{\"key\":\"%s\",\"value\":\"%s\"}"
                        .formatted(base64.encodeToString(key), base64.encodeToString(value));
                var revision = Long.parseLong(find("revision", AgedLog.this.call("kv/put", put)));
                created = version == 1 ? revision : created;
                var stored = new ByteArrayOutputStream();
                writeVarints(stored, 1 << 3 | 2, key.length);
                stored.write(key);
                writeVarints(stored, 2 << 3, created, 3 << 3, revision, 4 << 3, version, 5 << 3 | 2, value.length);
                stored.write(value);
                writeFile(revision, revision, toRecord(revision, stored.toByteArray()));
            }
            return version;
        }
    }

    private static void writeVarints(ByteArrayOutputStream out, long... numbers) {
        for (var number : numbers) {
            var rest = number;
            for (; rest >= 0x80; rest >>>= 7) {
                out.write((int) (rest & 0x7f) | 0x80);
            }
            out.write((int) rest);
        }
    }

    private long millisOf(long revision) {
        return startMillis + (revision - firstRevision) * stepMillis;
    }

    private byte[] toRecord(long revision, byte[] stored) {
        var body = ByteBuffer.allocate(1 + 2 * Long.BYTES + stored.length)
                .put((byte) ENDS_REVISION)
                .putLong(revision)
                .putLong(millisOf(revision))
                .put(stored)
                .array();
        var sum = new CRC32C();
        sum.update(body);
        return ByteBuffer.allocate(2 * Integer.BYTES + body.length)
                .putInt(body.length)
                .putInt((int) sum.getValue())
                .put(body)
                .array();
    }

    private void writeFile(long first, long last, byte[] records) throws IOException {
        var name = "%d-%d-%s-first-%d-%d-%d-%d.log"
                .formatted(startMillis, startMillis, cluster, first, last, millisOf(last), millisOf(last));
        try (var out = Files.newOutputStream(folder.resolve("changes").resolve(name))) {
            out.write("QCL1".getBytes(StandardCharsets.US_ASCII));
            out.write(records);
        }
    }

    private void saveSnapshot(long revision) throws Exception {
        var bytes = new ByteArrayOutputStream();
        for (var blobs = toPattern("blob").matcher(call("maintenance/snapshot", "{}")); blobs.find(); ) {
            bytes.write(Base64.getDecoder().decode(blobs.group(1)));
        }
        var at = Instant.ofEpochMilli(millisOf(revision) + 1);
        var stamp = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").format(at.atOffset(ZoneOffset.UTC));
        var name = "CLUSTER-scheduled-" + stamp + ".db";
        var sha256 = MessageDigest.getInstance("SHA-256").digest(bytes.toByteArray());
        var counted = call("kv/range", "{\"key\":\"AA==\",\"range_end\":\"AA==\",\"count_only\":true}");
        var keys = counted.contains("\"count\"") ? find("count", counted) : "0";
        Files.write(folder.resolve(name), bytes.toByteArray());
        Files.writeString(folder.resolve(name + ".properties"), """
            time=%1$s
            bytes=%2$d
            sha256=%3$s
            revision=%4$d
            cluster=%5$s
            maker=SCHEDULE
            series=a9ed
            series.number=%6$d
            proof=RESTORED
            proof.time=%1$s
            proof.detail=made for a benchmark
            proof.keys=%7$s
            """.formatted(
                at, bytes.size(), HexFormat.of().formatHex(sha256), revision, cluster, at.toEpochMilli(), keys));
    }

    private String call(String path, String json) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(endpoint + "/v3/" + path))
                .timeout(Duration.ofMinutes(1))
                .POST(HttpRequest.BodyPublishers.ofString(json));
        var answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new IOException(path + ": " + answer.body());
        }
        return answer.body();
    }

    private static Pattern toPattern(String field) {
        return Pattern.compile("\"" + field + "\": ?\"([^\"]*)\"");
    }

    private static String find(String field, String json) throws IOException {
        var found = toPattern(field).matcher(json);
        if (!found.find()) {
            throw new IOException("no " + field + " in " + json);
        }
        return found.group(1);
    }
}
