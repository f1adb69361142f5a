package dev.quorate.core.plan;

import java.util.Map;

/// The text of a plan that is hashed, as `key: value` lines. It includes every component of every record. Line breaks
/// and backslashes in values are escaped, so that no value can pose as another line.
final class CanonicalPlanText {
    private final StringBuilder text = new StringBuilder();

    private CanonicalPlanText() {}

    static String text(Plan plan) {
        return new CanonicalPlanText().appendPlan(plan).text.toString();
    }

    private CanonicalPlanText appendPlan(Plan plan) {
        appendLine("quorate plan", "1");
        appendLine("title", plan.title());
        appendLine("runbook", plan.ask().runbook());
        appendLine("cluster", plan.ask().cluster());
        plan.ask().slots().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(slot -> appendLine("slot " + slot.getKey(), Ask.word(slot.getValue())));
        appendLine("asker", plan.ask().asker());
        appendLine("reason", plan.ask().reason().orElse(""));
        appendLine("cluster id", plan.clusterId());
        appendLine("versions", plan.versions());
        appendLine("observed", plan.observedAt());
        plan.fingerprint().facts().forEach((key, value) -> appendLine("fact " + key, value));
        plan.start().seats().forEach(seat -> appendLine("seat", seat));
        plan.focus().forEach(focus -> appendLine("focus", focus));
        plan.typedRemarks().all().stream()
                .filter(remark -> remark.kind() != Remark.Kind.PROVEN)
                .forEach(this::appendRemark);
        plan.steps().forEach(this::appendStep);
        return this;
    }

    private void appendRemark(Remark remark) {
        appendLine("remark", remark.text());
        if (!remark.isDerivableFromText()) {
            appendLine(" as data", remark);
        }
    }

    private void appendStep(Step step) {
        appendLine("step", step.title());
        appendLine(" risk", step.risk().word());
        appendLine(" target", step.target());
        appendLine(" before", HashedCheckText.of(step.before()));
        appendLine(" before as data", step.before());
        appendLine(" action", step.action());
        appendLine(" after", HashedCheckText.of(step.after()));
        appendLine(" after as data", step.after());
        appendSettings(step.after());
        appendLine(" undo", step.undo());
        appendLine(" wait seconds", step.waitSeconds());
    }

    /// Repeats lists of free text with one element per line: in a printed list, `a, b` could be one element or two.
    private void appendSettings(Check check) {
        switch (check) {
            case HostCheck.Computed computed -> {
                computed.environment().forEach((key, value) -> appendLine(" after variable " + key, value));
                computed.arguments().forEach(argument -> appendLine(" after argument", argument));
                computed.loadedDropIns().forEach(path -> appendLine(" after drop-in", path));
                computed.fileSettings().forEach((key, value) -> appendLine(" after file setting " + key, value));
            }
            case HostCheck.RestartsFromLog restarts -> appendSettings(restarts.settings());
            case RecoveryCheck.StartedWith started -> appendSettings(started.settings());
            case SpaceCheck _, KeyCheck _, CertificateCheck _, PodCheck _, VolumeCheck _ -> {}
            case Check.Anything _,
                    CureCheck _,
                    RestartCheck _,
                    RecoveryCheck.DownWithMore _,
                    RecoveryCheck.Reproducible _,
                    RecoveryCheck.SelfPromoted _,
                    RecoveryCheck.FurthestOfSide _,
                    RecoveryCheck.MayServe _,
                    RecoveryCheck.ServesOrDenies _,
                    RecoveryCheck.NoOldAlarm _,
                    RecoveryCheck.AllBack _,
                    RecoveryCheck.Reached _,
                    HostCheck.Fenced _,
                    HostCheck.Unmasked _,
                    HostCheck.Cleared _,
                    HostCheck.Enabled _,
                    HostCheck.StartLocked _,
                    HostCheck.RivalManifest _,
                    HostCheck.DataEntry _,
                    HostCheck.Runs _,
                    HostCheck.HoldsLog _,
                    HostCheck.NoData _,
                    HostCheck.NothingAside _,
                    HostCheck.DropInOnDisk _,
                    HostCheck.DropInGone _,
                    ClusterCheck _,
                    DataCheck _ -> {}
        }
    }

    /// Records print every component by name; strings inside come from typed values or are escaped here as a
    /// whole.
    private void appendLine(String key, Object value) {
        var escaped =
                value.toString().replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r");
        text.append(key).append(": ").append(escaped).append('\n');
    }
}
