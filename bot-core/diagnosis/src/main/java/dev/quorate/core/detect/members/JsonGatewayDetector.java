package dev.quorate.core.detect.members;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.settings.SettingValues;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;

/// Members that do not serve etcd's JSON gateway. Most clients do not need it, so that is only a note.
public final class JsonGatewayDetector implements Detector {
    private static final String GATEWAY_VARIABLE = "ETCD_ENABLE_GRPC_GATEWAY";
    private static final Code GATEWAY_OFF = new Code("gateway-off", Layer.CLUSTER, Severity.NOTE);

    @Override
    public List<Finding> in(ClusterState seen) {
        var off = ObservedMember.all(seen).stream()
                .filter(ObservedMember::isAnswering)
                .filter(member -> !member.vitals()
                        .gateway()
                        .or(() -> isEnabledInSettings(member))
                        .orElse(true))
                .toList();
        if (off.isEmpty()) {
            return List.of();
        }
        var unset = off.stream()
                .filter(member -> !isEnabledInSettings(member).orElse(false))
                .toList();
        var finding = GATEWAY_OFF
                .inCluster("etcd's JSON gateway is off on " + listHosts(off) + ".")
                .meaning("Clients that use HTTP, such as Patroni, get 404 from /v3 there. gRPC clients such as etcdctl"
                        + " and Kubernetes do not need it.");
        if (!unset.isEmpty()) {
            var first = unset.getFirst();
            var ending = first.restartsOnEdit() ? ". Edit one host at a time: kubelet restarts etcd at once." : ".";
            var edit = first.settings().setEverywhere(AdvisedSetting.ENABLE_GRPC_GATEWAY, true);
            finding = finding.curedBy(
                    new Cure.ByHand("If a client needs it, on " + listHosts(unset) + " " + edit.toClause() + ending));
        }
        var restart = new Cure.Command(
                "The setting takes effect with a restart, one member at a time:", BotCommand.RESTART_MEMBERS);
        return List.of(off.getFirst().restartsOnEdit() ? finding : finding.curedBy(restart));
    }

    /// Whether the next start would serve it.
    private static Optional<Boolean> isEnabledInSettings(ObservedMember member) {
        var isOn34 = member.status()
                .map(EndpointView.Status::version)
                .filter(version -> version.isAtLeast(3, 4, 0) && !version.isAtLeast(3, 5, 0))
                .isPresent();
        return member.unit()
                .map(unit -> unit.setting(GATEWAY_VARIABLE)
                        .map(value -> !SettingValues.isFalse(value))
                        .orElse(unit.configFile().isEmpty() || !isOn34));
    }

    private static String listHosts(List<ObservedMember> members) {
        return Amounts.list(
                members.stream().map(ObservedMember::host).distinct().toList());
    }
}
