package dev.quorate.deploy.config;

import dev.quorate.core.snapshot.SnapshotSchedule;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.snapshot.AwsEnvironment;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// `snapshots` of one cluster.
///
/// - `programs`: the folders in which a restore test finds etcd; empty for the PATH
/// - `ambiguity`: why `every` may not mean what its author meant. It is only a warning, because such files must load
public record SnapshotSettings(
        SnapshotSchedule schedule, List<Path> programs, Optional<OffSiteCopy> copyTo, Optional<String> ambiguity) {

    public SnapshotSettings {
        programs = List.copyOf(programs);
    }

    /// `keyFile` holds secret keys of age, and `recipients` are public ones. At least one of them is there.
    public record OffSiteCopy(Target target, Optional<SecretFile> keyFile, List<String> recipients) {}

    public sealed interface Target {}

    public record Folder(Path path) implements Target {}

    /// Unless `isPathStyle`, the host name of `server` begins with the bucket. `prefix` is empty, or ends with a slash.
    public record S3(
            URI server,
            String bucket,
            boolean isPathStyle,
            String prefix,
            String region,
            S3Login login,
            Optional<Path> caFile)
            implements Target {}

    public sealed interface S3Login {}

    public record AccessKey(String id, SecretFile secret, Optional<SecretFile> token) implements S3Login {}

    public record AwsProvider(AwsEnvironment.CredentialKind by) implements S3Login {}

    public List<SecretFile> secrets() {
        return copyTo.stream()
                .flatMap(to -> Stream.concat(
                        to.keyFile().stream(),
                        to.target() instanceof S3 s3 && s3.login() instanceof AccessKey key
                                ? Stream.concat(Stream.of(key.secret()), key.token().stream())
                                : Stream.empty()))
                .toList();
    }
}
