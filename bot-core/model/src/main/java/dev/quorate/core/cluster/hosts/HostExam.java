package dev.quorate.core.cluster.hosts;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.WarningLog;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The diagnostic data of one host, read only to find a cause. What could not be read is empty, never zero.
///
/// - `log`: the last lines without stack traces, the oldest first
/// - `certificates`: the files that etcd's settings name, if they hold a certificate
/// - `disks`: the file system of the data directory, then that of the log if it lies on another
/// - `files`: the database, the snapshots and the log files of the member; where no unit was found, kubelet's
///   folder and etcd's manifest
/// - `addresses`: the host's own IP addresses
/// - `listeners`: who listens at the ports that etcd's settings name
/// - `connections`: those to and from its peer port
/// - `unread`: the parts whose reading failed or took too long. They are empty or incomplete
/// - `warnings`: those of a longer time than `log` covers, if somebody has asked for them
@Copyable
public record HostExam(
        List<LogLine> log,
        Map<Role, Symptoms.Certificate> certificates,
        List<FileSystem> disks,
        List<SizedFile> files,
        Optional<Memory> memory,
        Optional<EtcdProcess> process,
        List<String> addresses,
        List<Listener> listeners,
        Optional<StartTrial> nextStart,
        HostTimes timeline,
        List<PeerConnection> connections,
        HostLookups lookups,
        BootFacts boot,
        Set<Part> unread,
        Optional<WarningLog> warnings)
        implements HostExamBuilder.With {
    /// Of a host that was asked, and gave nothing.
    public static final HostExam UNREAD = HostExam.ofLog(List.of()).lacking(EnumSet.range(Part.LOG, Part.BOOT));

    public HostExam {
        log = List.copyOf(log);
        certificates = Collections.unmodifiableSortedMap(new TreeMap<>(certificates));
        disks = List.copyOf(disks);
        files = List.copyOf(files);
        addresses = List.copyOf(addresses);
        listeners = List.copyOf(listeners);
        connections = List.copyOf(connections);
        unread = Collections.unmodifiableSortedSet(new TreeSet<>(unread));
    }

    public static HostExam ofLog(List<LogLine> log) {
        return new HostExam(
                log,
                Map.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                HostTimes.UNKNOWN,
                List.of(),
                HostLookups.NONE,
                BootFacts.UNKNOWN,
                Set.of(),
                Optional.empty());
    }

    public HostExam lacking(Set<Part> parts) {
        return withUnread(Stream.concat(unread.stream(), parts.stream()).collect(Collectors.toSet()));
    }

    /// Whether the host gave nothing at all.
    public boolean isUnread() {
        return unread.containsAll(UNREAD.unread);
    }

    /// Takes each unread part from an earlier reading that has it.
    public HostExam completedBy(HostExam earlier) {
        Function<Part, HostExam> source =
                part -> unread.contains(part) && !earlier.unread.contains(part) ? earlier : this;
        var ofProcess = source.apply(Part.PROCESS);
        var ofSetup = source.apply(Part.SETUP);
        return new HostExam(
                source.apply(Part.LOG).log,
                ofProcess.certificates,
                source.apply(Part.DISK).disks,
                source.apply(Part.FILES).files,
                ofProcess.memory,
                ofProcess.process,
                ofProcess.addresses,
                ofProcess.listeners,
                nextStart,
                new HostTimes(
                        ofSetup.timeline.booted(),
                        source.apply(Part.LOG).timeline.ready(),
                        ofSetup.timeline.files(),
                        ofProcess.timeline.lifecycle()),
                ofProcess.connections,
                ofSetup.lookups,
                source.apply(Part.BOOT).boot,
                unread.stream().filter(earlier.unread::contains).collect(Collectors.toSet()),
                warnings);
    }

    /// What can fail to be read by itself, in the order in which a host is read.
    public enum Part {
        LOG,
        /// With the certificates, the memory, the addresses, the listeners and the connections.
        PROCESS,
        /// `timeline` and `lookups`.
        SETUP,
        DISK,
        FILES,
        BOOT,
        /// The end of a stopped member's log and its database, which the host's view holds.
        STORED_DATA
    }

    /// What a certificate file is used for. Of a file with several authorities, the one that lasts longest counts.
    public enum Role {
        /// `--cert-file`, which etcd shows its clients.
        SERVER,
        /// `--peer-cert-file`, which it shows the other members.
        PEER,
        /// `--trusted-ca-file`
        CLIENT_CA,
        /// `--peer-trusted-ca-file`
        PEER_CA,
        /// kubeadm's `apiserver-etcd-client`
        API_SERVER_CLIENT,
        /// kubeadm's `etcd-healthcheck-client`
        HEALTHCHECK_CLIENT
    }

    /// `freeBytes` leaves out what is reserved for root. `inodes` is 0 where their number has no limit. `largest` are
    /// the largest files and directories that a short search found, on a disk that is three quarters full.
    /// `dataParts` has the bytes of those parts of the member that lie on this disk, and could be measured.
    public record FileSystem(
            String mountPoint,
            String device,
            long bytes,
            long freeBytes,
            long inodes,
            long freeInodes,
            boolean readOnly,
            List<SizedFile> largest,
            long reservedBytes,
            Map<DataPart, Long> dataParts) {
        public FileSystem {
            largest = List.copyOf(largest);
            dataParts = Collections.unmodifiableSortedMap(new TreeMap<>(dataParts));
        }

        public long usedBytes() {
            return Math.max(0, bytes - freeBytes - reservedBytes);
        }

        /// As `df` counts it: of the space that is not reserved for root, rounded up.
        public int usedPercent() {
            return (int) Math.ceil(100.0 * usedBytes() / Math.max(1, usedBytes() + freeBytes));
        }

        public long bytesOf(DataPart part) {
            return dataParts.getOrDefault(part, 0L);
        }
    }

    /// A kind of file that a member keeps on its disk.
    public enum DataPart {
        DATABASE,
        WAL,
        /// All that lies beside the database.
        RAFT_SNAPSHOTS,
        /// The renamed and copied directories beside `member`.
        SET_ASIDE
    }

    public record SizedFile(String path, long bytes) {}

    /// The host's memory. `limits` are those of etcd's unit or container in bytes, by the name of their setting.
    public record Memory(long bytes, long availableBytes, SortedMap<String, Long> limits) {
        public Memory {
            limits = new TreeMap<>(limits);
        }
    }

    /// The running etcd. `started` is by the host's clock. `throttling` is known where it has a CPU limit.
    /// `heapBytes` is the part of `residentBytes` that is not mapped from files, or 0 if that is unknown.
    public record EtcdProcess(
            long pid,
            State state,
            Instant started,
            long residentBytes,
            long openFiles,
            long mostOpenFiles,
            Optional<Throttling> throttling,
            long heapBytes) {

        /// etcd keeps this many descriptors for itself, and accepts no client beyond the rest.
        public static final int RESERVED_FILES = 150;

        /// Whether new clients hang, whatever the state of the cluster.
        public boolean isAtFileLimit() {
            return mostOpenFiles > 0 && openFiles >= mostOpenFiles - RESERVED_FILES;
        }

        public enum State {
            RUNNING,
            /// By SIGSTOP or a debugger.
            STOPPED,
            /// With its control group, as by `docker pause` or `systemctl freeze`.
            FROZEN
        }
    }

    /// In how many of the scheduler's `periods` since its start etcd used up its limit of `cpus`.
    public record Throttling(double cpus, long periods, long throttledPeriods) {}

    public record Listener(int port, long pid, String program) {}
}
