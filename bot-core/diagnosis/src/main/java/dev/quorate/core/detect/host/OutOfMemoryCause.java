package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The kernel killed etcd for its memory, or Go could not allocate any more.
public final class OutOfMemoryCause implements HostCause {
    static final LogPattern OOM_KILL_LINE = LogPattern.from(
                    "systemd", "OOM killer", "'oom-kill'", "systemd-oomd killed")
            .orFrom("the kernel", "Killed process \\d+ \\(etcd");
    private static final LogPattern ALLOC_FAILURE_LINE = LogPattern.of("cannot allocate memory")
            .orFrom("Go v1.26.8 runtime/mem_linux.go", "(?:runtime|fatal error): out of memory")
            .orFrom("Go v1.26.8 runtime/mpagealloc_64bit.go", "failed to reserve \\w+ summary memory");
    private static final Code CODE = new Code("out-of-memory", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var killed = host.lastStart().findEvidence(OOM_KILL_LINE);
        var starved = host.lastStart().findEvidence(ALLOC_FAILURE_LINE);
        var wasKilled = !killed.isEmpty() || host.symptoms().result().equals("oom-kill");
        if (host.isStopped() || (!wasKilled && starved.isEmpty())) {
            return Optional.empty();
        }
        var memory = host.inspection().flatMap(HostExam::memory);
        var limit = memory.flatMap(OutOfMemoryCause::findTightestLimit);
        var summary = "etcd on " + host.address() + (wasKilled ? " was OOM-killed: it" : "") + " ran out of memory.";
        var finding = CODE.on(host.address(), summary)
                .shownBy(killed)
                .shownBy(starved)
                .shownBy(memory.map(found -> host.evidence(describeMemory(host, found, limit))).stream()
                        .toList())
                .meaning("Its data is not the cause. A new member would need just as much memory on this host.")
                .curedBy(adviseOnMemory(host, limit));
        return host.lastStart()
                .find(OOM_KILL_LINE)
                .or(() -> host.lastStart().find(ALLOC_FAILURE_LINE))
                .map(line -> new LoggedFaultCheck(host).confirmFinding(line.line(), finding, finding.summary()))
                .orElse(Optional.of(finding));
    }

    static Optional<Map.Entry<String, Long>> findTightestLimit(HostExam.Memory memory) {
        return memory.limits().entrySet().stream()
                .filter(limit -> limit.getValue() < memory.bytes() || limitsAddressSpace(limit.getKey()))
                .min(Map.Entry.comparingByValue());
    }

    /// These limits count what is merely mapped, and etcd maps far more than it uses.
    private static boolean limitsAddressSpace(String limit) {
        return limit.startsWith("Limit");
    }

    static String describeMemory(ObservedHost host, HostExam.Memory memory, Optional<Map.Entry<String, Long>> limit) {
        return limit.map(found -> found.getKey() + " allows etcd " + Amounts.bytes(found.getValue()) + ". ")
                        .orElse("")
                + "The host has " + Amounts.bytes(memory.availableBytes()) + " of " + Amounts.bytes(memory.bytes())
                + " available."
                + host.databaseBytes()
                        .map(bytes -> " The database is " + Amounts.bytes(bytes) + ".")
                        .orElse("");
    }

    private static List<Cure> adviseOnMemory(ObservedHost host, Optional<Map.Entry<String, Long>> limit) {
        var cures = new HostCures(host);
        var unit = host.unit();
        var higher = limit.flatMap(OutOfMemoryCause::findHigherLimit);
        if (unit.isPresent() && higher.isPresent()) {
            var what = limitsAddressSpace(higher.get()) ? "remove" : "double";
            return cures.overrideUnit(unit.get(), what + " the unit's memory limit", higher.get());
        }
        var ofContainer = unit.flatMap(UnitFacts::container)
                .map(_ -> cures.settings()
                                .locateDirective("ExecStart=")
                                .edit("if the container has a memory limit, raise it")
                                .toClause()
                        + ". Otherwise ")
                .orElse("");
        return cures.repairByHand(
                ofContainer + "check what else uses the memory, or add memory to the host",
                "ps -eo rss,comm --sort=-rss | head");
    }

    /// Returns the setting that raises a limit of the unit. A container's limit has none.
    static Optional<String> findHigherLimit(Map.Entry<String, Long> limit) {
        var name = limit.getKey();
        return name.equals("memory.max")
                ? Optional.empty()
                : Optional.of(name + "=" + (limitsAddressSpace(name) ? "infinity" : 2 * limit.getValue()));
    }
}
