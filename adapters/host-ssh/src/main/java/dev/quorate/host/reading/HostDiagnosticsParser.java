package dev.quorate.host.reading;

import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.hosts.BootFacts;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.EtcdProcess;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.cluster.hosts.HostLookups;
import dev.quorate.core.cluster.hosts.HostTimes;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.redaction.Redactor;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Turns the report of examine.sh into values. A part that is missing or malformed is left out.
public record HostDiagnosticsParser(ScriptOutput report, Redactor redaction) {
    private static final String NUMBER = "(\\d{1,18})";
    private static final int KIB = 1024;

    /// Block size, blocks, free blocks, inodes and free inodes; on a second line the mount point, device and options.
    private static final Pattern DISK_LINE = Pattern.compile((NUMBER + "\\s").repeat(5) + "(/\\S*) (\\S+) (\\S+)");

    private static final Pattern RESERVED_LINE = Pattern.compile("^" + NUMBER + " (/\\S*)$");
    private static final Pattern PART_LINE =
            Pattern.compile("^(DATABASE|WAL|RAFT_SNAPSHOTS|SET_ASIDE) " + NUMBER + " (/\\S*)$");
    private static final Pattern FILE_LINE = Pattern.compile("(?m)^" + NUMBER + " (/.{1,300})$");
    private static final Pattern DATED_FILE_LINE = Pattern.compile("(?m)^(\\d{1,11}) " + NUMBER + " (/.{1,300})$");
    private static final Pattern ACCESS_LINE =
            Pattern.compile("(?m)^(READ|ENTER|RUN|WRITE) (ALLOWED|DENIED|MISSING) (\\d{1,11}) (/[\\w./@:+-]{1,300})$");
    private static final String PATH = "/[\\w./@:+-]{1,300}";
    private static final Pattern SETTING_LINE = Pattern.compile("(?m)^(\\d{1,6}) ([\\w.=-]{1,100})$");
    private static final Pattern WORKING_DIRECTORY_LINE = Pattern.compile("(?m)^WorkingDirectory=(" + PATH + ")$");
    private static final Pattern LIMIT_LINE = Pattern.compile("(?m)^([A-Za-z.]{1,20})=" + NUMBER + "$");
    private static final Pattern ADDRESS = Pattern.compile(" inet6? ([0-9a-f.:]{2,45})");
    private static final Pattern LISTENER =
            Pattern.compile(":(\\d{1,5}) .*?users:\\(\\(\"([^\"]{1,64})\",pid=" + NUMBER);

    public HostExam parse(Map<Role, String> certificateFiles) {
        var lines = new HostLogParser(report, redaction).parseLines();
        var certificates = parseCertificates(certificateFiles);
        var disks = report.values("disk").stream()
                .distinct()
                .flatMap(disk -> parseDisk(disk).stream())
                .toList();
        var files = parseFiles(String.join("\n", report.values("files")));
        var addresses =
                findMatches(ADDRESS, "addresses").map(found -> found.group(1)).toList();
        return HostExam.ofLog(lines)
                .withCertificates(certificates)
                .withDisks(disks)
                .withFiles(files)
                .withMemory(parseMemory())
                .withProcess(parseProcess())
                .withAddresses(addresses)
                .withListeners(parseListeners())
                .withTimeline(parseTimes())
                .withConnections(SocketStatsParser.parse(report.text("connections")))
                .withLookups(parseLookups())
                .withBoot(parseBoot())
                .lacking(parseUnread());
    }

    /// The parts in which a command timed out. If the script was cut short, also its last part and all later ones.
    private Set<HostExam.Part> parseUnread() {
        var begun = report.values("reading");
        var last = begun.isEmpty() ? "" : begun.getLast();
        var parts = HostExam.UNREAD.unread();
        return Stream.concat(
                        parts.stream().filter(part -> report.values("late").contains(part.name())),
                        parts.stream().dropWhile(part -> !part.name().equals(last)))
                .collect(Collectors.toSet());
    }

    private BootFacts parseBoot() {
        var mounts = report.values("mount").stream()
                .distinct()
                .map(place -> new BootMountParser(place, report.sectionOrEmpty("mount", place)).parse());
        return new BootFacts(
                new HostLogParser(report, redaction).parseExcerpt("failures"),
                mounts.toList(),
                report.text("kubelet-enabled").equals("disabled"));
    }

    private List<HostExam.Listener> parseListeners() {
        return findMatches(LISTENER, "listeners")
                .map(found -> new HostExam.Listener(
                        Integer.parseInt(found.group(1)), parseGroup(found, 3), redaction.redactLine(found.group(2))))
                .distinct()
                .toList();
    }

    private HostLookups parseLookups() {
        return new HostLookups(
                findMatches(ACCESS_LINE, "access")
                        .map(found -> new HostLookups.PathAccess(
                                found.group(4),
                                HostLookups.Use.valueOf(found.group(1)),
                                HostLookups.Access.valueOf(found.group(2)),
                                Instant.ofEpochSecond(parseGroup(found, 3))))
                        .toList(),
                report.values("user").stream().findFirst().map("yes"::equals),
                report.values("unresolved"),
                report.values("setting-names").stream()
                        .flatMap(HostDiagnosticsParser::parseSettingLines)
                        .toList(),
                findMatches(WORKING_DIRECTORY_LINE, "unit-paths")
                        .map(found -> found.group(1))
                        .findFirst());
    }

    /// The first line is the file's path.
    private static Stream<HostLookups.SettingLine> parseSettingLines(String text) {
        var file = text.lines().findFirst().orElse("");
        return SETTING_LINE
                .matcher(file.matches(PATH) ? text : "")
                .results()
                .map(found -> new HostLookups.SettingLine(found.group(2), file, Integer.parseInt(found.group(1))));
    }

