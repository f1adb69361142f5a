package dev.quorate.core.question;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.HostFinder;
import dev.quorate.core.detect.reboot.RebootCode;
import dev.quorate.core.detect.reboot.RebootGate;
import dev.quorate.core.detect.reboot.RebootReason;
import dev.quorate.core.detect.reboot.RebootVerdict;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A part of any answer about a member that must not go down. People reboot hosts without the bot, and "I found
/// nothing wrong there" reads like a permission. It is the first part for somebody who speaks of a stop, and otherwise
/// the last. [RebootGate] decides.
///
/// What the gate could not check is no warning, because only `check reboot` observes enough for a yes. Neither is the
/// next start of a member that is down already, unless it would cost data.
public record RebootWarning(List<Address> hosts, RebootReason reason, ClusterState seen) {
    public RebootWarning {
        hosts = List.copyOf(hosts);
    }

    /// Returns the warnings about those of the named members that have one. Hosts with one kind of objection to the
    /// same quorum share a warning.
    public static List<RebootWarning> of(List<Target> named, ClusterState seen) {
        var hosts = named.stream()
                .flatMap(target -> HostFinder.findMeant(seen, target).stream())
                .distinct();
        var warnings = new ArrayList<RebootWarning>();
        hosts.forEach(host -> findObjection(host, seen).ifPresent(reason -> {
            if (!warnings.isEmpty() && warnings.getLast().reason().equals(reason) && isAboutCluster(reason)) {
                var all = new ArrayList<>(warnings.removeLast().hosts());
                all.add(host);
                warnings.add(new RebootWarning(all, reason, seen));
            } else {
                warnings.add(new RebootWarning(List.of(host), reason, seen));
            }
        }));
        return warnings;
    }

    /// Answers the question, and adds the warnings about its member and the `others`. `check reboot` needs none.
    public static Report answer(
            Question question, Optional<Target> member, List<Target> others, ClusterState seen, Planner planner) {
        var report = question.answer(member, seen, planner);
        return question instanceof RebootQuestion
                ? report
                : addTo(report, Stream.concat(member.stream(), others.stream()).toList(), seen);
    }

    /// Returns the report with the warnings about the named members at its end, unless it has them already. A table
    /// is only laid out as one if nothing follows it.
    public static Report addTo(Report report, List<Target> named, ClusterState seen) {
        var rows = new ArrayList<>(report.rows());
        var end = rows.size();
        while (end > 1 && rows.get(end - 1).style() == Report.Style.COLUMNS) {
            end--;
        }
        var missing = of(named, seen).stream()
                .filter(warning -> !report.rows().containsAll(warning.rows()))
                .flatMap(warning -> Stream.of(
                        Report.Row.GAP, Report.Row.headline(warning.headline()), Report.Row.text(warning.why())));
        rows.addAll(end, missing.toList());
        return report.withRows(rows);
    }

    /// Returns the report below the warnings about the named members.
    public static Report putFirst(Report report, List<Target> named, ClusterState seen) {
        var rows = of(named, seen).stream().flatMap(warning -> warning.rows().stream());
        return report.withRows(Stream.concat(rows, report.rows().stream()).toList());
    }

    /// Whether etcd answers on the host, or a member there votes.
    public static boolean isUp(Address host, ClusterState seen) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                ? seen.isServingAt(host)
                        || clear.members().stream().anyMatch(member -> member.isAt(host) && clear.healthy(member))
                : seen.findAnswerAt(host).isPresent();
    }

    private static Optional<RebootReason> findObjection(Address host, ClusterState seen) {
        var verdict = RebootGate.judge(host, seen).allowingUnchecked();
        var isUp = isUp(host, seen);
        return verdict.reasons().stream()
                .filter(verdict::isBlockedBy)
                .filter(reason -> isUp || reason.code() == RebootCode.ONLY_COPY)
                .findFirst();
    }

    private static boolean isAboutCluster(RebootReason reason) {
        return reason.code() == RebootCode.LOSES_QUORUM
                || reason.code() == RebootCode.NO_QUORUM
                || reason.code() == RebootCode.PLAN_UNDER_WAY;
    }

    /// Whether the quorum depends on these hosts only because other members are missing.
    public boolean isAboutLastVotes() {
        return reason.code() == RebootCode.LOSES_QUORUM;
    }

    /// Whether the quorum is at stake only because other members run on the same host.
    public boolean isAboutNeighbors() {
        return reason.code() == RebootCode.SHARED_HOST;
    }

    /// For any other reason, the cure may well be a plan that stops or restarts this member.
    public String headline() {
        return (isAboutLastVotes() ? "Do not reboot, restart or stop " : "Do not reboot ")
                + hosts.stream().map(Address::value).collect(Collectors.joining(" or ")) + " now.";
    }

    public String inOneLine() {
        return headline() + " " + why();
    }

    List<Report.Row> rows() {
        return List.of(Report.Row.headline(headline()), Report.Row.text(why()), Report.Row.GAP);
    }

    private String why() {
        return new RebootText(new RebootVerdict(hosts.getFirst(), List.of(reason), true), seen).describe(reason);
    }
}
