package dev.quorate.core.assessment.backups;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.versions.Capability;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The backups of v2 keys, which no snapshot contains. `etcdctl backup` writes one as a data directory, and Quorate
/// runs that only on etcd 2.
public record V2Backups(ClusterState seen) {
    private static final String NAME_PREFIX = "backup.quorate-";
    static final DateTimeFormatter NAME_TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX", Locale.ROOT);

    /// A backup is named after the time of its plan, and made after the approval, by the clock of its host.
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(10);

    private static final Duration MAX_DELAY = Duration.ofDays(1);

    /// `etcdctl backup` makes new ids from the last 40 bits of the time in milliseconds, and a byte that counts.
    private static final long ID_TIME_RANGE = 1L << 40;

    /// `at` is when the plan for it was made.
    public record Backup(Address host, String path, Instant at) {
        public String words() {
            return path + " on " + host;
        }
    }

    /// Returns the complete backups that Quorate has made on the hosts, the newest first.
    public List<Backup> listOwn() {
        return seen.hosts().stream()
                .flatMap(host -> host.data().stream().flatMap(data -> listIn(host.address(), data)))
                .sorted(Comparator.comparing(Backup::at).reversed())
                .toList();
    }

    /// Returns when the log on this host was written by `etcdctl backup`, if that fits one of Quorate's own backups.
    /// Its ids are never those of the cluster.
    public Optional<Instant> findRestoredOn(Address host) {
        return seen.wal(host)
                .filter(wal -> wal.cluster().value() == wal.member().value() + 1)
                .map(wal -> wal.cluster().value() >>> Byte.SIZE)
                .filter(millis -> millis < ID_TIME_RANGE)
                .flatMap(millis -> listOwn().stream()
                        .map(backup -> backup.at().minus(MAX_CLOCK_SKEW))
                        .flatMap(earliest -> Stream.of(Math.floorMod(millis - earliest.toEpochMilli(), ID_TIME_RANGE))
                                .filter(delay -> delay < MAX_DELAY.toMillis())
                                .map(earliest::plusMillis))
                        .findFirst());
    }

    /// Whether the cluster has snapshots, and keys that those lack.
    public boolean areMissingFromSnapshots() {
        return seen.hasV2Keys() && !seen.lacks(Capability.SNAPSHOTS);
    }

    /// Returns how to back up the v2 keys of etcd 3 by hand, if it has any.
    public Optional<String> adviseBackup() {
        var source = seen.hosts().stream()
                .flatMap(host -> host.data().stream()
                        .map(data -> data.path()
                                + host.unit()
                                        .flatMap(HostView.UnitFacts::walDirectory)
                                        .map(" --wal-dir "::concat)
                                        .orElse("")))
                .findFirst()
                .orElse("DATA_DIR");
        return areMissingFromSnapshots()
                ? Optional.of("To back up the v2 keys, run `ETCDCTL_API=2 etcdctl backup --data-dir " + source
                        + " --backup-dir NEW_DIR` as root on a member's host, and copy NEW_DIR to another machine.")
                : Optional.empty();
    }

    /// The file of checksums gets its name last.
    private static Stream<Backup> listIn(Address host, HostView.DataDirectory data) {
        return data.entries().stream()
                .filter(name -> name.startsWith(NAME_PREFIX) && data.entries().contains(name + ".sha256"))
                .flatMap(name -> parseTime(name).map(at -> new Backup(host, data.path() + "/" + name, at)).stream());
    }

    private static Optional<Instant> parseTime(String name) {
        try {
            return Optional.of(NAME_TIME.parse(name.substring(NAME_PREFIX.length()), Instant::from));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
