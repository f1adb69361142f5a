package dev.quorate.core.plan;

import dev.quorate.core.cluster.members.Address;

/// The pod that a plan works on.
///
/// - `container`: the name of etcd's container
/// - `helper`: the name of the ephemeral container that this plan adds. No other plan uses that name, and a new pod has
///   no ephemeral containers. So it marks the very pod that the run has checked, even one whose UID the plan could not
///   know
public record PodTarget(Address host, String namespace, String name, String container, String helper) {}
