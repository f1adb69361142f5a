package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.members.Genesis;
import dev.quorate.core.cluster.members.Member;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One start of etcd. Existing data alone decides who the member is; without data, the bootstrap settings do.
record SimulatedEtcdStart(SimulationState world, SimulatedHost host, Map<String, String> settings, Instant now) {

    void run() {
        host.writeJournal("Starting " + host.installation.describeUnit() + "...");
        host.runningVersion = host.installedVersion;
        if (host.cannotStart() || (host.data.isPresent() && host.startsAsProxy())) {
            host.exitWithError("");
        } else if (host.startsAsProxy()) {
            host.becomeProxy();
            host.writeJournal("proxy: this proxy supports v2 API only!");
        } else if (host.data.isPresent()) {
            restart(host.data.get());
        } else if (settings.containsKey("ETCD_DISCOVERY") || !settings.containsKey("ETCD_INITIAL_CLUSTER")) {
            host.exitWithError("discovery failed: member has previously registered with discovery service");
        } else if ("existing".equals(settings.get("ETCD_INITIAL_CLUSTER_STATE"))) {
            join();
        } else {
            bootstrap();
        }
    }

    private void restart(SimulatedMemberData data) {
        var error = host.downgradeError(data);
        if (error.isPresent()) {
            host.exitWithError(error.get());
            return;
        }
        if (settings.containsKey("ETCD_FORCE_NEW_CLUSTER")) {
            data.members.stream()
                    .map(Member::id)
                    .filter(id -> !id.equals(data.member))
                    .forEach(data::removeMember);
        }
        host.runEtcd(data);
    }

    /// Takes the id that the cluster lists for this peer URL, even that of a member that has had data before.
    private void join() {
        var listed = founders().stream().map(Genesis.Founder::peerUrls).toList();
        var peer = fetchPeerData();
        var own = peer.flatMap(data -> data.findMember(host.peerUrl()));
        if (peer.isEmpty()) {
            host.exitWithError("cannot fetch cluster info from peer urls");
        } else if (own.isEmpty() || peer.get().members.size() != listed.size()) {
            host.exitWithError("error validating peerURLs: member count is unequal");
        } else if (!peer.get().members.stream().map(Member::peerUrls).allMatch(listed::contains)) {
            host.exitWithError("error validating peerURLs: no match found for existing member");
        } else if (host.downgradeError(peer.get()).isPresent()) {
            host.exitWithError("incompatible with current running cluster");
        } else {
            var data = new SimulatedMemberData(peer.get().cluster, own.get().id(), now);
            data.members = peer.get().members;
            host.runEtcd(data);
        }
    }

    /// With a static list, only a peer that remembers this member keeps it from starting empty under its first id.
    private void bootstrap() {
        var known =
                fetchPeerData().flatMap(peer -> peer.findMember(host.peerUrl())).filter(Member::started);
        if (known.isPresent()) {
            host.exitWithError("member " + known.get().id() + " has already been bootstrapped");
            return;
        }
        SimulatedMemberData.bootstrap(
                        settings.getOrDefault("ETCD_INITIAL_CLUSTER_TOKEN", "etcd-cluster"),
                        settings.getOrDefault("ETCD_INITIAL_CLUSTER", ""),
                        settings.getOrDefault("ETCD_NAME", "default"),
                        now)
                .ifPresentOrElse(
                        host::runEtcd, () -> host.exitWithError("couldn't find local name in the initial cluster"));
    }

    /// Returns the data of the first peer of the initial cluster that answers.
    private Optional<SimulatedMemberData> fetchPeerData() {
        return founders().stream()
                .map(founder -> founder.peerUrls().getFirst())
                .flatMap(url -> world.findHost(url.address()).filter(peer -> peer.speaksSchemeOf(url)).stream())
                .filter(peer -> peer.isAnswering() && !host.isCutOff)
                .flatMap(peer -> peer.process.stream())
                .map(peer -> peer.data)
                .findFirst();
    }

    private List<Genesis.Founder> founders() {
        return Genesis.parseFounders(settings.getOrDefault("ETCD_INITIAL_CLUSTER", ""));
    }
}
