package dev.quorate.deploy.lint;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.remedy.BotCommand;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Checks whether a host with these settings could join the running cluster, based on its member list.
record ClusterJoinCheck(UnitSettings settings, LiveCluster cluster, LintReport report) {
    void run() {
        if (!(cluster.health() instanceof ClusterHealth.Clear health)) {
            report.warn(
                    "not compared with " + cluster.name() + ", whose member list could not be read",
                    "run `quorate diagnose`, fix the cause, then check again");
            return;
        }
        var own = health.members().stream()
                .filter(member -> ownUrls().stream().map(Url::address).anyMatch(member::isAt))
                .findFirst();
        if (!ownUrls().isEmpty()) {
            checkHostIsMember(health, own);
        }
        for (var member : health.members()) {
            if (!own.equals(Optional.of(member)) && member.started() && settings.hasValue("name", member.name())) {
                report.fail(
                        member.name() + " is the name of member " + member.id() + " at " + member.where() + " already",
                        "choose another name");
            }
        }
        if (own.filter(Member::started).isEmpty()) {
            checkFirstStart(health);
        }
        settings.imageVersion().ifPresent(version -> checkVersion(version, health.versions()));
    }

    /// Checks the first-start settings, which a member with existing data ignores.
    private void checkFirstStart(ClusterHealth.Clear health) {
        if (settings.isSet("discovery")) {
            report.fail(
                    settings.nameAsWritten("discovery") + " is set, and " + cluster.name()
                            + " is already running: its token is used up",
                    "set initial-cluster and initial-cluster-state=existing instead; `quorate render " + cluster.name()
                            + " NAME ADDRESS` prints both");
        }
        if (!settings.hasLiteralValue("initial-cluster")) {
            return;
        }
        checkPeerUrlsMatch(health);
        if (!settings.hasValue("initial-cluster-state", "existing")) {
            report.fail(
                    cluster.name()
                            + " is already running, and initial-cluster-state is not existing: this host would start a"
                            + " second cluster",
                    "write initial-cluster-state=existing");
        }
    }

    private SortedSet<Url> ownUrls() {
        return new TreeSet<>(settings.listUrls("initial-advertise-peer-urls"));
    }

    private void checkHostIsMember(ClusterHealth.Clear health, Optional<Member> listed) {
        var at = ownUrls().stream().map(Url::toString).collect(Collectors.joining(", "));
        var name = settings.value("name").orElse("NAME");
        if (listed.isEmpty()) {
            report.warn(
                    at + " is not a member of " + cluster.name() + " yet; etcd exits if it starts before it is added",
                    "say " + BotCommand.add(name, ownUrls().getFirst().address()) + ", which adds and starts it");
            return;
        }
        var own = listed.get();
        var who = "member " + own.id() + " of " + cluster.name();
        if (!own.started() && ownUrls().equals(new TreeSet<>(own.peerUrls()))) {
            report.ok(at + " was added as " + who + " and waits for its first start");
        } else if (!own.started()) {
            report.fail(
                    at + " differs from what was added as " + who + ": " + own.peerUrls(),
                    "write the URLs that were added");
        } else if (settings.hasLiteralValue("name") && !name.equals(own.name())) {
            report.fail(
                    "the address of " + name + " is that of " + who + ", which is called " + own.name(),
                    "give the new host an address of its own, or say " + BotCommand.replace(own.address()));
        } else {
            report.ok("is " + who + " in a cluster of " + health.members().size()
                    + "; a member with data ignores its initial-cluster settings");
        }
    }

    /// Joining compares sets of peer URLs: those of the members and this host's own.
    private void checkPeerUrlsMatch(ClusterHealth.Clear health) {
        var wanted = new TreeSet<>(ownUrls());
        health.members().forEach(member -> wanted.addAll(member.peerUrls()));
        var listed = InitialCluster.of(settings).urls();
        var missing = wanted.stream().filter(url -> !listed.contains(url)).toList();
        var surplus = listed.stream().filter(url -> !wanted.contains(url)).toList();
        if (!missing.isEmpty() || !surplus.isEmpty()) {
            report.fail(
                    settings.nameAsWritten("initial-cluster") + " is not the list of " + cluster.name()
                            + (missing.isEmpty() ? "" : "; it lacks " + missing)
                            + (surplus.isEmpty() ? "" : "; it has " + surplus + " too"),
                    "render the files again with `quorate render " + cluster.name() + " NAME ADDRESS`");
        }
    }

    private void checkVersion(Version image, List<Version> running) {
        if (!running.isEmpty() && running.stream().noneMatch(image::sameMinor)) {
            var versions = running.stream().map(Version::toString).distinct().collect(Collectors.joining(", "));
            report.warn(
                    "ETCD_IMAGE_TAG is v" + image + ", and " + cluster.name() + " runs " + versions,
                    "write the version that the members run");
        }
    }
}
