package dev.quorate.core.detect;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.keys.Clients.PatroniMode;
import dev.quorate.core.cluster.keys.Clients.PatroniScope;
import dev.quorate.core.detect.facts.ClientRestarts;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What Patroni and Kubernetes do while etcd is interrupted. Cards, outages and answers all take their words from here.
public record ClientImpact(Clients clients, Interruption interruption, Rollback rollback) {
    /// etcd's default token names a Raft index. A restored cluster counts anew, and lets each request wait for that
    /// index.
    private static final String PATRONI_RESTART =
            "If Patroni uses an etcd password, restart Patroni after the restore.";

    private static final int MAX_NAMED_SCOPES = 3;

    private static final Pattern CLIENT_WORDS = Pattern.compile(
            "patroni|postgres|\\bpg|\\bdcs|primary|fail ?over|read.only|kube|k[38]s|\\bpods?\\b|api ?server|\\bclients",
            Pattern.CASE_INSENSITIVE);

    public enum Interruption {
        NONE,
        /// The quorum serves, but some member does not.
        SOME_MEMBERS,
        /// The quorum serves, but is slow or has lost keys.
        UNRELIABLE,
        /// etcd refuses writes, but still renews leases.
        NO_SPACE,
        /// Clients may or may not get an answer.
        POSSIBLE_OUTAGE,
        OUTAGE,
        /// etcd still takes writes, so there is time to pause Patroni.
        PLANNED_OUTAGE;

        public static Interruption of(ClusterState seen, List<Finding> findings) {
            return switch (Availability.of(seen, findings)) {
                case Availability.Serving _
                when findings.stream().anyMatch(Interruption::isSlowOrMissingData) -> UNRELIABLE;
                case Availability.Serving(_, var isHealthy) -> isHealthy ? NONE : SOME_MEMBERS;
                case Availability.ListsDiffer _ -> SOME_MEMBERS;
                case Availability.RefusingWrites(var health) -> health.isCorrupt() ? POSSIBLE_OUTAGE : NO_SPACE;
                case Availability.NoQuorum _, Availability.Defragmenting _ -> OUTAGE;
                case Availability.MajorityClosed _,
                        Availability.NoReadyPod _,
                        Availability.NoValidCertificate _,
                        Availability.Unreachable _,
                        Availability.Split _,
                        Availability.Unseen _ -> POSSIBLE_OUTAGE;
            };
        }

        private static boolean isSlowOrMissingData(Finding finding) {
            return Findings.affectsHealth(finding)
                    && (finding.layer() == Layer.LOAD
                            || Findings.isLostData(finding)
                            || Findings.isMassDeletion(finding));
        }

        public boolean allowsWrites() {
            return this == NONE || this == SOME_MEMBERS || this == UNRELIABLE;
        }
    }

    public enum Rollback {
        NONE,
        /// The cluster continues from one member, which may lack the last writes.
        LAST_WRITES,
        TO_BACKUP
    }

    /// What a restore would mean now, for somebody who asks before there is a plan.
    public static ClientImpact ofRestore(ClusterState seen) {
        var canPause = Interruption.of(seen, Findings.detect(seen)).allowsWrites();
        return new ClientImpact(
                seen.lineage().clients(),
                canPause ? Interruption.PLANNED_OUTAGE : Interruption.OUTAGE,
                Rollback.TO_BACKUP);
    }

    /// Returns what is left to do for the clients when this plan has rebuilt the cluster.
    public static List<String> listFollowUps(Plan plan) {
        var remarks = plan.remarks();
        var work = new ArrayList<String>();
        var isRebuilt = plan.makesItAnew() || plan.survivor().isPresent();
        if (isRebuilt && remarks.has(Remark.Kind.KUBERNETES)) {
            work.add("Restart " + ClientRestarts.KUBERNETES + ".");
        }
        if (plan.makesItAnew() && remarks.has(Remark.Kind.PATRONI)) {
            work.add(PATRONI_RESTART);
        }
        if (isRebuilt && remarks.has(Remark.Kind.PATRONI)) {
            work.add("Check `patronictl list`. If it shows maintenance mode, `patronictl resume` ends the pause.");
        }
        return work;
    }

    /// Whether a question is about these programs, and not only about etcd.
    public static boolean areNamedIn(String question) {
        return CLIENT_WORDS.matcher(question).find();
    }

    /// Whether all there is to say is that programs which may not even use the cluster keep working.
    public boolean isMoot() {
        return clients.isUnknown() && (interruption == Interruption.NONE || interruption == Interruption.SOME_MEMBERS);
    }

    /// Returns one remark for each program that is known to use the cluster.
    public List<Remark> remarks() {
        var remarks = new ArrayList<Remark>();
        if (clients.hasPatroni()) {
            remarks.add(Remark.of(Remark.Kind.PATRONI, describePatroni()));
        }
        if (clients.kubernetes()) {
            remarks.add(Remark.of(Remark.Kind.KUBERNETES, describeKubernetes()));
        }
        return remarks;
    }

