package dev.quorate.core.question;

import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.host.DiskUsage;
import dev.quorate.core.detect.load.HeavyClientDetector;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// The part of `space` about the members' hosts. The member with the fullest disk is shown in detail, and the others
/// in one line each. Hosts with plenty of room share one line.
record HostSpaceText(ClusterState seen) {
    /// With less, the memory of etcd is worth no explanation.
    private static final long LARGE_HEAP_BYTES = 256L << 20;

    private static final long MIN_SHRINKABLE_BYTES = 1 << 20;
    private static final int DETAILED_FROM_PERCENT = 50;

    List<Row> rows() {
        var disks = listDisks();
        if (KubernetesAccessDetector.isStatefulSet(seen)) {
            return List.of(Row.GAP, Row.text("I do not see how full the volumes of the pods are."));
        }
        if (disks.isEmpty()) {
            return List.of(
                    Row.GAP,
                    Row.text(
                            seen.hosts().stream().anyMatch(host -> host.seen().isPresent())
                                    ? "I could not read the disks and the memory of the hosts in time."
                                    : "I cannot see the disks and the memory of the hosts, because I could not log"
                                            + " in."));
        }
        var host = disks.getFirst().host();
        if (hasPlentyOfRoom(disks)) {
            return List.of(Row.text("The fullest disk, on " + host.address() + ", is "
                    + disks.getFirst().disk().usedPercent() + "% full. " + BotCommand.diagnose(host.address())
                    + " shows its free space and memory."));
        }
        var rows = new ArrayList<Row>();
        disks.stream()
                .filter(usage -> usage.host().address().equals(host.address()))
                .forEach(usage -> rows.addAll(describeDisk(usage)));
        rows.add(Row.GAP);
        HostResourcesText.describeMemory(host.address(), seen)
                .ifPresent(text -> rows.add(Row.text(text + explainMemory(host))));
        ObservedMember.all(seen).stream()
                .map(ObservedMember::host)
                .distinct()
                .filter(other -> !other.equals(host.address()))
                .forEach(other -> rows.add(Row.text(summarize(other, disks))));
        return rows;
    }

    /// Returns a sentence for the headline, or nothing if no disk is short of space.
    String headline() {
        return listDisks().stream()
                .limit(1)
                .filter(DiskUsage::isFilling)
                .map(usage -> " The disk of " + usage.host().address() + " is "
                        + usage.disk().usedPercent() + "% full.")
                .collect(Collectors.joining());
    }

    /// Returns what would give back the most space on the fullest disk that has any to give.
    List<Cure> cures() {
        return listDisks().stream()
                .map(DiskUsage::firstCures)
                .filter(cures -> !cures.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /// Whether every member's disk was read, and neither a disk nor etcd's memory needs an explanation.
    private boolean hasPlentyOfRoom(List<DiskUsage> disks) {
        var read = disks.stream().map(usage -> usage.host().address()).toList();
        return read.containsAll(TrustedMemberList.voterHosts(seen))
                && cures().isEmpty()
                && disks.stream()
                        .noneMatch(usage -> usage.isFilling() || usage.disk().usedPercent() >= DETAILED_FROM_PERCENT)
                && HeavyClientDetector.detectManyWatchers(seen).findAny().isEmpty()
                && ObservedMember.all(seen).stream()
                        .flatMap(member -> member.process().stream())
                        .allMatch(process -> process.heapBytes() < LARGE_HEAP_BYTES);
    }

    /// The fullest first.
    private List<DiskUsage> listDisks() {
        return ObservedHost.all(seen)
                .filter(ObservedHost::isMember)
                .flatMap(host -> host.disks().stream().map(disk -> new DiskUsage(host, disk)))
                .sorted(Comparator.comparingInt(
                                (DiskUsage usage) -> usage.disk().usedPercent())
                        .reversed())
                .toList();
    }

    private static List<Row> describeDisk(DiskUsage usage) {
        var rows = new ArrayList<>(
                List.of(Row.GAP, Row.text("On " + usage.host().address() + ", " + usage.describeFill() + ".")));
        var shares = usage.shares();
        if (!shares.isEmpty()) {
            rows.add(formatRow("size", "what", "what shrinks it"));
            shares.forEach(share -> rows.add(formatRow(
                    Amounts.bytes(share.bytes()),
                    share.name(),
                    share.bytes() < MIN_SHRINKABLE_BYTES ? "-" : share.remedy())));
        }
        usage.largestOtherFiles().forEach(file -> rows.add(Row.quote(file.text())));
        usage.explainLargeWal().ifPresent(why -> rows.add(Row.text(why)));
        return rows;
    }

    private static Row formatRow(String size, String name, String remedy) {
        return Row.columns(String.format(Locale.ROOT, "%8s  %-15s  %s", size, name, remedy));
    }

    /// The pages of the database count as etcd's memory, although the kernel can take them back.
    private static String explainMemory(ObservedHost host) {
        var process = host.inspection()
                .flatMap(HostExam::process)
                .filter(found -> found.heapBytes() > 0)
                .orElse(null);
        if (process == null) {
            return "";
        }
        var split = " Of that, " + Amounts.bytes(process.heapBytes())
                + " is its heap, and the rest is cached files that the kernel can reclaim."
                + HeavyClientDetector.detectManyWatchers(host.seen())
                        .filter(finding -> finding.isOn(host.address()))
                        .map(finding -> " " + finding.summary() + " " + finding.meaning())
                        .collect(Collectors.joining());
        if (process.heapBytes() < LARGE_HEAP_BYTES) {
            return split;
        }
        var keepsLog =
                host.etcdVersion().filter(version -> version.isAtLeast(3, 6, 0)).isEmpty();
        return split + " The heap holds the index of the keys, the answers to large reads and slow watches, and "
                + (keepsLog
                        ? "all writes since the last Raft snapshot, plus 5,000 before it. A lower snapshot-count,"
                        : "the last 5,000 writes. A lower snapshot-catchup-entries,")
                + " smaller values and regular compaction shrink it.";
    }

    private String summarize(Address host, List<DiskUsage> disks) {
        var own = disks.stream()
                .filter(usage -> usage.host().address().equals(host))
                .toList();
        if (own.isEmpty()) {
            return "I could not read the disk of " + host + ".";
        }
        var memory = seen.exam()
                .of(host)
                .flatMap(HostExam::process)
                .map(process -> " etcd uses " + Amounts.bytes(process.residentBytes()) + " of memory.");
        return "On " + host + ", " + own.stream().map(HostSpaceText::summarize).collect(Collectors.joining("; ")) + "."
                + memory.orElse("");
    }

    private static String summarize(DiskUsage usage) {
        return usage.describeFill()
                + usage.shares().stream()
                        .limit(1)
                        .map(share -> " (most: " + share.name() + ", " + Amounts.bytes(share.bytes()) + ")")
                        .collect(Collectors.joining());
    }
}
