package dev.quorate.core.cluster.hosts;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.certificates.CertificateChain;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// What a host shows of why its etcd does not come up, besides the state of the unit and the data.
///
/// - `absentMounts`: file systems that belong under the data directory and are not mounted
/// - `owners`: who owns those of the member's files that nobody else may write to
/// - `result`: how the unit's last run ended, in systemd's words: success, exit-code, timeout
/// - `startSeconds`: how long systemd waits for a start; 0 where it waits for ever
/// - `scriptFlags`: the flags in the program that the unit starts, where that is a script; also the variables of etcd
///   that it sets, and the files of etcd that it sources
/// - `lastLines`: of the journal of a unit that is not up, the oldest first
/// - `certificate`: what its etcd shows the other members, where a setting names a file
/// - `strayPid`: an etcd that holds the unit's ports while the unit runs nothing, such as one started from a shell
@Copyable
public record Symptoms(
        List<AbsentMount> absentMounts,
        SortedSet<String> owners,
        String result,
        long startSeconds,
        SortedSet<String> scriptFlags,
        List<String> lastLines,
        Optional<Certificate> certificate,
        List<BlockedPort> blockedPorts,
        Optional<Long> strayPid)
        implements SymptomsBuilder.With {
    public static final Symptoms NONE = new Symptoms(
            List.of(),
            new TreeSet<>(),
            "",
            0,
            new TreeSet<>(),
            List.of(),
            Optional.empty(),
            List.of(),
            Optional.empty());

    public Symptoms {
        blockedPorts = List.copyOf(blockedPorts);
        absentMounts = List.copyOf(absentMounts);
        owners = new TreeSet<>(owners);
        scriptFlags = new TreeSet<>(scriptFlags);
        lastLines = List.copyOf(lastLines);
    }

    /// The first certificate in a file. `names` are the addresses and host names that it is for, none where it only
    /// has a common name.
    public record Certificate(
            String path, Instant from, Instant until, SortedSet<String> names, Optional<CertificateChain> file) {

        /// Returns a copy with all that its file holds.
        public Certificate in(Optional<CertificateChain> whole) {
            return new Certificate(path, from, until, names, whole);
        }

        public Certificate {
            names = new TreeSet<>(names);
        }

        public boolean isFor(String host) {
            return names.isEmpty() || names.stream().anyMatch(name -> CertificateChain.matchesHost(name, host));
        }
    }

    /// A file system that is configured on the host but not mounted.
    ///
    /// - `device`: what should be mounted, as configured: a device, `UUID=...`, a directory
    /// - `directory`: the mount point
    /// - `unit`: the mount unit that names it; empty for a line of /etc/fstab
    /// - `present`: whether the device exists; true if that is unknown
    public record AbsentMount(String device, String directory, String unit, boolean present) {
        public String source() {
            return unit.isEmpty() ? "/etc/fstab" : unit;
        }

        /// Returns the command that mounts it. systemctl accepts the directory in place of the unit's name.
        public String command() {
            return (unit.isEmpty() ? "mount " : "systemctl start ") + directory;
        }
    }
}
