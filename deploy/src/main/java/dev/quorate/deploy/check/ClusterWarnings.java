package dev.quorate.deploy.check;

import dev.quorate.core.assessment.backups.V2Backups;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.host.ClockSkewDetector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.plan.Mask;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The warnings about one observation of a cluster: a line for each finding of the detectors. It adds only what no
/// detector reports, because it harms no client and would get in the way of a later repair. Pure.
record ClusterWarnings(ClusterState seen, List<Finding> findings) {

    List<CheckLine> lines() {
        var lines = new ArrayList<>(findings.stream().map(this::toLine).toList());
        checkOwnClock().ifPresent(lines::add);
        checkVersions().forEach(lines::add);
        new V2Backups(seen)
                .adviseBackup()
                .ifPresent(how -> lines.add(warn("clients have written v2 keys, and no snapshot contains those", how)));
        seen.hosts().forEach(host -> checkSpare(host).ifPresent(lines::add));
        return lines;
    }

    /// For `quorate init`, which reads no host: only the versions, the learners, and the members without an endpoint.
    static List<CheckLine> checkMemberList(ClusterState seen) {
        var odd = TrustedMemberList.of(seen).members().stream()
                .filter(member -> member.learner() || !seen.asked(member))
                .toList();
        var findings = Findings.detect(seen).stream()
                .filter(finding -> odd.stream().anyMatch(member -> finding.isOn(member.address())));
        return new ClusterWarnings(seen, findings.toList()).lines();
    }

    /// A member without an endpoint only seems to be down, so its cure is in the configuration.
    private CheckLine toLine(Finding finding) {
        var line = CheckLine.of(seen.name(), finding);
        var lacksEndpoint = TrustedMemberList.of(seen).members().stream()
                .filter(member -> member.started() && !seen.asked(member) && finding.isOn(member.address()))
                .anyMatch(member -> finding.layer() == Layer.UNKNOWN || member.learner());
        var cure = "add its client URL to clusters." + seen.name() + ".endpoints; without it the member counts as down";
        return lacksEndpoint ? new CheckLine(line.level(), line.what(), cure, line.causes(), List.of()) : line;
    }

    private Optional<CheckLine> checkOwnClock() {
        var hosts = ClockSkewDetector.findSkewedOnlyFromBot(seen);
        var what = "the clock on " + Amounts.list(hosts) + " differs from this machine's";
        return hosts.isEmpty()
                ? Optional.empty()
                : Optional.of(warn(what, "turn on time synchronization on both sides"));
    }

    /// Warns of a release that would spoil a repair. Those with bugs that strike at any time have a detector.
    private Stream<CheckLine> checkVersions() {
        var bug = VersionEffect.PROMOTION_NOT_SAVED;
        return seen.answered().stream()
                .map(view -> view.status().version())
                .filter(bug::in)
                .distinct()
                .sorted()
                .map(version -> warn("etcd " + version + " " + bug.effect() + " (" + bug.source() + ")", bug.remedy()));
    }

    /// The detectors judge the units of members only.
    private Optional<CheckLine> checkSpare(HostView host) {
        var at = host.address();
        if (TrustedMemberList.voterHosts(seen).contains(at)
                || TrustedMemberList.of(seen).members().stream().anyMatch(member -> member.isAt(at))
                || findings.stream().anyMatch(finding -> finding.isOn(at))) {
            return Optional.empty();
        }
        return host.unit().flatMap(unit -> {
            var name = unit.name() + " on the spare host " + at;
            if (unit.masked()) {
                return Optional.of(warn(
                        name + " is masked", "find out who masked it; as root, `" + Mask.lift(unit) + "` unmasks it"));
            }
            if (unit.crashLoops()) {
                return Optional.of(
                        warn(name + " is in a crash loop", "read `journalctl -u " + unit.name() + "` there"));
            }
            var reload = "read the change, then run `sudo systemctl daemon-reload` there";
            return Optional.of(warn(name + " has changed, and systemd has not reloaded it", reload))
                    .filter(_ -> unit.needsReload());
        });
    }

    private CheckLine warn(String what, String instead) {
        return CheckLine.warn("cluster " + seen.name() + ": " + what, instead);
    }
}
