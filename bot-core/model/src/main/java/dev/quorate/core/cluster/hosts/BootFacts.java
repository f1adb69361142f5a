package dev.quorate.core.cluster.hosts;

import dev.quorate.core.cluster.logs.LogLine;
import java.time.Instant;
import java.util.List;

/// What tells whether etcd would come up after the next boot, besides its settings.
///
/// - `failures`: the last lines of the starts that failed in the first minutes of this boot, and systemd's lines
///   about the limits that etcd has run into in the last week. The oldest is first. A busy log has long lost these
/// lines.
/// - `mounts`: the file systems with etcd's data and those that they need, except the root file system
/// - `isKubeletDisabled`: true only where kubelet runs etcd, and is known not to start at boot
public record BootFacts(List<LogLine> failures, List<Mount> mounts, boolean isKubeletDisabled) {
    public static final BootFacts UNKNOWN = new BootFacts(List.of(), List.of(), false);

    public BootFacts {
        failures = List.copyOf(failures);
        mounts = List.copyOf(mounts);
    }

    /// `since` is by the host's clock.
    public record Mount(String mountPoint, Instant since, MountAtBoot atBoot) {

        /// Whether a boot mounts the same disk there again.
        public boolean isConfigured() {
            return atBoot.outcome() == MountAtBoot.Outcome.MOUNTED;
        }
    }
}
