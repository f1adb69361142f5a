package dev.quorate.core.cluster.hosts;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What etcd's settings name, as the host finds it now. What was not looked up has no entry.
///
/// - `paths`: of an etcd that is not up, the files that its start opens and the directories above them
/// - `hasUser`: whether the unit's user exists
/// - `unresolved`: the names in its advertised client URLs that the host cannot resolve. If its log shows a
///   failed lookup, also those of its peers
/// - `settingLines`: where its files set something, in the order in which a later line overrides an earlier one
/// - `workingDirectory`: the unit's `WorkingDirectory=`
public record HostLookups(
        List<PathAccess> paths,
        Optional<Boolean> hasUser,
        List<String> unresolved,
        List<SettingLine> settingLines,
        Optional<String> workingDirectory) {
    public static final HostLookups NONE =
            new HostLookups(List.of(), Optional.empty(), List.of(), List.of(), Optional.empty());

    public HostLookups {
        paths = List.copyOf(paths);
        unresolved = List.copyOf(unresolved);
        settingLines = List.copyOf(settingLines);
    }

    /// `name` is a variable, a flag with two dashes, a key as `block.key`, or a unit's directive with its `=`.
    public record SettingLine(String name, String file, int line) {}

    /// What the path's own owner, mode and ACL allow etcd's user. `changed` is its ctime.
    public record PathAccess(String path, Use use, Access access, Instant changed) {}

    public enum Use {
        READ,
        ENTER,
        RUN,
        WRITE
    }

    public enum Access {
        ALLOWED,
        DENIED,
        MISSING
    }

    public List<String> findPaths(Use use, Access access) {
        return paths.stream()
                .filter(one -> one.use() == use && one.access() == access)
                .map(PathAccess::path)
                .distinct()
                .sorted()
                .toList();
    }

    /// The directories that etcd's user may not enter, and then the files that it may not read.
    public List<String> deniedPaths() {
        return Stream.of(Use.ENTER, Use.READ)
                .flatMap(use -> findPaths(use, Access.DENIED).stream())
                .toList();
    }

    public List<String> missingPaths() {
        return findPaths(Use.READ, Access.MISSING);
    }

    public boolean allowsPath(String path) {
        return paths.stream().anyMatch(one -> one.path().equals(path) && one.access() == Access.ALLOWED);
    }
}
