package dev.quorate.core.detect.start;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.ClusterVersion;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.remedy.Remedy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Says what a start does to the cluster's version. That version is the oldest member's, and etcd raises it as soon as
/// all members answer with the next minor version. From then on the old one does not start.
record StartVersionCheck(ClusterState seen, StartRequest start) {

    StartVerdict verdict() {
        // A new member joins whatever version the others agree on.
        if (start.kind() == StartRequest.Kind.NEW_MEMBER) {
            return new StartVerdict.Safe();
        }
        if (start.kind() == StartRequest.Kind.RESTORED) {
            return judgeRestore();
        }
        var stored = storedVersion(start.host()).or(() -> ClusterVersion.of(seen));
        var running = otherMemberHosts()
                .flatMap(host -> runningVersion(host).stream())
                .toList();
        var agreed = stored.or(() -> Stream.concat(runningVersion(start.host()).stream(), running.stream())
                .min(Version::compareTo));
        // A program that does not tell its version may be the one that the others have moved on to.
        var next = installedVersion(start.host()).or(() -> running.stream().max(Version::compareTo));
        if (agreed.or(() -> next)
                .filter(version -> version.generation() == Generation.V2)
                .isPresent()) {
            return new StartVerdict.Safe();
        }
        if (agreed.isEmpty() || next.isEmpty()) {
            // A database without a version belongs to a cluster that has not agreed on one yet.
            var hasNone = agreed.isEmpty() && storedDatabase(start.host()).isPresent();
            var isKept = otherMemberHosts()
                    .anyMatch(
                            host -> agreed.map(old -> keepsClusterAt(old, host)).orElseGet(() -> staysStopped(host)));
            return hasNone || isKept ? new StartVerdict.Safe() : judgeUnknownVersion();
        }
        var from = agreed.get();
        var to = next.get();
        var step = new VersionStep(from, to, from);
        return switch (step.kind()) {
            case NONE, NEWER_PATCH, OLDER_PATCH, BACK -> new StartVerdict.Safe();
            case NEXT_MINOR ->
                otherMemberHosts().anyMatch(host -> keepsClusterAt(from, host))
                        ? new StartVerdict.Safe()
                        : new StartVerdict.Final(start.host(), from, to);
            // The members that run may all be ahead of the cluster's version, so only the stored one proves this.
            case TOO_OLD ->
                stored.isPresent() && !mayDowngrade(step) ? refuseVersion(from, to) : new StartVerdict.Safe();
            case TOO_NEW -> refuseVersion(from, to);
        };
    }

    private boolean mayDowngrade(VersionStep step) {
        return seen.unit(start.host()).filter(step::isAllowedDowngrade).isPresent();
    }

    /// A restore may go back to an older etcd. Planning compares with the cluster that it replaces. By the time of the
    /// start that data is gone, so the run compares with the card.
    private StartVerdict judgeRestore() {
        var isPlanning = start.pending().changed().contains(start.host());
        var before = isPlanning
                ? ClusterVersion.of(seen)
                        .or(() -> seen.answered().stream()
                                .map(view -> view.status().version())
                                .min(Version::compareTo))
                : start.approved().named().filter(_ -> !start.approved().allowsUnknown());
        var to = installedVersion(start.host()).orElse(null);
        if (to == null) {
            return judgeUnknownVersion();
        }
        return before.filter(from -> from.compareTo(to) < 0 && !from.sameMinor(to))
                .filter(from -> otherMemberHosts()
                        .flatMap(host -> installedVersion(host).stream())
                        .noneMatch(from::sameMinor))
                .<StartVerdict>map(from -> new StartVerdict.Final(start.host(), from, to))
                .orElseGet(StartVerdict.Safe::new);
    }

    /// Some installations never tell their version, so people may approve such a start.
    private StartVerdict judgeUnknownVersion() {
        var missing = installedVersion(start.host()).isEmpty()
                ? "which version of etcd is installed on "
                : "which version of etcd wrote the data on ";
        return start.approved().allowsUnknown()
                ? new StartVerdict.Safe()
                : new StartVerdict.Unknown(
                        "I cannot tell " + missing + start.host()
                                + ". If a newer minor version starts there, you cannot go back to the old version.",
                        Remedy.byHand(
                                "Check the installed version. Then ask for a new plan, whose approval accepts this"
                                        + " risk."));
    }

    private boolean staysStopped(Address host) {
        return start.pending().stopped().contains(host)
                || (!start.pending().started().contains(host)
                        && seen.unit(host).filter(UnitFacts::stopped).isPresent());
    }

    /// A member holds the upgrade open while it runs the old version, and while it is seen not to run at all. A host
    /// that cannot be reached proves neither.
    private boolean keepsClusterAt(Version old, Address host) {
        var pending = start.pending();
        var willRun = installedVersion(host).filter(old::sameMinor).isPresent();
        if (pending.started().contains(host)) {
            return willRun;
        }
        return pending.stopped().contains(host)
                || runningVersion(host)
                        .map(old::sameMinor)
                        .orElseGet(() -> willRun
                                || seen.unit(host).filter(UnitFacts::stopped).isPresent());
    }

    /// Returns the hosts of the other members. A learner counts where a quorum lists it, or while it answers.
    private Stream<Address> otherMemberHosts() {
        var voters = TrustedMemberList.voterHosts(seen);
        var members =
                ClusterHealth.of(seen) instanceof ClusterHealth.Clear health ? health.members() : List.<Member>of();
        return seen.endpoints().stream()
                .filter(view -> view instanceof EndpointView.Answered
                        || voters.contains(seen.nameOf(view))
                        || members.stream().anyMatch(member -> seen.isEndpointOf(member, view)))
                .map(seen::nameOf)
                .filter(host -> !host.equals(start.host())
                        && start.kind() != StartRequest.Kind.ALONE
                        && !start.givenUp().contains(host));
    }

    private Optional<Version> runningVersion(Address host) {
        return seen.answered().stream()
                .filter(view -> seen.nameOf(view).equals(host))
                .map(view -> view.status().version())
                .findFirst();
    }

    private Optional<Version> installedVersion(Address host) {
        return seen.facts(host).flatMap(HostView.Facts::etcdVersion);
    }

    /// A cluster begins at 3.0 and stays there for its first seconds, whatever its members run.
    private Optional<Version> storedVersion(Address host) {
        return storedDatabase(host).flatMap(DatabaseEnd::clusterVersion).filter(version -> version.isAtLeast(3, 1, 0));
    }

    private StartVerdict refuseVersion(Version agreed, Version installed) {
        return StartGate.refuseSettings(
                "etcd " + installed + " is installed on " + start.host() + ", but cannot start in a cluster that runs "
                        + VersionStep.line(agreed) + ".",
                "Install etcd " + VersionStep.line(agreed) + " on " + start.host() + ".");
    }

    private Optional<DatabaseEnd> storedDatabase(Address host) {
        return seen.data(host).flatMap(DataDirectory::database);
    }
}
