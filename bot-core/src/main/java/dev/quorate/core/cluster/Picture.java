package dev.quorate.core.cluster;

/// Another name of [ClusterHealth], with the same cases.
///
/// @deprecated Use [ClusterHealth].
@Deprecated
public sealed interface Picture extends ClusterHealth
        permits ClusterHealth.Clear, ClusterHealth.NoQuorum, ClusterHealth.Blind {
    static Picture of(ClusterState state) {
        return (Picture) ClusterHealth.of(state);
    }
}
