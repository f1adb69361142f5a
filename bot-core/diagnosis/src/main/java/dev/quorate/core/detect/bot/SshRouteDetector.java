package dev.quorate.core.detect.bot;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;

/// The bot's way through SSH is closed. That says nothing about the members behind it.
public final class SshRouteDetector implements Detector {
    static final Code JUMP_HOST = new Code("bot-jump-host", Layer.BOT, Severity.CRITICAL);
    static final Code TUNNEL_CLOSED = new Code("bot-tunnel-closed", Layer.BOT, Severity.CRITICAL);

    /// One host that the bot cannot get to.
    private record CutOffHost(Address host, Code code, String why, String instead) {}

    @Override
    public List<Finding> in(ClusterState seen) {
        if (KubernetesAccessDetector.isStatefulSet(seen)) {
            return List.of();
        }
        var hasQuorum = ClusterHealth.of(seen) instanceof ClusterHealth.Clear;
        var groups = new LinkedHashMap<Subject, List<CutOffHost>>();
        for (var one : findCutOffHosts(seen)) {
            // Beside a quorum, the finding is why this one member counts as down.
            Subject subject =
                    hasQuorum && isSilent(one.host(), seen) ? new Subject.Host(one.host()) : new Subject.Bot();
            groups.computeIfAbsent(subject, _ -> new ArrayList<>()).add(one);
        }
        return groups.entrySet().stream()
                .map(group -> toFinding(group.getKey(), group.getValue(), seen))
                .map(found -> hasQuorum ? found.as(Severity.WARNING) : found)
                .toList();
    }

    private static List<CutOffHost> findCutOffHosts(ClusterState seen) {
        var hidden = new TreeMap<Address, CutOffHost>();
        for (var view : seen.endpoints()) {
            if (view instanceof EndpointView.Silent silent && silent.kind() == EndpointView.Silence.TUNNEL) {
                var host = view.endpoint().address();
                var instead = seen.host(host).orElse(null) instanceof HostView.Unreached gone
                        ? gone.instead()
                        : seen.hosts().isEmpty()
                                ? "Ask `diagnose` for the cause."
                                : "Allow port forwarding in sshd_config (AllowTcpForwarding, PermitOpen), and for my"
                                      + " key in authorized_keys (port-forwarding, permitopen). If it is allowed, read"
                                      + " sshd's log.";
                hidden.put(host, new CutOffHost(host, TUNNEL_CLOSED, silent.why(), instead));
            }
        }
        for (var view : seen.hosts()) {
            if (view instanceof HostView.Unreached gone && gone.obstacle() == HostView.Obstacle.JUMP_HOST) {
                hidden.put(gone.address(), new CutOffHost(gone.address(), JUMP_HOST, gone.why(), gone.instead()));
            }
        }
        return List.copyOf(hidden.values());
    }

    private static boolean isSilent(Address host, ClusterState seen) {
        return seen.endpoints().stream()
                .anyMatch(view -> view instanceof EndpointView.Silent
                        && view.endpoint().address().equals(host));
    }

    private static Finding toFinding(Subject subject, List<CutOffHost> hidden, ClusterState seen) {
        var first = hidden.getFirst();
        var hosts = Amounts.list(hidden.stream().map(CutOffHost::host).toList());
        var isJump = first.code().equals(JUMP_HOST);
        var summary = isJump
                ? "I cannot reach " + hosts + ", because the SSH connection through the jump host fails."
                : "I cannot open " + (seen.hosts().isEmpty() ? "a" : "an SSH") + " tunnel to etcd on " + hosts + ".";
        var meaning = hidden.stream().anyMatch(one -> isSilent(one.host(), seen))
                ? "The problem is on my side. etcd may be healthy there, so do not stop or replace any" + " member."
                : "etcd is not affected, but I cannot check or repair these hosts.";
        var reasons = hidden.stream().map(CutOffHost::why).distinct();
        var hint = isJump ? " To use another jump host, change `ssh.jump` and reload me." : "";
        return first.code()
                .at(subject, summary)
                .shownBy(reasons.map(why -> Clue.read(seen.at(), why + ".")).toList())
                .meaning(meaning)
                .curedBy(new Cure.ByHand(first.instead() + hint));
    }
}
