package dev.quorate.http.page;

import dev.quorate.core.run.RunProgress;
import dev.quorate.core.text.Utc;
import dev.quorate.core.watch.QuietPeriods;

/// The page of a `quiet` command. The audit record keeps it as a run, but it has no vote, step or host output.
record QuietPeriodPage(String title, String cluster, String clusterHref, String asked, String reason, String id) {

    static boolean isQuietPeriodRun(RunProgress run) {
        return run.request().plan().ask().runbook().equals(QuietPeriods.RUNBOOK);
    }

    static QuietPeriodPage of(RunProgress run) {
        var plan = run.request().plan();
        return new QuietPeriodPage(
                plan.title(),
                plan.ask().cluster().value(),
                SiteLink.to(plan.ask().cluster()),
                run.request().asker() + " at " + Utc.day(run.request().posted()),
                plan.ask().reason().orElse(""),
                run.run().value());
    }
}