    private HostTimes parseTimes() {
        var files = new HashMap<String, HostTimes.File>();
        for (var file : findMatches(DATED_FILE_LINE, "setup").toList()) {
            var written = Instant.ofEpochSecond(parseGroup(file, 1));
            files.put(file.group(3), new HostTimes.File(written, parseGroup(file, 2)));
        }
        return new HostTimes(
                findSeconds("clock").flatMap(now -> findSeconds("age").map(age -> Instant.ofEpochSecond(now - age))),
                findSeconds("ready").map(Instant::ofEpochSecond),
                files,
                new HostLogParser(report, redaction).parseExcerpt("lifecycle"));
    }

    private Optional<Long> findSeconds(String key) {
        return findMatches(Pattern.compile("(?m)^ *(\\d{1,11})$"), key)
                .findFirst()
                .map(found -> parseGroup(found, 1));
    }

    private Map<Role, Symptoms.Certificate> parseCertificates(Map<Role, String> files) {
        var found = new EnumMap<Role, Symptoms.Certificate>(Role.class);
        files.forEach((role, path) -> {
            var pem = report.sectionOrEmpty("certificate-file", path).text("certificates");
            var inFile = Pattern.compile("(?=-----BEGIN )")
                    .splitAsStream(pem)
                    .flatMap(one -> SymptomsParser.parseCertificate(path, one).stream());
            var counting = role == Role.CLIENT_CA || role == Role.PEER_CA
                    ? inFile.max(Comparator.comparing(Symptoms.Certificate::until))
                    : inFile.findFirst();
            counting.ifPresent(certificate -> found.put(role, certificate.in(CertificateChain.parse(pem))));
        });
        return found;
    }

    private Optional<HostExam.FileSystem> parseDisk(String text) {
        var parts = DISK_LINE.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        var options = List.of(parts.group(8).split(",", -1));
        return Optional.of(new HostExam.FileSystem(
                redaction.redactLine(parts.group(6)),
                redaction.redactLine(parts.group(7)),
                parseGroup(parts, 1) * parseGroup(parts, 2),
                parseGroup(parts, 1) * parseGroup(parts, 3),
                parseGroup(parts, 4),
                parseGroup(parts, 5),
                options.contains("ro") || options.contains("emergency_ro"),
                parseFiles(report.sectionOrEmpty("largest-on", parts.group(6)).text("largest")),
                findMatches(RESERVED_LINE, "reserved")
                        .filter(found -> found.group(2).equals(parts.group(6)))
                        .mapToLong(found -> parseGroup(found, 1))
                        .findFirst()
                        .orElse(0),
                findMatches(PART_LINE, "part")
                        .filter(found -> found.group(3).equals(parts.group(6)))
                        .collect(Collectors.toMap(
                                found -> HostExam.DataPart.valueOf(found.group(1)),
                                found -> parseGroup(found, 2),
                                Long::sum))));
    }

    private List<HostExam.SizedFile> parseFiles(String text) {
        return FILE_LINE
                .matcher(text)
                .results()
                .map(file -> new HostExam.SizedFile(redaction.redactLine(file.group(2)), parseGroup(file, 1)))
                .toList();
    }

    private Optional<HostExam.Memory> parseMemory() {
        var limits = new TreeMap<String, Long>();
        findMatches(LIMIT_LINE, "limits").forEach(limit -> limits.put(limit.group(1), parseGroup(limit, 2)));
        return findNumber("memory", "MemTotal:")
                .flatMap(total -> findNumber("memory", "MemAvailable:")
                        .map(available -> new HostExam.Memory(total * KIB, available * KIB, limits)));
    }

    private Optional<EtcdProcess> parseProcess() {
        var resident = findNumber("process", "VmRSS:").orElse(0L) * KIB;
        var heap = findNumber("process", "RssAnon:").orElse(0L) * KIB;
        var open = findNumber("process", "open").orElse(0L);
        var mostOpen = findNumber("process", "Max open files").orElse(Long.MAX_VALUE);
        return findNumber("process", "Pid:")
                .flatMap(pid -> findNumber("process", "started")
                        .map(Instant::ofEpochSecond)
                        .map(at -> new EtcdProcess(
                                pid, parseProcessState(), at, resident, open, mostOpen, parseThrottling(), heap)));
    }

    private EtcdProcess.State parseProcessState() {
        if (findNumber("group", "frozen").orElse(0L) == 1) {
            return EtcdProcess.State.FROZEN;
        }
        return report.text("process").lines().anyMatch(line -> line.matches("State:\\s+[Tt] .*"))
                ? EtcdProcess.State.STOPPED
                : EtcdProcess.State.RUNNING;
    }

    /// `cpu.max` is the one line that consists of two numbers: the quota and the period.
    private Optional<HostExam.Throttling> parseThrottling() {
        return findMatches(Pattern.compile("(?m)^" + NUMBER + " ([1-9]\\d{0,17})$"), "group")
                .findFirst()
                .map(most -> new HostExam.Throttling(
                        (double) parseGroup(most, 1) / parseGroup(most, 2),
                        findNumber("group", "nr_periods").orElse(0L),
                        findNumber("group", "nr_throttled").orElse(0L)));
    }

    private Optional<Long> findNumber(String key, String name) {
        return findMatches(Pattern.compile("(?m)^" + name + "[ \\t]+" + NUMBER + "\\b"), key)
                .findFirst()
                .map(found -> parseGroup(found, 1));
    }

    private Stream<MatchResult> findMatches(Pattern pattern, String key) {
        return report.values(key).stream().flatMap(text -> pattern.matcher(text).results());
    }

    private static long parseGroup(MatchResult found, int group) {
        return Long.parseLong(found.group(group));
    }
}
