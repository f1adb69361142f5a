package dev.quorate.runbooks.night;

import java.util.List;
import java.util.stream.IntStream;

/// What a stage builds: healthy voters on 10.0.1.1 and up, and one spare host after them.
///
/// - `usesDiscovery`: the members met through a discovery service; otherwise their settings list each other
/// - `hasTls`, `hasPassword`: a stage without a network has only the certificates, and only for a renewal
/// - `isStatefulSet`: the members run in the pods `etcd-0` and up, and there is no spare. Only [PodStage] builds that
public record Cluster(
        int members,
        String version,
        boolean usesDiscovery,
        boolean hasTls,
        boolean hasPassword,
        boolean isStatefulSet) {
    static final List<String> VERSIONS = List.of("3.4.23", "3.5.36", "3.6.17", "3.7.4");

    public Cluster(int members, String version, boolean usesDiscovery, boolean hasTls, boolean hasPassword) {
        this(members, version, usesDiscovery, hasTls, hasPassword, false);
    }

    static Cluster ofPods(int members, String version) {
        return new Cluster(members, version, false, false, false, true);
    }

    /// What people call the member on this host.
    String nameOf(int host) {
        return isStatefulSet ? podName(host) : address(host);
    }

    static String podName(int host) {
        return "etcd-" + (host - 1);
    }

    public static String address(int host) {
        return "10.0.1." + host;
    }

    public int spare() {
        return members + 1;
    }

    public List<Integer> memberHosts() {
        return IntStream.rangeClosed(1, members).boxed().toList();
    }

    /// The release that stands for a minor version such as `3.5`.
    static String release(String minor) {
        return VERSIONS.stream()
                .filter(version -> version.startsWith(minor + "."))
                .findFirst()
                .orElseThrow();
    }

    /// A release of the next minor version.
    public String newerVersion() {
        return VERSIONS.get(VERSIONS.indexOf(version) + 1);
    }

    @Override
    public String toString() {
        return members + " members of etcd " + version + (usesDiscovery ? ", discovery" : ", static list")
                + (hasTls ? ", TLS" : "") + (hasPassword ? ", password" : "") + (isStatefulSet ? ", StatefulSet" : "");
    }
}
