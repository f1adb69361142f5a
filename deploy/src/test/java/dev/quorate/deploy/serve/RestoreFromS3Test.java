package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.OneEtcd;
import dev.quorate.contract.S3Server;
import dev.quorate.core.changelog.ChangeLogFile;
import dev.quorate.core.changelog.ChangeQuery;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.testing.Await;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.snapshot.AwsCredentialSource;
import dev.quorate.snapshot.EncryptedStorage;
import dev.quorate.snapshot.FileStorage;
import dev.quorate.snapshot.S3Bucket;
import dev.quorate.snapshot.S3Credentials;
import dev.quorate.snapshot.S3FileStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The change log of a real etcd with a password, on a real S3 server.
@Tag("long")
@Tag("adapters")
final class RestoreFromS3Test {
    @TempDir
    Path home;

    private S3Server s3;
    private OneEtcd etcd;
    private ModelClient client;
    private LoggingBot bot;

    @BeforeEach
    void start() throws Exception {
        etcd = new OneEtcd(home.resolve("etcd"));
        etcd.ctl("user", "add", "root:pw");
        etcd.ctl("user", "grant-role", "root", "root");
        etcd.ctl("auth", "enable");
        client = ModelClient.logIn(etcd.url(), "root", "pw");
        bot = new LoggingBot(home, List.of(etcd.url()));
        bot.login = Optional.of(new EtcdAccess.Login("root", () -> "pw"));
        bot.storage = folder -> openFolder(folder, true);
        s3 = new S3Server(Path.of(".."), home.resolve("s3"));
        s3.awaitFirstWrite(new EncryptedStorage(bot.storage.apply("prod"), bot.keys)::testAccess);
    }

    @AfterEach
    void stop() {
        bot.close();
        client.close();
        etcd.close();
        s3.close();
    }

    @Test
    void a_new_bot_restores_a_revision_and_a_time_from_what_the_retention_has_left() throws Exception {
        bot.keep = 1;
        client.write(Map.of("/leased/early", "in the snapshot"), client.grant(3000), "");
        bot.start();
        var _ = bot.awaitLogged(client.revision());
        var _ = writeAndCopy("/old/");
        var expiring = bot.log().list().keySet().stream()
                .filter(ChangeLogFile::hasChanges)
                .findFirst()
                .orElseThrow();
        var _ = writeAndCopy("/orders/");
        takeSnapshotsUntilDeleted(expiring);

        var ending = client.grant(5000);
        client.write(Map.of("/leased/ending", "revoked later"), ending, "");
        client.write(Map.of("/leased/late", "only in the log"), client.grant(4000), "");
        var beforeDeletion = writeAndCopy("/orders/");
        var moment = bot.clock.now();
        Await.until("the next millisecond", () -> bot.clock.now().isAfter(moment.plusMillis(1)));
        client.write(Map.of(), 0, "/orders/");
        client.revoke(ending);
        var end = writeAndCopy("/carts/");
        bot.close();
        etcd.close();
        fillFirstPageOfListing();

        bot.store = home.resolve("new-store");
        bot.storage = folder -> openFolder(folder, false);
        bot.start();

        assertRestores(moment, beforeDeletion);
        assertRestores(end - 3, end - 3);
        assertThat(bot.obtainRefusal(expiring.first())).contains("can restore any moment from");
    }

    private FileStorage openFolder(String folder, boolean isPathStyle) {
        var credentials = new S3Credentials(
                () -> AwsCredentialSource.ofKey("the test", S3Server.KEY_ID, () -> S3Server.SECRET, () -> ""));
        var server = isPathStyle ? s3.url() : s3.urlOf("backups");
        return new S3FileStorage(
                new S3Bucket(server, "backups", isPathStyle, "etcd/", "us-east-1", credentials, s3::network), folder);
    }

    private long writeAndCopy(String prefix) throws IOException {
        IntStream.range(0, 10).forEach(at -> client.put(prefix + at, "after " + client.revision()));
        var _ = bot.awaitLogged(client.revision());
        // Reading the log seals its open file.
        var _ = bot.scheduler()
                .summarizeChanges(
                        LoggingBot.PROD,
                        new ChangeQuery(KeyPattern.ALL, Set.of(ChangeKind.DELETED), Map.of()),
                        bot.clock.now().minusSeconds(3600),
                        bot.clock.now());
        bot.awaitCopies();
        return client.revision();
    }

    private void takeSnapshotsUntilDeleted(ChangeLogFile file) {
        bot.close();
        bot.every = Duration.ofSeconds(2);
        bot.start();
        Await.until("the retention", () -> !bot.listCopiedChanges().contains(file.name()));
        bot.close();
        bot.every = Duration.ofHours(6);
        bot.start();
        var _ = bot.awaitLogged(client.revision());
    }

    /// This server's token for the next page is a name, so the names have the signs of AWS's tokens.
    private void fillFirstPageOfListing() throws IOException {
        try (var session = bot.storage.apply("prod/changes").openSession(Cancellation.NEVER)) {
            for (var at = 0; at < 1000; at++) {
                try (var upload = session.write("+" + at + "==")) {
                    upload.commit();
                }
            }
        }
    }

    private void assertRestores(Object word, long revision) throws IOException {
        try (var restored = bot.startFrom(bot.obtainReady(word))) {
            assertThat(restored.tried("get", "/old/0")).isEmpty();
            restored.ctl("--user=root:pw", "auth", "disable");
            assertThat(ModelClient.readKeys(restored.url(), revision)).isEqualTo(client.keysAt(revision));
        }
    }
}
