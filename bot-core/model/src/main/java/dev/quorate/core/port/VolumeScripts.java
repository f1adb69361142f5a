package dev.quorate.core.port;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Works on a member's data from a container that has mounted its volume. Only `change` changes anything. The other
/// methods match those of [HostReader]; `host` names the pod in messages.
///
/// A container does not see the processes of another, and on some file systems not even their locks. So the caller
/// must know from the pod's status that etcd is stopped.
public interface VolumeScripts {
    /// Returns the scripts for a member whose write-ahead log is in this directory; empty for the usual place.
    VolumeScripts withWalDirectory(String directory);

    Look look(ContainerShell shell, String dataDirectory, Duration deadline);

    /// Returns the text of a hook's script without secrets, from etcd's own container. A file that is not there has
    /// an empty text. Nothing is returned for one that cannot be read in full.
    Optional<String> readHook(ContainerShell shell, String path, Duration deadline);

    WalResult readWal(ContainerShell shell, Address host, String dataDirectory, Duration deadline);

    WalResult readWalInUse(ContainerShell shell, Address host, String dataDirectory, Duration deadline);

    Shared hasWalEntry(ContainerShell shell, String dataDirectory, LogEntry entry, Duration deadline);

    Optional<DatabaseEnd> readSetAsideDatabase(ContainerShell shell, String directory, Duration deadline);

    /// Tries `MovableData` and `Space`. Any other probe is `Untried`.
    Map<Probe, Probe.Result> probe(ContainerShell shell, List<Probe> probes, Duration deadline);

    /// Runs an action on the data directory. RestoreData only moves into place what RunRestoreTool has made.
    CallOutcome change(ContainerShell shell, Action.OnHost action, Duration deadline);

    sealed interface Look {}

    record Seen(DataDirectory data, long freeBytes, long memberBytes) implements Look {}

    /// `why` is one clause.
    record NotSeen(String why) implements Look {}
}
