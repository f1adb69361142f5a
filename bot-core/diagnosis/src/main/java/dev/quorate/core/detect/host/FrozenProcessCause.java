package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.EtcdProcess;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import java.util.Optional;

/// etcd's process exists and gets no CPU time. It accepts connections and answers nothing.

public final class FrozenProcessCause implements HostCause {
    private static final Code CODE = new Code("process-frozen", Layer.PROCESS, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        return host.inspection().flatMap(HostExam::process).flatMap(process -> {
            var pid = process.pid();
            var thaw = "echo 0 > /sys/fs/cgroup$(sed -n 's/^0:://p' /proc/" + pid + "/cgroup)/cgroup.freeze";
            return switch (process.state()) {
                case RUNNING -> Optional.empty();
                case STOPPED ->
                    Optional.of(toFinding(
                            host, process, "is stopped, for example by SIGSTOP or a debugger", "kill -CONT " + pid));
                case FROZEN ->
                    Optional.of(toFinding(
                            host, process, "is in a frozen control group, for example in a paused container", thaw));
            };
        });
    }

    private static Finding toFinding(ObservedHost host, EtcdProcess process, String state, String command) {
        return CODE.on(host.address(), "etcd on " + host.address() + " is frozen.")
                .shownBy(host.evidence("Process " + process.pid() + " " + state + "."))
                .meaning("Clients that connect to it hang. It keeps its data, and catches up once it is resumed.")
                .curedBy(new Cure.ByHand(
                        "On " + host.address() + ", resume the process, unless somebody froze it on purpose.",
                        command));
    }
}