    /// For somebody who asks. It covers both programs if neither is known.
    public String describe() {
        if (clients.isUnknown()) {
            return "If Patroni uses this cluster: " + describePatroni() + " If Kubernetes does: "
                    + describeKubernetes();
        }
        return remarks().stream().map(Remark::text).collect(Collectors.joining(" "));
    }

    private String describePatroni() {
        var meanwhile = switch (interruption) {
            case NONE -> "etcd is healthy, so it causes no failover now. In an outage, " + describePrimaries();
            case SOME_MEMBERS ->
                "No failover is expected and no pause is needed, if Patroni can reach every etcd member that is up.";
            case UNRELIABLE ->
                "etcd answers, but slow answers or lost keys can cause a failover. Check `patronictl list`.";
            case NO_SPACE ->
                "A running primary stays writable, but PostgreSQL cannot fail over while etcd refuses writes.";
            case POSSIBLE_OUTAGE -> "I cannot tell whether etcd works for Patroni. " + describePrimaries();
            case OUTAGE -> describePrimaries() + " Until etcd is back, neither failover nor `patronictl pause` works.";
            case PLANNED_OUTAGE ->
                describePrimaries()
                        + (mayDemote()
                                ? " To avoid that, run `patronictl pause --wait` first, per scope and Citus group."
                                : "");
        };
        if (rollback == Rollback.NONE && interruption == Interruption.PLANNED_OUTAGE && mayDemote()) {
            return meanwhile + " Run `patronictl resume` afterwards.";
        }
        return switch (rollback) {
            case NONE -> meanwhile;
            // The cluster keeps its id, and Patroni rejects a Raft term below the highest that it saw under that id.
            case LAST_WRITES ->
                meanwhile + " If PostgreSQL stays read-only afterwards, restart Patroni, which may reject the"
                        + " recovered cluster as stale.";
            case TO_BACKUP ->
                meanwhile + " The backup's settings return, which can end a pause and cause a failover."
                        + " A snapshot's leader returns only if it is the one that I last saw. "
                        + PATRONI_RESTART;
        };
    }

    private boolean mayDemote() {
        return !clients.hasPatroni()
                || clients.hasUnreadScopes()
                || clients.patroni().stream().anyMatch(scope -> scope.mode() != PatroniMode.PAUSED);
    }

    private String describePrimaries() {
        if (!clients.hasPatroni()) {
            return "PostgreSQL turns read-only without etcd, unless Patroni is paused or has `failsafe_mode`.";
        }
        var sentences = new StringJoiner(" ");
        clients.patroni().stream()
                .collect(Collectors.groupingBy(PatroniScope::mode, TreeMap::new, Collectors.toList()))
                .forEach((mode, scopes) ->
                        sentences.add("PostgreSQL (" + listNames(scopes) + ") " + describeFate(mode, scopes)));
        if (clients.hasUnreadScopes()) {
            sentences.add("Scopes that I have not read may turn read-only.");
        }
        return sentences.toString();
    }

    private static String describeFate(PatroniMode mode, List<PatroniScope> scopes) {
        var earliest = scopes.stream().mapToInt(PatroniScope::minSeconds).min().orElseThrow();
        var latest = scopes.stream().mapToInt(PatroniScope::maxSeconds).max().orElseThrow();
        return switch (mode) {
            case DEMOTES -> "turns read-only after about " + earliest + " to " + latest + " s without etcd.";
            case UNREADABLE -> "has settings that I cannot read, and may turn read-only without etcd.";
            // Older releases take some errors of a failing member for the loss of their lock.
            case FAILSAFE ->
                "stays writable while its primary reaches all Patroni nodes (`failsafe_mode`)."
                        + " Patroni before 4.1.3 may still demote it.";
            case PAUSED -> "keeps its primary, because Patroni is paused.";
        };
    }

    private static String listNames(List<PatroniScope> scopes) {
        var names = new ArrayList<>(scopes.stream()
                .limit(MAX_NAMED_SCOPES)
                .map(scope -> "`" + scope.name() + "`")
                .toList());
        if (scopes.size() > MAX_NAMED_SCOPES) {
            names.add((scopes.size() - MAX_NAMED_SCOPES) + " more");
        }
        return Amounts.list(names);
    }

    private String describeKubernetes() {
        var meanwhile = switch (interruption) {
            case NONE -> "Running pods go on, and etcd accepts changes.";
            case SOME_MEMBERS ->
                "Running pods go on. An API server that uses only one member, as with kubeadm, fails while that member"
                        + " is down.";
            case UNRELIABLE ->
                "Running pods go on, unless etcd has lost their objects. The API may be slow or show old data.";
            case NO_SPACE -> "Running pods go on, but nothing can be changed or rescheduled while etcd refuses writes.";
            case POSSIBLE_OUTAGE, OUTAGE, PLANNED_OUTAGE ->
                "Running pods go on, but nothing can be changed or rescheduled without etcd.";
        };
        var restart = " Afterwards, restart " + ClientRestarts.KUBERNETES + ".";
        return switch (rollback) {
            case NONE -> meanwhile;
            case LAST_WRITES -> meanwhile + restart;
            case TO_BACKUP -> meanwhile + restart + " Pods that are newer than the backup are then stopped.";
        };
    }
}
