package dev.quorate.core.detect.host;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.cluster.hosts.HostLookups;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.SettingEdit;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.settings.FlagKind;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A start fails over something that the host lacks: a file, a user, the program or its image.
public final class MissingFileCause implements HostCause {
    static final LogPattern OPEN_DENIED_LINE = LogPattern.of("open " + StartLog.PATH_REGEX + ": permission denied");
    static final LogPattern NO_FILE_LINE = LogPattern.of("open " + StartLog.PATH_REGEX + ": no such file or directory");
    static final LogPattern NO_ENV_FILE_LINE = LogPattern.of("Failed to load environment files");
    private static final LogPattern BAD_KEY_PAIR_LINE = LogPattern.of(
                    "tls: failed to find .{0,60}PEM .{0,120}",
                    "tls: found a certificate rather than a key",
                    "tls: private key(?: type)? does not match")
            .orFrom("Go v1.26.8 crypto/tls/tls.go", "tls: failed to parse private key");
    private static final LogPattern HALF_PAIR_LINE =
            LogPattern.of("KeyFile and CertFile must both be present", "TLS key/cert .{0,40} must be provided");
    static final LogPattern NO_USER_LINE = LogPattern.of("status=217/USER");
    static final LogPattern SPAWN_ERROR_LINE =
            LogPattern.of("Failed at step ([A-Z_]{2,30}) spawning " + StartLog.PATH_REGEX + ":");
    static final LogPattern CHDIR_ERROR_LINE = LogPattern.of("status=200/CHDIR", "Failed at step CHDIR");
    private static final LogPattern NAMESPACE_ERROR_LINE =
            LogPattern.of("status=226/NAMESPACE", "Failed at step NAMESPACE");
    private static final LogPattern NAMESPACE_PATH_LINE = LogPattern.of(
            "Failed to set up mount namespacing: (?:/run/systemd/unit-root)?" + StartLog.PATH_REGEX + ": No such file");
    private static final LogPattern EXEC_FORMAT_LINE = LogPattern.of("[Ee]xec format error");
    private static final LogPattern BAD_ARCH_LINE = LogPattern.from(
                    "etcd v3.4.23 etcdmain/etcd.go", "without ETCD_UNSUPPORTED_ARCH=\\w+ set")
            .orFrom("etcd v3.6.14 server/etcdmain/etcd.go", "ETCD_UNSUPPORTED_ARCH is not set");
    private static final LogPattern NO_IMAGE_LINE = LogPattern.from(
                    "Docker", "pull access denied", "manifest unknown", "No such image")
            .orFrom("Podman", "image not known", "initializing source docker:");
    static final LogPattern DATA_DENIED_LINE = LogPattern.of(
            "cannot access data directory.{0,400}permission denied",
            "(?:failed to|cannot) open database.{0,400}permission denied",
            "failed to list data directory.{0,400}permission denied",
            "^error listing data dir",
            "mkdir /.{0,400}permission denied");
    private static final LogPattern OPENED_PATH = LogPattern.of("open " + StartLog.PATH_REGEX);
    private static final Code FILE_UNREADABLE = new Code("file-not-readable", Layer.HOST, Severity.WARNING);
    private static final Code FILE_MISSING = new Code("file-missing", Layer.HOST, Severity.WARNING);
    private static final Code KEY_MISMATCH = new Code("key-mismatch", Layer.HOST, Severity.WARNING);
    private static final Code CANNOT_RUN_PROGRAM = new Code("cannot-run-program", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        return detectBadProgram(host)
                .or(() -> detectBadFile(dropDataDirErrors(host)))
                .or(() -> detectDeniedData(host));
    }

    /// A file that is missing from the data directory is no fault of the host: a new member gets all of them.
    private static ObservedHost dropDataDirErrors(ObservedHost host) {
        var own = Stream.of(
                        host.data().map(DataDirectory::path),
                        host.unit().flatMap(unit -> unit.setting("ETCD_DATA_DIR")),
                        host.unit().flatMap(unit -> unit.setting("ETCD_WAL_DIR")))
                .flatMap(Optional::stream)
                .filter(path -> !path.isEmpty())
                .toList();
        var log = host.lastStart()
                .filter(line -> OPENED_PATH
                        .findAll(line)
                        .map(found -> found.group(1))
                        .noneMatch(file -> file.contains("/member/")
                                || own.stream().anyMatch(path -> (file + "/").startsWith(path + "/"))));
        return new ObservedHost(host.seen(), host.health(), host.view(), log);
    }

