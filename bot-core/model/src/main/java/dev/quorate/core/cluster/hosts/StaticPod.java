package dev.quorate.core.cluster.hosts;

import java.util.List;
import java.util.Optional;

/// kubelet, which runs etcd from a manifest on its host. `unit` has kubelet's files, and the pod's state.
public record StaticPod(HostView.UnitFacts unit) implements HostSupervisor {
    public static Optional<StaticPod> of(HostView.UnitFacts unit) {
        return unit.supervisor() instanceof StaticPod found ? Optional.of(found) : Optional.empty();
    }

    public static boolean isOnAnyHost(List<HostView> hosts) {
        return hosts.stream()
                .anyMatch(host -> host.unit().flatMap(StaticPod::of).isPresent());
    }

    @Override
    public boolean isParked() {
        return !unit.startsAtBoot();
    }

    @Override
    public Optional<String> settingsFile() {
        return Optional.of(Container.MANIFEST);
    }

    @Override
    public List<String> reloadCommands() {
        return List.of();
    }

    @Override
    public Optional<Container> unitContainer() {
        return Optional.empty();
    }
}
