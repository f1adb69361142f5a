package dev.quorate.deploy.cli;

import dev.quorate.core.run.Checkpoint;
import dev.quorate.core.upgrade.Release;
import dev.quorate.deploy.record.RunList;
import dev.quorate.deploy.setup.Hints;
import dev.quorate.deploy.setup.Setup;
import dev.quorate.runbooks.provision.HostForm;
import dev.quorate.runbooks.provision.NewHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A parsed command line.
sealed interface Call {
    record Serve(Path config) implements Call {}

    record Rehearse(Path socket) implements Call {}

    /// `config` is empty where only `files` are to be checked.
    record Check(Optional<Path> config, List<Path> files, boolean json) implements Call {
        public Check {
            files = List.copyOf(files);
        }
    }

    /// An empty `cluster` means all configured clusters.
    record CheckUpgrade(Path config, Release to, Optional<String> cluster, boolean json) implements Call {}

    record Render(Path config, String cluster, NewHost host, boolean json, Optional<HostForm> form) implements Call {}

    /// If `socket` is empty, it comes from the configuration.
    record Chat(
            Path config,
            Optional<Path> socket,
            Optional<String> room,
            Optional<String> as,
            Optional<String> command,
            boolean json,
            boolean noWait,
            Optional<Duration> timeout)
            implements Call {}

    record RecordList(Path config, boolean json, RunList.Filter filter) implements Call {}

    record RecordShow(Path config, String run, boolean json) implements Call {}

    record RecordExport(Path config, String run, Format format) implements Call {
        /// How an export is written.
        public enum Format {
            MD,
            HTML,
            JSON
        }
    }

    /// An empty `file` means the store itself.
    record RecordVerify(Path config, Optional<Path> file, Optional<Checkpoint> witness) implements Call {}

    /// Demonstrates a complete member replacement on an in-memory cluster.
    record Tour() implements Call {}

    record CheckSyntax(Path config) implements Call {}

    /// `config` is empty where none was named.
    record Health(Optional<Path> config, Optional<String> cluster, Hints hints, boolean watch, boolean json)
            implements Call {}

    record Init(Optional<Path> config, Hints hints, Setup.Choices choices) implements Call {}

    record Version() implements Call {}

    /// `text` is the help that was asked for.
    record Help(String text) implements Call {}

    /// `line` says what does not fit and how to get help.
    record Misuse(String line) implements Call {}
}
