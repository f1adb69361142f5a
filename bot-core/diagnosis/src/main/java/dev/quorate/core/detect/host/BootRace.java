package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.SystemdUnit;
import dev.quorate.core.cluster.logs.FatalLine;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.remedy.Cure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A start that failed because the boot ran it too early. What it lacked is there by the time somebody looks, so the
/// fault seems mended, and it returns with the next boot.
///
/// - `lacked`: a clause, such as "the host had the address 10.0.1.1"
/// - `needs`: the line of a unit that makes systemd wait for it
record BootRace(ObservedHost host, UnitFacts unit, LogLine failure, String lacked, List<String> needs) {
    private static final Duration BOOT_SPAN = Duration.ofMinutes(5);

    /// The time of the boot is known to a second or two.
    private static final Duration BOOT_MARGIN = Duration.ofSeconds(3);

    private static final List<String> NETWORK = List.of("Wants=network-online.target", "After=network-online.target");

    /// Empty if systemd went on trying until it worked, or if the unit has been changed since.
    static Optional<BootRace> find(ObservedHost host) {
        var booted = host.bootTime().orElse(null);
        var unit = host.unit()
                .filter(found -> found.supervisor() instanceof SystemdUnit && !found.masked())
                .orElse(null);
        if (booted == null || unit == null) {
            return Optional.empty();
        }
        var log = new StartLog(host.bootFacts().failures().stream()
                .filter(line -> line.at().isAfter(booted.minus(BOOT_MARGIN))
                        && line.at().isBefore(booted.plus(BOOT_SPAN)))
                .toList());
        if (retriesFailures(unit) && log.find(StoppedUnitCause.START_LIMIT_LINE).isEmpty()) {
            return Optional.empty();
        }
        return findLateAddress(host, unit, log)
                .or(() -> findLateDisk(host, unit, log))
                .or(() -> findLateName(host, unit, log))
                .or(() -> findLateFile(host, unit, log))
                .filter(race -> !host.hasNewSettingsSince(race.failure().at()));
    }

    private static Optional<BootRace> findLateAddress(ObservedHost host, UnitFacts unit, StartLog log) {
        return log.find(PortOrLockCause.BAD_ADDRESS_LINE)
                .filter(line -> host.addresses().contains(line.group(1)))
                .map(line ->
                        new BootRace(host, unit, line.line(), "the host had its address " + line.group(1), NETWORK));
    }

    /// The directory below a mount point usually belongs to root, or lacks the data directory.
    private static Optional<BootRace> findLateDisk(ObservedHost host, UnitFacts unit, StartLog log) {
        return log.find(MissingFileCause.DATA_DENIED_LINE)
                .flatMap(line -> host.bootFacts().mounts().stream()
                        .filter(mount -> mount.isConfigured()
                                && !mount.since()
                                        .plusSeconds(1)
                                        .isBefore(line.line().at()))
                        .findFirst()
                        .map(mount -> new BootRace(
                                host,
                                unit,
                                line.line(),
                                mount.mountPoint() + " was mounted",
                                List.of("RequiresMountsFor=" + mount.mountPoint()))));
    }

    /// Only a start that has worked since shows that the name resolves now.
    private static Optional<BootRace> findLateName(ObservedHost host, UnitFacts unit, StartLog log) {
        return FatalLine.in(log.lines())
                .flatMap(fatal -> new StartLog(List.of(fatal)).find(DnsFailureCause.LOOKUP_ERROR_LINE))
                .filter(_ -> host.isUp())
                .map(line -> new BootRace(host, unit, line.line(), "the host could resolve " + line.group(1), NETWORK));
    }

    /// A boot empties /run, so whatever has put the file there has to do that each time.
    private static Optional<BootRace> findLateFile(ObservedHost host, UnitFacts unit, StartLog log) {
        return log.find(MissingFileCause.NO_FILE_LINE)
                .filter(line -> line.group(1).matches("(/var)?/run/.*"))
                .filter(line -> host.isUp() || host.lookups().allowsPath(line.group(1)))
                .map(line -> new BootRace(host, unit, line.line(), line.group(1) + " was there", List.of()));
    }

    private static boolean retriesFailures(UnitFacts unit) {
        return unit.restart().equals("always") || unit.restart().equals("on-failure");
    }

    /// One sentence.
    String describe() {
        return "At the last boot of " + host.address() + ", etcd was started before " + lacked
                + ", and systemd gave up on it.";
    }

    /// One sentence, for an answer whose next step is the start.
    String describePrevention() {
        return "Every boot can fail in this way, until " + unit.name() + " "
                + (needs.isEmpty() ? "keeps trying" : "has " + needs.getLast() + " and keeps trying")
                + ". When etcd is up, `diagnose` gives the commands for that.";
    }

    /// Waiting alone is not enough: network-online.target may not wait for the address that etcd needs.
    Cure prevention() {
        var lines = new ArrayList<>(List.of("[Unit]"));
        lines.addAll(needs);
        lines.addAll(List.of("StartLimitIntervalSec=0", "[Service]", "RestartSec=5"));
        if (!retriesFailures(unit)) {
            lines.add("Restart=on-failure");
        }
        return new Cure.ByHand(
                "On " + host.address() + ", let the unit " + (needs.isEmpty() ? "" : "wait for that, and ")
                        + "try again until etcd starts. This restarts nothing.",
                HostCures.dropInCommands(unit, "boot-order", lines));
    }
}