    private static Optional<Finding> detectBadFile(ObservedHost host) {
        var errors = new StartErrorMatcher(host);
        var cures = new HostCures(host);
        var pairs = TlsKeyPairs.of(host);
        var files = host.unit()
                .map(unit -> String.join(" and ", unit.environmentFiles()))
                .filter(names -> !names.isEmpty())
                .orElse("the file that EnvironmentFile= names");
        return detectUnreadableFile(host)
                .or(() -> errors.findHostFault(
                        NO_ENV_FILE_LINE,
                        FILE_MISSING,
                        "systemd cannot read a file with its settings",
                        "put back " + files))
                .or(() -> errors.find(
                        BAD_KEY_PAIR_LINE,
                        KEY_MISMATCH,
                        line -> pairs.explainError(line.group(0)),
                        line -> cures.repairByHand(
                                pairs.adviseOnError(line.group(0), cures.settings()), pairs.compareCommands())))
                .or(() -> errors.findBadSetting(
                        HALF_PAIR_LINE,
                        KEY_MISMATCH,
                        "a port with TLS lacks the setting for its certificate or for its key",
                        settings -> adviseOnHalfPair(host, settings)));
    }

    private static SettingEdit adviseOnHalfPair(ObservedHost host, HostSettings settings) {
        var pairs = Stream.of(
                List.of(AdvisedSetting.CERT_FILE, AdvisedSetting.KEY_FILE),
                List.of(AdvisedSetting.PEER_CERT_FILE, AdvisedSetting.PEER_KEY_FILE));
        return pairs.filter(pair -> pair.stream().anyMatch(half -> hasFile(host, half.flag())))
                .flatMap(List::stream)
                .filter(half -> !hasFile(host, half.flag()))
                .map(half -> settings.set(half, "PATH"))
                .reduce(SettingEdit::and)
                .map(edit -> edit.withSuffix(", with the file's path for PATH"))
                .orElseGet(() ->
                        settings.edit("set both cert-file and key-file, and both peer-cert-file and peer-key-file,"));
    }

    private static boolean hasFile(ObservedHost host, String flag) {
        return host.hasUnit(unit -> new TlsFiles(unit).findPath(flag).isPresent());
    }

    /// etcd logs only the first file that it cannot open. Where the host shows them, all are named.
    private static Optional<Finding> detectUnreadableFile(ObservedHost host) {
        var errors = new StartErrorMatcher(host);
        var cures = new HostCures(host);
        var now = host.lookups();
        if (!now.deniedPaths().isEmpty() || !now.missingPaths().isEmpty()) {
            var code = now.deniedPaths().isEmpty() ? FILE_MISSING : FILE_UNREADABLE;
            return errors.find(OPEN_DENIED_LINE, code, _ -> describeUnreadable(host), _ -> adviseFileAccess(host))
                    .or(() -> errors.find(
                            NO_FILE_LINE, code, _ -> describeUnreadable(host), _ -> adviseFileAccess(host)));
        }
        return errors.find(
                        OPEN_DENIED_LINE,
                        FILE_UNREADABLE,
                        line -> now.allowsPath(line.group(1))
                                ? "it was denied access to " + line.group(1) + ", which its user may read now"
                                : host.etcdUser() + " may not open " + line.group(1),
                        line -> adviseOnDenial(host, line.group(1)))
                .or(() -> errors.find(
                        NO_FILE_LINE,
                        FILE_MISSING,
                        line -> now.allowsPath(line.group(1))
                                ? "it did not find " + line.group(1) + ", which is there now"
                                : "there is no " + line.group(1),
                        line -> cures.editSettings(settings -> now.allowsPath(line.group(1))
                                ? settings.locateDirective("ProtectHome=")
                                        .edit("check whether a setting such as ProtectHome= or PrivateTmp= hides"
                                                + " that file,")
                                : adviseOnMissingFile(host, settings, line.group(1), "put that file back"))));
    }

