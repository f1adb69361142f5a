package dev.quorate.host.reading;

import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.host.script.ScriptArguments;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads from a report why etcd does not start. `directory` is the report's section on the data directory.
record SymptomsParser(ScriptOutput report, ScriptOutput directory) {
    /// A flag; a variable that is set to anything but itself; a file that is sourced.
    private static final Pattern SETTING = Pattern.compile("(?m)(?<![\\w-])--?[a-z][a-z0-9-]{2,60}(?![\\w-])"
            + "|(?<![\\w{])(ETCD_[A-Z_]{2,60})(?==(?!\"?\\$\\{?\\1\\b))"
            + "|(?<=(?:^|[\\s;])(?:\\.|source) \"?)(?=[\\w./-]*etcd)/[\\w./-]{1,200}");
    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*#.*");

    private static final Pattern DEVICE = Pattern.compile("[\\w./:=+\"\\[\\]@\\\\-]{1,300}");
    private static final Pattern MODE = Pattern.compile("[0-7]{1,4}");
    private static final Pattern HOST_NAME = Pattern.compile("[\\w.:*-]{1,253}");
    /// The write bits for group and others.
    private static final int NON_OWNER_WRITE = 022;

    Symptoms parse() {
        var unit = UnitParser.of(report.text("properties"));
        return new Symptoms(
                directory.values("absent-mount").stream()
                        .flatMap(line -> parseAbsentMount(line).stream())
                        .toList(),
                findFileOwners(),
                unit.map(UnitParser::lastResult).orElse(""),
                unit.map(UnitParser::startTimeoutSeconds).orElse(0L),
                SETTING.matcher(COMMENT.matcher(report.text("script")).replaceAll(""))
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.toCollection(TreeSet::new)),
                report.text("last-lines").lines().toList(),
                findCertificate(),
                List.of(),
                Optional.empty());
    }

    /// Uses the last certificate file in the report, because the setting that is read last wins.
    private Optional<Symptoms.Certificate> findCertificate() {
        return report.values("certificate-file").stream()
                .reduce((_, later) -> later)
                .filter(ScriptArguments::isPath)
                .flatMap(path -> parseCertificate(
                        path, report.sectionOrEmpty("certificate-file", path).text("certificate")));
    }

    static Optional<Symptoms.Certificate> parseCertificate(String path, String pem) {
        return CertificateChain.parse(pem).map(chain -> {
            var names = new TreeSet<>(chain.names());
            names.removeIf(HOST_NAME.asMatchPredicate().negate());
            return new Symptoms.Certificate(path, chain.from(), chain.until(), names, Optional.empty());
        });
    }

    /// Parses `yes DEVICE DIRECTORY UNIT`. The first word is `no` if the device is missing.
    private static Optional<Symptoms.AbsentMount> parseAbsentMount(String line) {
        var words = line.split(" ", -1);
        if (words.length != 4 || !DEVICE.matcher(words[1]).matches() || !ScriptArguments.isPath(words[2])) {
            return Optional.empty();
        }
        var mount = new Symptoms.AbsentMount(words[1].replace("\"", ""), words[2], words[3], words[0].equals("yes"));
        return words[3].isEmpty() || DEVICE.matcher(words[3]).matches() ? Optional.of(mount) : Optional.empty();
    }

    /// `stat` prints the directory's line, then one line per file with its mode and owner.
    private SortedSet<String> findFileOwners() {
        return directory
                .text("mode")
                .lines()
                .skip(1)
                .map(line -> line.split(" ", 3))
                .filter(SymptomsParser::isOwnerWriteOnly)
                .map(file -> file[1])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isOwnerWriteOnly(String[] file) {
        return file.length == 3
                && ScriptArguments.isUser(file[1])
                && MODE.matcher(file[0]).matches()
                && (Integer.parseInt(file[0], 8) & NON_OWNER_WRITE) == 0;
    }
}
