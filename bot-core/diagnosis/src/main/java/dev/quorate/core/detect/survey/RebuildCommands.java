package dev.quorate.core.detect.survey;

import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.AbsentHostCures;
import dev.quorate.core.detect.pod.AbsentPodCures;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.stream.Stream;

/// Writes the command of a recovery or a restore, with the hosts that it must leave out.
public record RebuildCommands(ClusterState seen) {

    /// The hosts that cannot take part as they are.
    public List<Address> absentHosts() {
        return seen.hosts().stream()
                .map(HostView::address)
                .filter(host -> AbsentHostCures.isUnreachable(host, seen)
                        || isEtcdUninstalled(host)
                        || ObservedPod.at(host, seen)
                                .filter(ObservedPod::isStranded)
                                .isPresent())
                .toList();
    }

    /// Whether the host answers, has a member's endpoint, and has nothing any more that could start etcd.
    private boolean isEtcdUninstalled(Address host) {
        return seen.facts(host)
                        .filter(facts -> facts.owner() instanceof HostView.Nobody)
                        .isPresent()
                && TrustedMemberList.voterHosts(seen).contains(host);
    }

    public BotCommand recover(Address survivor) {
        return withLostHosts(BotCommand.recover(survivor));
    }

    public BotCommand recover(AsideCopy backup) {
        return withLostHosts(BotCommand.recover(backup));
    }

    public BotCommand restore(RestoreReach reach) {
        return withLostHosts(reach.command());
    }

    public BotCommand withLostHosts(BotCommand command) {
        var silent =
                seen.hosts().stream().map(HostView::address).filter(host -> AbsentHostCures.isUnreachable(host, seen));
        var pods =
                new AbsentPodCures(seen).pods().stream().map(pod -> pod.host().address());
        return command.losing(Stream.concat(silent, pods).toList());
    }

    /// Offers a recovery or a restore, and says whom it leaves out.
    public static Cure offer(String words, BotCommand command) {
        var leftOut = command.clause().isEmpty()
                ? ""
                : " The rebuilt cluster will not include "
                        + Amounts.list(List.of(command.clause().split(",", -1)))
                        + ". That is what `lost` in the command means.";
        return new Cure.Command(words + leftOut, command);
    }
}