    private static SettingEdit adviseOnMissingFile(
            ObservedHost host, HostSettings settings, String path, String putBack) {
        return FlagKind.listAllFlags().stream()
                .filter(flag ->
                        host.hasUnit(unit -> new TlsFiles(unit).findPath(flag).equals(Optional.of(path))))
                .map(flag -> settings.locate(flag).change("correct"))
                .reduce(SettingEdit::and)
                .orElseGet(() -> settings.edit("correct the setting that names it"))
                .withPrefix(putBack + ", or ");
    }

    private static List<Cure> adviseOnDenial(ObservedHost host, String path) {
        var cures = new HostCures(host);
        var allow = "let the user " + host.etcdUser()
                + " read that file, and check that it may enter each directory above it";
        return host.lookups().allowsPath(path)
                ? cures.repairByHand(
                        "check what SELinux, AppArmor and the unit's sandbox allow", command("ls -lZ", path))
                : cures.repairByHand(allow, "setfacl -m u:" + host.etcdUser() + ":r " + path, "namei -l " + path);
    }

    private static String describeUnreadable(ObservedHost host) {
        var now = host.lookups();
        var clauses = new ArrayList<String>();
        if (!now.deniedPaths().isEmpty()) {
            clauses.add(host.etcdUser() + " may not open " + Amounts.list(now.deniedPaths()));
        }
        if (!now.missingPaths().isEmpty()) {
            clauses.add("there is no " + String.join(" and no ", now.missingPaths()));
        }
        return String.join(", and ", clauses);
    }

    private static List<Cure> adviseFileAccess(ObservedHost host) {
        var now = host.lookups();
        var cures = new HostCures(host);
        if (now.deniedPaths().isEmpty()) {
            return cures.editSettings(settings ->
                    adviseOnMissingFile(host, settings, now.missingPaths().getFirst(), "put back what is missing"));
        }
        var repair = (now.missingPaths().isEmpty() ? "" : "put back what is missing, and ") + "give the user "
                + host.etcdUser() + " access, with chown or with setfacl from the package acl";
        var commands = Stream.concat(
                grantCommand(host, HostLookups.Use.ENTER, "x"), grantCommand(host, HostLookups.Use.READ, "r"));
        return cures.repairByHand(repair, commands.toArray(String[]::new));
    }

    private static Stream<String> grantCommand(ObservedHost host, HostLookups.Use use, String right) {
        var paths = host.lookups().findPaths(use, HostLookups.Access.DENIED);
        return paths.isEmpty()
                ? Stream.empty()
                : Stream.of("setfacl -m u:" + host.etcdUser() + ":" + right + " " + String.join(" ", paths));
    }

    /// A wrong owner is a matter for [WrongOwnerCause].
    private static Optional<Finding> detectDeniedData(ObservedHost host) {
        var errors = new StartErrorMatcher(host);
        var check = "check the modes, the owners and the SELinux labels of the data directory and its parents";
        if (WrongOwnerCause.isLeftToPlan(host)) {
            return Optional.empty();
        }
        return host.data()
                .map(DataDirectory::path)
                .flatMap(path -> errors.findHostFault(
                        DATA_DENIED_LINE,
                        FILE_UNREADABLE,
                        "it was denied access to " + path,
                        check,
                        command("namei -l", path + "/member/snap/db"),
                        command("ls -ldZ", path)));
    }

