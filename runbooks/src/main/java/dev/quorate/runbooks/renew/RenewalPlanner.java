package dev.quorate.runbooks.renew;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.TlsFiles.Use;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.CertificateCheck;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Step;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.StartingVersion;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The order of a renewal. First each host gets its files, one after the other. Then come the starts, where they are
/// needed. A member that is down can only be verified at the end, because etcd serves no client before it has a
/// quorum.
///
/// - `members`: those count as healthy that the bot or their own host finds so
record RenewalPlanner(Ask ask, ClusterState seen, ClusterId cluster, Arithmetic members, List<RenewalHost> hosts) {
    private static final int VERIFY_SECONDS = 60;

    /// kubelet waits up to five minutes before it starts a pod again that it has ended for lack of a quorum.
    private static final int REJOIN_SECONDS = 420;

    Planned plan(RefusalFactory refusals) {
        var steps = new ArrayList<Step>();
        if (!members.quorum().holds() && hosts.stream().anyMatch(host -> host.hasExpired() && host.getsNewFiles())) {
            var check = new CertificateCheck.SafeToReconnect(
                    hosts.stream().map(RenewalHost::address).toList(),
                    cluster,
                    members.quorum().voters());
            if (check.judgeElection(seen) instanceof StartVerdict.Unsafe unsafe) {
                return refuseUnsafeElection(unsafe, refusals);
            }
            steps.add(VerifySteps.waitUntil(ask, "Compare the members' data", check, VERIFY_SECONDS));
        }
        var starts = new RenewalStartSteps(this, refusals);
        for (var host : hosts) {
            steps.addAll(host.steps(ask, rejoinsByItself(host)));
            if (canVerifyImmediately(host)) {
                verifyServedStep(host, host.inspectedPorts(), VERIFY_SECONDS).ifPresent(steps::add);
            }
        }
        steps.addAll(starts.steps());
        var remarks = new RenewalRemarks(this, starts);
        var unmet = steps.stream().anyMatch(Step::changes)
                ? Optional.<Refusal>empty()
                : remarks.refuseIfNothingRenewed(refusals);
        if (unmet.isPresent()) {
            return unmet.get();
        }
        var end = membersAfter(steps);
        steps.addAll(verifySteps(starts, end));
        return new Plan(
                "renew certificates in " + ask.cluster(),
                ask,
                cluster,
                describeVersion(),
                seen.at(),
                Fingerprint.of(seen),
                members,
                hosts.stream().flatMap(host -> host.focus().stream()).toList(),
                remarks.build(end.quorum()),
                steps);
    }

    /// A member without its data has to be stopped. The gate's own remedy would need the new certificates.
    private Refusal refuseUnsafeElection(StartVerdict.Unsafe unsafe, RefusalFactory refusals) {
        var why = "New certificates would let the members hold an election. ";
        return hosts.stream()
                .filter(host -> !host.place().unit().stopped() && hasLostData(host))
                .findFirst()
                .map(host -> refusals.refuse(
                        RefusalCode.DATA_AT_RISK,
                        why + host.address()
                                + " would take part in that election, although it has lost writes that it had"
                                + " acknowledged.",
                        Remedy.ofCommand("Stop etcd on " + host.address() + ".", BotCommand.stop(host.address()))
                                .thenAskAgain()))
                .orElseGet(() -> refusals.refuse(RefusalFactory.codeOf(unsafe), why + unsafe.why(), unsafe.remedy()));
    }

    private boolean hasLostData(RenewalHost host) {
        return host.place()
                        .dataFacts()
                        .filter(data -> data.wal().isEmpty() || data.damaged())
                        .isPresent()
                || StartSafety.toRejoin(
                                seen, host.address(), cluster, members.quorum().voters())
                        .defect()
                        .isPresent();
    }

    /// Whether only its expired certificates keep it out, and it needs no start.
    boolean rejoinsByItself(RenewalHost host) {
        return !host.isHealthy()
                && host.hasExpired()
                && host.getsNewFiles()
                && !host.needsRestart()
                && !host.place().unit().stopped()
                && !hasLostData(host);
    }

    /// A member that is down for another reason proves nothing, and must not hold up the others.
    boolean canVerifyImmediately(RenewalHost host) {
        return !host.staysUnrenewed()
                && !host.needsRestart()
                && (host.isHealthy() || (isHealthUnknown() && !host.hasExpired()));
    }

    boolean hasBotCertExpired() {
        return seen.exam().certificates().own().expiresBefore(seen.at());
    }

    /// Whether neither the bot nor any host can ask etcd.
    boolean isHealthUnknown() {
        return hasBotCertExpired()
                && !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear)
                && hosts.stream()
                        .allMatch(host -> host.found().connections().healthy().isEmpty());
    }

    private List<Step> verifySteps(RenewalStartSteps starts, Arithmetic end) {
        var steps = new ArrayList<Step>();
        var quorum = end.quorum();
        for (var host : hosts) {
            if (rejoinsByItself(host) || starts.willStart(host)) {
                var ports = Stream.of(Use.SERVER, Use.PEER)
                        .filter(use -> use == Use.SERVER
                                ? quorum.holds() && host.found().findPair(use).isPresent()
                                : host.inspectedPorts().contains(use))
                        .toList();
                verifyServedStep(host, ports, REJOIN_SECONDS).ifPresent(steps::add);
            }
        }
        if (!quorum.holds()) {
            return steps;
        }
        var title = "Verify that " + Amounts.count(quorum.healthy(), "member is", "members are") + " healthy";
        if (hasBotCertExpired()) {
            var voting = end.seats().stream()
                    .filter(seat -> seat.voter() && seat.healthy())
                    .map(Arithmetic.Seat::peerUrl)
                    .toList();
            var asked = hosts.stream()
                    .filter(host -> host.found().connections().healthy().isPresent())
                    .filter(host -> voting.contains(host.seat().peerUrl()))
                    .map(RenewalHost::address)
                    .toList();
            if (!asked.isEmpty()) {
                steps.add(VerifySteps.waitUntil(
                        ask,
                        "Ask each member on its host whether it is healthy",
                        new CertificateCheck.HealthyOnHosts(asked),
                        REJOIN_SECONDS));
            }
            return steps;
        }
        var isRepair = quorum.healthy() > members.quorum().healthy();
        steps.add(VerifySteps.waitUntil(
                ask,
                title,
                new ClusterCheck.HealthyVoters(quorum.healthy()),
                isRepair ? REJOIN_SECONDS : VERIFY_SECONDS));
        if (isRepair && quorum.healthy() > 1) {
            steps.add(VerifySteps.compareData(ask, quorum.healthy()));
        }
        return steps;
    }

    private Optional<Step> verifyServedStep(RenewalHost host, List<Use> ports, int waitSeconds) {
        var title = "Verify that " + host.address() + " serves the new certificates";
        return ports.isEmpty()
                ? Optional.empty()
                : Optional.of(VerifySteps.waitUntil(
                        ask, title, new CertificateCheck.Served(host.address(), ports), waitSeconds));
    }

    private Arithmetic membersAfter(List<Step> steps) {
        var after = members;
        for (var step : steps) {
            after = after.apply(step.action().change());
        }
        return after;
    }

    private String describeVersion() {
        return seen.answered().stream()
                .map(view -> view.status().version())
                .min(Version::compareTo)
                .map(Version::toString)
                .orElseGet(StartingVersion.on(hosts.getFirst().address(), seen)::describe);
    }
}
