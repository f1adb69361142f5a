package dev.quorate.core.observe;

import dev.quorate.core.cluster.HostView;

/// Identifies a running machine. No part does it alone: cloned VMs share a machine id, and may share host keys and a
/// name; containers share the boot id of their host.
public record Machine(String machineId, String bootId, String hostName) {
    public static Machine of(HostView.Facts facts) {
        return new Machine(facts.machineId(), facts.bootId(), facts.hostName());
    }
}
