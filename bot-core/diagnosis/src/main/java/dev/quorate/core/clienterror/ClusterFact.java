package dev.quorate.core.clienterror;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.MemberDatabase;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.detect.certificates.CertificateExpiry;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.load.ElectionHistory;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// What the running cluster shows, as far as an error is about it.
enum ClusterFact implements ErrorFact {
    LEADER,
    NOSPACE_ALARM,
    CORRUPT_ALARM,
    REVISIONS,
    MEMBERS,
    LEARNERS,
    LEARNER_LIMIT,
    VERSIONS,
    BACKLOG,
    OPEN_FILES,
    /// What the addresses in the paste are to this cluster.
    DIALED,
    ENDPOINTS,
    GATEWAY,
    CERTIFICATE_END,
    CERTIFICATE_NAMES,
    CERTIFICATE_ISSUER,
    /// Says that the accounts were not checked.
    USERS;

    @Override
    public List<String> describe(ClusterState seen, List<DialedAddress> dialed) {
        return switch (this) {
            case LEADER -> withQuorum(seen, clear -> describeLeader(seen, clear));
            case NOSPACE_ALARM -> withQuorum(seen, clear -> describeSpace(seen, clear));
            case CORRUPT_ALARM -> withQuorum(seen, clear -> describeAlarm("CORRUPT", clear.isCorrupt()));
            case REVISIONS -> withQuorum(seen, clear -> describeRevisions(seen, clear));
            case MEMBERS -> withQuorum(seen, ClusterFact::describeMembers);
            case LEARNERS -> withQuorum(seen, ClusterFact::describeLearners);
            case LEARNER_LIMIT ->
                seen.answered().stream()
                                .anyMatch(view -> !view.status().version().isAtLeast(3, 6, 0))
                        ? List.of("Before etcd 3.6, the limit is always one learner.")
                        : SettingFact.MAX_LEARNERS.describe(seen, dialed);
            case VERSIONS ->
                perMember(seen, "the version", member -> member.status().map(status -> "etcd is " + status.version()));
            case BACKLOG -> perMember(seen, "the backlog", ClusterFact::describeBacklog);
            case OPEN_FILES -> perMember(seen, "the number of open files", ClusterFact::describeOpenFiles);
            case DIALED ->
                dialed.stream()
                        .map(one -> one.describe(seen))
                        .distinct()
                        .limit(3)
                        .toList();
            case ENDPOINTS -> List.of(DialedAddress.describeEndpoints(seen));
            case GATEWAY ->
                perMember(
                        seen,
                        "the state of the gateway",
                        member ->
                                member.vitals().gateway().map(isOn -> "the JSON gateway is " + (isOn ? "on" : "off")));
            case CERTIFICATE_END -> List.of(describeFirstEnd(seen));
            case CERTIFICATE_NAMES ->
                perMember(
                        seen,
                        "a certificate",
                        member -> member.handshake()
                                .map(tls -> "the client port's certificate is for "
                                        + (tls.shown().names().isEmpty()
                                                ? "no name"
                                                : TextEscaper.sanitizeName(String.join(
                                                        ", ", tls.shown().names())))));
            case CERTIFICATE_ISSUER ->
                perMember(
                        seen,
                        "a certificate",
                        member -> member.handshake()
                                .map(tls -> "the client port's certificate was issued by "
                                        + TextEscaper.sanitizeName(tls.shown().issuer())));
            case USERS -> List.of("I have not checked etcd's users and roles.");
        };
    }

