package dev.quorate.deploy.provision;

import dev.quorate.core.cluster.DroppedFlags;
import dev.quorate.core.cluster.RenamedFlag;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.cluster.VersionEffect;
import dev.quorate.deploy.check.CheckLine;
import java.util.ArrayList;
import java.util.List;

/// Finds settings that other etcd versions understand but this version does not.
record VersionFindings(HostUnit unit, Settings settings, Version version) {
    List<CheckLine> list() {
        var findings = new ArrayList<CheckLine>();
        settings.flags()
                .values()
                .keySet()
                .forEach(flag -> DroppedFlags.of(flag, version)
                        .ifPresent(dropped -> findings.add(CheckLine.fail(
                                unit.label() + ": etcd " + dropped.since() + " and newer refuse to start with --" + flag
                                        + ", which was removed",
                                RenamedFlag.of(flag)
                                        .map(renamed -> renamed.replacement(
                                                "--"::concat,
                                                settings.flags().values().getOrDefault(flag, "")))
                                        .orElse("remove it")))));
        if (settings.variables().containsKey("ETCD_DISCOVERY") && VersionEffect.DISCOVERY_IGNORED.in(version)) {
            findings.add(CheckLine.fail(
                    unit.label() + ": etcd " + version + " " + VersionEffect.DISCOVERY_IGNORED.effect() + " ("
                            + VersionEffect.DISCOVERY_IGNORED.source() + ")",
                    VersionEffect.DISCOVERY_IGNORED.remedy()));
        }
        return findings;
    }
}
