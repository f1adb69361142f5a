package dev.quorate.core.question;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.finding.Report;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The disk and the memory of a host, in one line each.
public final class HostResourcesText {
    private HostResourcesText() {}

    /// Says so if neither could be read.
    public static List<Report.Row> of(Address host, ClusterState seen) {
        var pod = seen.pod(host).filter(facts -> facts.status().isPresent());
        if (pod.isPresent()) {
            var status = pod.get().status().orElseThrow();
            return List.of(Report.Row.text("The pod " + pod.get().name() + " is on "
                    + status.node().orElse("no node") + ", and has restarted "
                    + Amounts.count(status.restarts(), "time") + "."));
        }
        var rows = new ArrayList<Report.Row>();
        seen.exam().of(host).ifPresent(exam -> {
            exam.disks().forEach(disk -> rows.add(Report.Row.text(describeDisk(host, disk))));
            exam.memory().ifPresent(memory -> rows.add(Report.Row.text(describeMemory(host, memory, exam))));
        });
        return rows.isEmpty()
                ? List.of(Report.Row.text("I could not read the disk and the memory of " + host + "."))
                : rows;
    }

    static Optional<String> describeMemory(Address host, ClusterState seen) {
        return seen.exam().of(host).flatMap(exam -> exam.memory().map(memory -> describeMemory(host, memory, exam)));
    }

    private static String describeDisk(Address host, HostExam.FileSystem disk) {
        return "Disk of " + host + ": " + Amounts.bytes(disk.freeBytes()) + " of " + Amounts.bytes(disk.bytes())
                + " free on " + TextEscaper.sanitizeName(disk.mountPoint()) + (disk.readOnly() ? ", read-only." : ".");
    }

    private static String describeMemory(Address host, HostExam.Memory memory, HostExam exam) {
        var limit = memory.limits().values().stream().min(Long::compare).map(Amounts::bytes);
        var use = exam.process()
                .map(process -> " etcd uses " + Amounts.bytes(process.residentBytes())
                        + limit.map(", and is limited to "::concat).orElse("") + ".")
                .or(() -> limit.map(bytes -> " etcd is limited to " + bytes + "."));
        return "Memory of " + host + ": " + Amounts.bytes(memory.availableBytes()) + " of "
                + Amounts.bytes(memory.bytes()) + " available." + use.orElse("");
    }
}
