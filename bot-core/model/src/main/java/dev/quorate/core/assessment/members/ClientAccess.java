package dev.quorate.core.assessment.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The second part of a member's health: whether a client gets in that connects for the first time. A member can go
/// on serving open connections and resumed TLS sessions, such as the bot's, long after it has stopped taking new
/// ones.
public record ClientAccess(ClusterState seen) {

    /// The other kinds say nothing about the member's port.
    private static final Set<EndpointView.Silence> FAILED_CONNECTIONS = Set.of(
            EndpointView.Silence.REFUSED,
            EndpointView.Silence.TIMEOUT,
            EndpointView.Silence.TLS,
            EndpointView.Silence.OTHER);

    /// Says in a clause why a new client fails at an endpoint that answers the bot. Empty if none is known to.
    public Optional<String> findObstacle(EndpointView view) {
        return view instanceof EndpointView.Answered
                ? seen.exam().of(view.endpoint()).flatMap(vitals -> findObstacle(vitals, seen.at()))
                : Optional.empty();
    }

    /// Says in a clause why the connection attempt in these vitals would fail at this time.
    public static Optional<String> findObstacle(Vitals vitals, Instant now) {
        if (vitals.clientPort() instanceof Contact.Failed(var cause)) {
            return Optional.of(cause.clause());
        }
        return vitals.clientPort() instanceof Contact.Tls tls
                ? findTlsObstacle(tls, vitals.credentials(), now)
                : Optional.empty();
    }

    /// Clients are taken to trust the same CA as the bot, and to dial the same name.
    private static Optional<String> findTlsObstacle(Contact.Tls tls, Credentials own, Instant now) {
        var shown = tls.shown();
        if (shown.until().isBefore(now)) {
            return Optional.of("its certificate has expired");
        }
        if (shown.from().isAfter(now)) {
            return Optional.of("its certificate is not valid yet");
        }
        var trusted = own.authority().flatMap(Credentials.Pem::content).orElse(null);
        if (trusted == null) {
            return Optional.empty();
        }
        if (!shown.isSignedBy(trusted)) {
            return Optional.of("its certificate is not signed by the configured CA");
        }
        var intermediates = shown.each().stream().filter(link -> !link.issuer().equals(link.subject()));
        if (trusted.reliedOnBy(List.of(shown)).until().isBefore(now)
                || intermediates.anyMatch(link -> link.until().isBefore(now))) {
            return Optional.of("the CA of its certificate has expired");
        }
        if (!shown.names().isEmpty() && !shown.isFor(tls.dialed())) {
            return Optional.of("its certificate is not for this address");
        }
        return shown.servesServer() ? Optional.empty() : Optional.of("its certificate is not for a server");
    }

    /// Returns the hosts whose members answer the bot, and take no new client.
    public List<Address> closedHosts() {
        return seen.endpoints().stream()
                .filter(view -> findObstacle(view).isPresent())
                .map(seen::nameOf)
                .distinct()
                .sorted()
                .toList();
    }

    /// Returns the voters that a new client does not get into, whether they run or not.
    public List<Member> unreachableVoters(ClusterHealth.Clear health) {
        return health.voters().stream()
                .filter(voter -> seen.answeringAs(voter.id())
                        .map(view -> findObstacle(view).isPresent())
                        .orElseGet(() -> seen.endpoints().stream()
                                .anyMatch(view -> seen.isEndpointOf(voter, view) && hasFailedToConnect(view))))
                .toList();
    }

    private static boolean hasFailedToConnect(EndpointView view) {
        return view instanceof EndpointView.Silent silent && FAILED_CONNECTIONS.contains(silent.kind());
    }

    /// Whether the cluster has a quorum, and a new client gets into no majority of its voters, or finds no pod behind
    /// a Service.
    public boolean isOutage() {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && (2 * unreachableVoters(health).size() > health.voters().size() || hasNoReadyPod());
    }

    /// Whether the members are pods, all of them were read, and none is ready. A Service then has no endpoint, unless
    /// it publishes such pods too.
    public boolean hasNoReadyPod() {
        return !seen.hosts().isEmpty()
                && seen.hosts().stream()
                        .allMatch(
                                host -> host.pod().filter(pod -> !pod.isReady()).isPresent());
    }

    /// Whether most ports show an expired certificate or none, which no client accepts, whatever the bot's own
    /// faults.
    public boolean lacksValidCertificates() {
        var lacking = seen.endpoints().stream()
                .flatMap(view -> seen.exam().of(view.endpoint()).stream())
                .map(Vitals::clientPort)
                .filter(port -> port.equals(new Contact.Failed(Contact.Failed.Cause.NO_CERTIFICATE))
                        || (port instanceof Contact.Tls tls
                                && tls.shown().until().isBefore(seen.at())));
        return 2 * lacking.count() > seen.endpoints().size();
    }

    /// Whether the bot knows only that it cannot connect: no endpoint answers, and a majority may still be voting.
    public boolean isQuorumUnknown() {
        if (!seen.answered().isEmpty() || !(ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum)) {
            return false;
        }
        var voters = TrustedMemberList.voterHosts(seen);
        return 2 * voters.stream().filter(this::mayBeVoting).count() > voters.size();
    }

    /// An etcd that runs and lets a request time out is frozen, or waits for a quorum, unless its clients have
    /// taken all its connections.
    private boolean mayBeVoting(Address host) {
        var timesOut = seen.endpoints().stream()
                .anyMatch(view -> seen.nameOf(view).equals(host) && view.isSilent(EndpointView.Silence.TIMEOUT));
        var hangs = timesOut && !mayBeAtFileLimit(host);
        return seen.facts(host)
                .map(facts -> switch (facts.owner()) {
                    case HostView.Unit(var unit) ->
                        unit.running() && unit.activeState().equals("active") && !hangs;
                    case HostView.Foreign _ -> true;
                    case HostView.Pod(var pod) -> pod.isRunning() && !hangs;
                    case HostView.Nobody _ -> false;
                })
                .orElse(true);
    }

    private boolean mayBeAtFileLimit(Address host) {
        var exam = seen.exam().hosts().get(host);
        return exam != null
                && exam.process()
                        .map(process ->
                                process.state() == HostExam.EtcdProcess.State.RUNNING && process.isAtFileLimit())
                        .orElse(exam.unread().contains(HostExam.Part.PROCESS));
    }
}
