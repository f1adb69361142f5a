package dev.quorate.core.observe.access;

import dev.quorate.core.cluster.hosts.HostView;

/// Identifies a running machine. No part does it alone: cloned VMs share a machine id, and may share host keys and a
/// name; containers share the boot id of their host.
public record MachineIdentity(String machineId, String bootId, String hostName) {
    public static MachineIdentity of(HostView.Facts facts) {
        return new MachineIdentity(facts.machineId(), facts.bootId(), facts.hostName());
    }
}
