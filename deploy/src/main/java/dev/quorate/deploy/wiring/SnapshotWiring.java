package dev.quorate.deploy.wiring;

import dev.quorate.core.changelog.ChangeLogFolder;
import dev.quorate.core.network.Network;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.OffSiteStorage;
import dev.quorate.core.snapshot.SnapshotPorts;
import dev.quorate.core.snapshot.SnapshotSource;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.SnapshotSettings;
import dev.quorate.etcd.snapshot.SnapshotDirectory;
import dev.quorate.snapshot.AgeKeys;
import dev.quorate.snapshot.AwsCredentialSource;
import dev.quorate.snapshot.AwsEnvironment;
import dev.quorate.snapshot.EncryptedChangeLogStorage;
import dev.quorate.snapshot.EncryptedStorage;
import dev.quorate.snapshot.EtcdPrograms;
import dev.quorate.snapshot.FileStorage;
import dev.quorate.snapshot.FolderFileStorage;
import dev.quorate.snapshot.LocalChangeReplayer;
import dev.quorate.snapshot.LocalRestoreTester;
import dev.quorate.snapshot.S3Bucket;
import dev.quorate.snapshot.S3Credentials;
import dev.quorate.snapshot.S3FileStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Makes the ports for one cluster's snapshots, without using them. `store` is the bot's own folder.
public record SnapshotWiring(Path store, ClusterSettings cluster, Clock clock) {

    private static final String CHANGES_FOLDER = "changes";

    public static Path snapshotFolder(Path store, ClusterSettings cluster) {
        return store.resolve("snapshots").resolve(cluster.inventory().name().value());
    }

    public SnapshotPorts createPorts(ReadOnlyCluster reader) throws IOException {
        var tester = new LocalRestoreTester(restoreTestFolder(), etcdPrograms(), clock, Path.of("/"));
        var changes = snapshotFolder(store, cluster).resolve(CHANGES_FOLDER);
        var hasChangeLog = cluster.snapshots()
                .flatMap(settings -> settings.schedule().changeLog())
                .isPresent();
        var changeLog = new SnapshotPorts.ChangeLogPorts(
                new ChangeLogFolder(changes),
                new ChangeLogFolder(changes.resolveSibling(".fetched-changes")),
                new LocalChangeReplayer(tester),
                hasChangeLog
                        ? createOffSiteStorage(cluster.inventory().name() + "/" + CHANGES_FOLDER)
                                .map(EncryptedChangeLogStorage::new)
                        : Optional.empty());
        return new SnapshotPorts(
                cluster.inventory().name(),
                cluster.snapshots().map(SnapshotSettings::schedule),
                new SnapshotSource(reader.etcd(), () -> reader.inventory().endpoints()),
                new SnapshotDirectory(snapshotFolder(store, cluster)),
                tester,
                createOffSiteStorage().map(OffSiteStorage.class::cast),
                hasChangeLog ? Optional.of(changeLog) : Optional.empty());
    }

    /// Beside the snapshots, so that it is on the disk whose space is watched.
    public Path restoreTestFolder() {
        return snapshotFolder(store, cluster).resolve(".drills");
    }

    public EtcdPrograms etcdPrograms() {
        var configured = cluster.snapshots().map(SnapshotSettings::programs).orElse(List.of());
        var onPath = Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":", -1))
                .filter(folder -> folder.startsWith("/"));
        return new EtcdPrograms(configured.isEmpty() ? onPath.map(Path::of).toList() : configured);
    }

    public Optional<EncryptedStorage> createOffSiteStorage() throws IOException {
        return createOffSiteStorage(cluster.inventory().name().value());
    }

    private Optional<EncryptedStorage> createOffSiteStorage(String folder) throws IOException {
        var to = cluster.snapshots().flatMap(SnapshotSettings::copyTo);
        if (to.isEmpty()) {
            return Optional.empty();
        }
        var recipients = to.get().recipients();
        var keyFile = to.get().keyFile();
        var keys = keyFile.isPresent()
                ? keyFile.get().readAs(text -> AgeKeys.of(text, recipients))
                : AgeKeys.of("", recipients);
        return Optional.of(new EncryptedStorage(createTarget(to.get().target(), folder), keys));
    }

    private FileStorage createTarget(SnapshotSettings.Target target, String name) {
        return switch (target) {
            case SnapshotSettings.Folder(var path) -> new FolderFileStorage(path, name);
            case SnapshotSettings.S3 s3 -> new S3FileStorage(createBucket(s3), name);
        };
    }

    private static S3Bucket createBucket(SnapshotSettings.S3 s3) {
        var environment = new AwsEnvironment(System.getenv());
        S3Bucket.IoSupplier<Network> network =
                () -> Network.of(System.getenv(), s3.caFile().or(environment::caBundle));
        var credentials = new S3Credentials(() -> switch (s3.login()) {
            case SnapshotSettings.AccessKey(var id, var secret, var token) ->
                AwsCredentialSource.ofKey(
                        "`access-key-id` and `secret-key-file`",
                        id,
                        () -> secret.readAs(SnapshotWiring::requireNotEmpty),
                        () -> token.isPresent() ? token.get().readAs(SnapshotWiring::requireNotEmpty) : "");
            case SnapshotSettings.AwsProvider(var by) -> AwsCredentialSource.of(by, environment, s3.region(), network);
        });
        return new S3Bucket(s3.server(), s3.bucket(), s3.isPathStyle(), s3.prefix(), s3.region(), credentials, network);
    }

    private static String requireNotEmpty(String secret) {
        if (secret.isEmpty()) {
            throw new IllegalArgumentException("empty");
        }
        return secret;
    }
}
