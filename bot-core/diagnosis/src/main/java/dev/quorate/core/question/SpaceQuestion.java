package dev.quorate.core.question;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.BlockedMember;
import dev.quorate.core.assessment.members.MemberDatabase;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.keys.Usage;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.detect.data.CompactionAdvice;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// `space`: what fills the database, by the prefix of the keys, what fills the disks and the memory, and what would
/// help.
record SpaceQuestion() implements Question {
    private static final int MAX_PREFIXES = 12;

    /// A part below this percentage of the file is not worth a plan.
    private static final int MIN_SAVING_PERCENT = 25;

    @Override
    public Phrase phrase() {
        return Phrase.of("space");
    }

    @Override
    public String summary() {
        return "what fills database, disk and memory";
    }

    @Override
    public Set<Detail> details() {
        return Set.of(Detail.USAGE, Detail.VITALS);
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return reportUnknown(seen, "I see no member with a quorum", "diagnose");
        }
        var source = MemberDatabase.ofVoters(seen, health).stream()
                .filter(one -> one.usage().isPresent())
                .findFirst();
        if (source.isEmpty()) {
            return reportUnknown(seen, explainNoSnapshot(seen, health), "size");
        }
        return switch (source.get().usage().orElseThrow()) {
            case Usage.Unread(var why) ->
                reportUnknown(
                        seen, "I could not get a snapshot from " + source.get().where() + ": " + why, "size");
            case Usage.Read usage -> reportUsage(source.get(), health, usage);
        };
    }

    private static String explainNoSnapshot(ClusterState seen, ClusterHealth.Clear health) {
        if (!health.has(Capability.QUOTA)) {
            return "etcd 2 has no database file";
        }
        if (!BlockedMember.endpoints(seen).isEmpty()) {
            return seen.nameOf(BlockedMember.endpoints(seen).getFirst())
                    + " is being defragmented. Ask again when it answers";
        }
        return seen.exam().underWay().isPresent()
                ? "A snapshot could delay the plan that is running. Ask again when the plan has ended"
                : "No member sent me a snapshot in time";
    }

    private static Report reportUnknown(ClusterState seen, String why, String next) {
        var hosts = new HostSpaceText(seen);
        var rows = new ArrayList<>(List.of(
                Row.headline("I cannot tell what fills the database of " + seen.name() + "." + hosts.headline()),
                Row.text(why + ".")));
        rows.addAll(hosts.rows());
        if (!hosts.cures().isEmpty()) {
            rows.add(Row.GAP);
            rows.addAll(FindingText.cures(hosts.cures()));
        }
        return Report.of(rows).offering(List.of(next));
    }

    private static Report reportUsage(MemberDatabase source, ClusterHealth.Clear health, Usage.Read usage) {
        var rows = new ArrayList<Row>();
        var hosts = new HostSpaceText(source.seen());
        var larger = findLargerMember(source, health);
        var fileBytes = larger.map(MemberDatabase::fileBytes).orElse(usage.fileBytes());
        rows.add(Row.headline("The database of " + source.seen().name() + " is " + Amounts.bytes(fileBytes)
                + larger.map(one -> " on " + one.where()).orElse("")
                + larger.orElse(source)
                        .quota()
                        .map(quota -> ", " + 100 * fileBytes / quota + "% of its quota")
                        .orElse("")
                + (health.isFull() ? ". Writes are refused (alarm NOSPACE)." : ".") + hosts.headline()));
        rows.add(Row.text("On " + source.where() + ": " + Amounts.bytes(usage.liveBytes()) + " live, "
                + Amounts.bytes(usage.historyBytes()) + " history, " + Amounts.bytes(usage.freeBytes()) + " free, "
                + Amounts.bytes(usage.otherBytes()) + " overhead."));
        if (!usage.prefixes().isEmpty()) {
            rows.add(Row.GAP);
            rows.add(formatRow("live", "history", "keys", "prefix"));
            for (var one : limitPrefixes(usage.prefixes())) {
                var live = Amounts.bytes(one.liveBytes());
                rows.add(formatRow(
                        live, Amounts.bytes(one.historyBytes()), Amounts.groupThousands(one.keys()), one.name()));
            }
        }
        rows.addAll(hosts.rows());
        rows.add(Row.GAP);
        // What the database needs is last, because it can stop all writes.
        var advice = new ArrayList<Row>();
        var command = addAdvice(larger.orElse(source), fileBytes, health, usage, advice);
        command.ifPresent(text -> advice.add(Row.command(text)));
        if (advice.isEmpty()) {
            var isFine = hosts.cures().isEmpty() && hosts.headline().isEmpty();
            rows.add(Row.text(
                    isFine
                            ? "There is nothing to do: compacting or defragmenting would free very little."
                            : "Compacting or defragmenting would free very little."
                                    + (hosts.cures().isEmpty()
                                            ? " Enlarge the disk, or delete keys that nobody needs."
                                            : "")));
        }
        rows.addAll(FindingText.cures(hosts.cures()));
        if (!advice.isEmpty() && !hosts.cures().isEmpty()) {
            rows.add(Row.GAP);
        }
        rows.addAll(advice);
        return Report.of(rows).offering(command.stream().toList());
    }

    /// All members have the same keys, but one that was left out of a defragmentation has more free pages.
    private static Optional<MemberDatabase> findLargerMember(MemberDatabase source, ClusterHealth.Clear health) {
        return MemberDatabase.ofVoters(source.seen(), health).stream()
                .filter(one -> 10 * one.fileBytes() > 11 * source.fileBytes())
                .max(Comparator.comparingLong(MemberDatabase::fileBytes));
    }

    private static Row formatRow(String live, String history, String keys, String prefix) {
        return Row.columns(String.format(Locale.ROOT, "%8s  %8s  %10s  %s", live, history, keys, prefix));
    }

    private static List<Usage.Prefix> limitPrefixes(List<Usage.Prefix> all) {
        if (all.size() <= MAX_PREFIXES + 1) {
            return all;
        }
        var rest = all.subList(MAX_PREFIXES, all.size());
        var shown = new ArrayList<>(all.subList(0, MAX_PREFIXES));
        shown.add(new Usage.Prefix(
                "(all other keys)",
                rest.stream().mapToLong(Usage.Prefix::keys).sum(),
                rest.stream().mapToLong(Usage.Prefix::liveBytes).sum(),
                rest.stream().mapToLong(Usage.Prefix::historyBytes).sum()));
        return shown;
    }

    /// Adds what would help the database, if anything, and returns the command for it.
    private static Optional<String> addAdvice(
            MemberDatabase largest, long fileBytes, ClusterHealth.Clear health, Usage.Read usage, List<Row> rows) {
        var seen = largest.seen();
        var used = usage.fileBytes() - usage.freeBytes();
        var hasHistory = 100 * (used - usage.leastBytes()) >= MIN_SAVING_PERCENT * fileBytes
                && largest.isWorthShrinkingTo(usage.leastBytes());
        var isLeftToKubernetes = MemberDatabase.servesKubernetes(seen).orElse(false) && !health.isFull();
        if (largest.fills(usage.leastBytes(), 80)) {
            rows.add(Row.text(
                    "Live keys take most of the quota, and no compaction frees them. Delete those that nobody needs,"
                            + " or raise "
                            + CompactionAdvice.locateQuotaSetting(seen) + " on every member."
                            + (health.isFull() ? " Then:" : "")));
            return Optional.of("free space").filter(_ -> health.isFull());
        }
        if (health.isFull() && largest.hasRoom() && !largest.isWorthShrinkingTo(usage.leastBytes())) {
            rows.add(Row.text("The database has room again, and only the alarm is left. To disarm the alarm:"));
            return Optional.of("free space");
        }
        if (hasHistory) {
            rows.add(Row.text(CompactionAdvice.describe(seen)));
        }
        if (health.isFull() || (hasHistory && !isLeftToKubernetes)) {
            rows.add(Row.text(
                    "Compacting and defragmenting would leave about " + Amounts.bytes(usage.leastBytes()) + ":"));
            return Optional.of("free space");
        }
        if (largest.isWorthShrinkingTo(used)) {
            rows.add(Row.text("etcd reuses the free space in the file by itself. Defragmenting would give "
                    + Amounts.bytes(fileBytes - used) + " back to the disk:"));
            return Optional.of("defragment cluster");
        }
        return Optional.empty();
    }
}
