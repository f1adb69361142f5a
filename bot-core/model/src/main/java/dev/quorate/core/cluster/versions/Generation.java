package dev.quorate.core.cluster.versions;

/// The API that the members offer, which determines how a plan works on them. etcd 2 has only the v2 API over HTTP: no
/// learners, snapshots, alarms or leadership transfer. From 3.0 on it is v3 over gRPC, whatever else a server also
/// offers.
public enum Generation {
    V2,
    V3
}