    private static Optional<Finding> detectBadProgram(ObservedHost host) {
        var errors = new StartErrorMatcher(host);
        var cures = new HostCures(host);
        return detectMissingForUnit(host)
                .or(() -> errors.findHostFault(
                        EXEC_FORMAT_LINE,
                        CANNOT_RUN_PROGRAM,
                        "its program is damaged, or built for another CPU architecture",
                        "install the etcd or the image that is built for this CPU",
                        "uname -m"))
                .or(() -> errors.findBadSetting(
                        BAD_ARCH_LINE,
                        CANNOT_RUN_PROGRAM,
                        "this version does not officially support the host's CPU architecture",
                        settings -> settings.setVariable("ETCD_UNSUPPORTED_ARCH", "ARCH")
                                .withSuffix(", with the architecture that the log names for ARCH")))
                .or(() -> errors.find(
                        SPAWN_ERROR_LINE,
                        CANNOT_RUN_PROGRAM,
                        line -> "systemd cannot run " + line.group(2) + " (step " + line.group(1) + ")",
                        line -> cures.repairByHand(
                                "install that program, or make it executable", command("ls -lL", line.group(2)))))
                .or(() -> errors.findBadSetting(
                        NO_IMAGE_LINE,
                        CANNOT_RUN_PROGRAM,
                        "its image cannot be pulled",
                        settings -> settings.locateDirective("ExecStart=")
                                .edit("pull or load the image, or correct its name")));
    }

    /// systemd gives up before it runs etcd. Whatever removed a user or a directory may have removed the data too.
    private static Optional<Finding> detectMissingForUnit(ObservedHost host) {
        var errors = new StartErrorMatcher(host);
        var user = ShellWords.quote(host.etcdUser());
        var directory = host.lookups().workingDirectory();
        var meaning = host.data()
                .filter(_ -> !host.hasWal()
                        && host.isMember()
                        && host.findUnstartedMember().isEmpty())
                .map(data -> "The member's data is gone too: " + data.path() + " has no write-ahead log. Repair the"
                        + " host first, because a new member would fail in the same way.")
                .orElse(HostCures.DATA_IS_FINE);
        return errors.find(
                        NO_USER_LINE,
                        CANNOT_RUN_PROGRAM,
                        _ -> "its unit runs it as the user " + host.etcdUser() + ", and the host has no such user",
                        meaning,
                        _ -> adviseCreating(
                                host,
                                "the user " + host.etcdUser(),
                                "User=",
                                List.of(
                                        "groupadd --system --force " + user,
                                        "useradd --system --shell /bin/false --gid " + user + " " + user)))
                .or(() -> errors.find(
                        CHDIR_ERROR_LINE,
                        CANNOT_RUN_PROGRAM,
                        _ -> "systemd cannot enter the unit's working directory"
                                + directory.map(" "::concat).orElse(""),
                        meaning,
                        _ -> host.lookups()
                                        .findPaths(HostLookups.Use.ENTER, HostLookups.Access.DENIED)
                                        .isEmpty()
                                ? adviseDirectory(host, directory, "WorkingDirectory=")
                                : adviseFileAccess(host)))
                .or(() -> errors.find(
                        NAMESPACE_ERROR_LINE,
                        CANNOT_RUN_PROGRAM,
                        _ -> "systemd cannot set up the unit's mounts",
                        meaning,
                        _ -> adviseDirectory(
                                host,
                                host.lastStart().find(NAMESPACE_PATH_LINE).map(line -> line.group(1)),
                                "ReadWritePaths=")));
    }

    /// `install` would change the owner of a directory that exists.
    private static List<Cure> adviseDirectory(ObservedHost host, Optional<String> path, String directive) {
        var command = path.map(ShellWords::quote)
                .map(word -> "test -e " + word + " || install -d -m 700 -o " + ShellWords.quote(host.etcdUser()) + " "
                        + word);
        var directory = "the directory " + path.orElse("that " + directive + " names");
        return adviseCreating(
                host,
                directory + " for the user " + host.etcdUser(),
                directive,
                command.stream().toList());
    }

    private static List<Cure> adviseCreating(ObservedHost host, String what, String directive, List<String> commands) {
        var cures = new HostCures(host);
        var correction =
                cures.settings().locateDirective(directive).change("correct").toClause();
        return cures.repairByHand(
                "create " + what + (commands.isEmpty() ? "" : " with the commands below")
                        + ". Or, if that name is wrong, " + correction,
                commands.toArray(String[]::new));
    }
}
