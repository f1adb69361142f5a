package dev.quorate.core.plan;

import java.util.Map;

/// The text of a plan that is hashed, as `key: value` lines. It includes every component of every record. Line breaks
/// and backslashes in values are escaped, so that no value can pose as another line.
final class Canonical {
    private final StringBuilder text = new StringBuilder();

    private Canonical() {}

    static String text(Plan plan) {
        return new Canonical().plan(plan).text.toString();
    }

    private Canonical plan(Plan plan) {
        line("quorate plan", "1");
        line("title", plan.title());
        line("runbook", plan.ask().runbook());
        line("cluster", plan.ask().cluster());
        plan.ask().slots().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(slot -> line("slot " + slot.getKey(), Ask.word(slot.getValue())));
        line("asker", plan.ask().asker());
        line("reason", plan.ask().reason().orElse(""));
        line("cluster id", plan.clusterId());
        line("versions", plan.versions());
        line("observed", plan.observedAt());
        plan.fingerprint().facts().forEach((key, value) -> line("fact " + key, value));
        plan.start().seats().forEach(seat -> line("seat", seat));
        plan.focus().forEach(focus -> line("focus", focus));
        plan.typedRemarks().all().stream()
                .filter(remark -> remark.kind() != Remark.Kind.PROVEN)
                .forEach(this::remark);
        plan.steps().forEach(this::step);
        return this;
    }

    private void remark(Remark remark) {
        line("remark", remark.text());
        if (!remark.isToldByItsText()) {
            line(" as data", remark);
        }
    }

    private void step(Step step) {
        line("step", step.title());
        line(" risk", step.risk().word());
        line(" target", step.target());
        line(" before", HashedWords.of(step.before()));
        line(" before as data", step.before());
        line(" action", step.action());
        line(" after", HashedWords.of(step.after()));
        line(" after as data", step.after());
        settings(step.after());
        line(" undo", step.undo());
        line(" wait seconds", step.waitSeconds());
    }

    /// Repeats lists of free text with one element per line: in a printed list, `a, b` could be one element or two.
    private void settings(Check check) {
        switch (check) {
            case HostCheck.Computed computed -> {
                computed.environment().forEach((key, value) -> line(" after variable " + key, value));
                computed.arguments().forEach(argument -> line(" after argument", argument));
                computed.loadedDropIns().forEach(path -> line(" after drop-in", path));
                computed.fileSettings().forEach((key, value) -> line(" after file setting " + key, value));
            }
            case HostCheck.RestartsFromLog restarts -> settings(restarts.settings());
            case RecoveryCheck.StartedWith started -> settings(started.settings());
            case SpaceCheck _, CertificateCheck _ -> {}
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
    private void line(String key, Object value) {
        text.append(key)
                .append(": ")
                .append(value.toString()
                        .replace("\\", "\\\\")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r"))
                .append('\n');
    }
}