    /// Without a quorum, the headline of the diagnosis says all that is known.
    private static List<String> withQuorum(ClusterState seen, Function<ClusterHealth.Clear, String> sentences) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                ? List.of(sentences.apply(clear))
                : List.of();
    }

    /// Members with the same clause share a line.
    private static List<String> perMember(
            ClusterState seen, String what, Function<ObservedMember, Optional<String>> clause) {
        var members = ObservedMember.all(seen);
        var byClause = new LinkedHashMap<String, List<ObservedMember>>();
        members.forEach(member -> clause.apply(member)
                .ifPresent(text ->
                        byClause.computeIfAbsent(text, _ -> new ArrayList<>()).add(member)));
        return byClause.isEmpty()
                ? List.of("I could not read " + what + " on any member.")
                : byClause.entrySet().stream()
                        .map(entry -> onMembers(entry.getValue(), members) + entry.getKey() + ".")
                        .toList();
    }

    /// Begins a sentence about some of the members.
    static String onMembers(List<ObservedMember> some, List<ObservedMember> all) {
        return "On " + (some.size() > 1 && some.size() == all.size() ? "every member" : ObservedMember.listHosts(some))
                + ", ";
    }

    private static String describeLeader(ClusterState seen, ClusterHealth.Clear clear) {
        var leader = clear.member(clear.leader()).map(member -> ", " + member.where());
        var election = new ElectionHistory(seen)
                .lastElectionEvidence().stream()
                        .findFirst()
                        .map(clue -> " The last election was at " + Utc.clock(clue.at()) + ".");
        return "The cluster has a leader now" + leader.orElse("") + "." + election.orElse("");
    }

    private static String describeAlarm(String name, boolean isRaised) {
        return "The alarm " + name + (isRaised ? " is raised." : " is not raised now.");
    }

    private static String describeSpace(ClusterState seen, ClusterHealth.Clear clear) {
        return describeAlarm("NOSPACE", clear.isFull())
                + MemberDatabase.ofVoters(seen, clear).stream()
                        .max(Comparator.comparingLong(MemberDatabase::fileBytes))
                        .map(largest -> " The largest database, on " + largest.where() + ", has "
                                + Amounts.bytes(largest.fileBytes())
                                + largest.quota()
                                        .map(quota -> " of a quota of " + Amounts.bytes(quota))
                                        .orElse("")
                                + ".")
                        .orElse("");
    }

    private static String describeRevisions(ClusterState seen, ClusterHealth.Clear clear) {
        var compacted = ObservedMember.all(seen).stream()
                .flatMap(member -> member.latestValue(Metric.COMPACTED).stream())
                .filter(revision -> revision > 0)
                .max(Long::compare)
                .map(revision -> " Its history begins at revision " + revision + ".");
        return "The cluster is at revision " + clear.revision() + "." + compacted.orElse("")
                + (MemberDatabase.servesKubernetes(seen).orElse(false)
                        ? " kube-apiserver compacts every 5 minutes, unless its --etcd-compaction-interval differs."
                        : "");
    }

    private static String describeMembers(ClusterHealth.Clear clear) {
        var members = clear.members().stream()
                .map(member -> member.where() + " (id " + member.id() + (member.learner() ? ", learner" : "")
                        + (member.started() ? "" : ", never started") + ")");
        return "The member list has " + Amounts.list(members.toList()) + ".";
    }

    private static String describeLearners(ClusterHealth.Clear clear) {
        var hosts = clear.learners().stream().map(member -> member.where()).toList();
        return hosts.isEmpty()
                ? "The cluster has no learner now."
                : Amounts.list(hosts) + Amounts.plural(hosts.size(), " is a learner.", " are learners.");
    }

    private static Optional<String> describeBacklog(ObservedMember member) {
        return member.status()
                .filter(status -> status.appliedIndex() > 0)
                .map(status -> "the backlog is "
                        + Amounts.count(Math.max(0, status.raftIndex() - status.appliedIndex()), "entry", "entries"));
    }

    private static Optional<String> describeOpenFiles(ObservedMember member) {
        return member.latestValue(Metric.OPEN_FILES)
                .flatMap(open -> member.latestValue(Metric.MOST_FILES)
                        .map(most -> "etcd has " + Amounts.count(open, "open file") + ", and its limit is " + most));
    }

    private static String describeFirstEnd(ClusterState seen) {
        return CertificateExpiry.listAll(seen).stream()
                .flatMap(one -> one.where() instanceof Subject.Host(var host)
                        ? Stream.of("Of the certificates that I have read on the members, the first to expire is the "
                                + one.what().words() + " certificate on " + host + ", at " + Utc.day(one.notAfter())
                                + ".")
                        : Stream.empty())
                .findFirst()
                .orElse("I could not read a certificate on any member.");
    }
}
