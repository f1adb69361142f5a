package dev.quorate.runbooks.shapes;

import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.plan.VolumeCheck;
import dev.quorate.core.rehearsal.ClusterShape;
import dev.quorate.core.rehearsal.Sabotage;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// How the request of one row has ended.
///
/// - `doneBy`: the runbook, if its run is done
/// - `flaw`: what is wrong with that end, by the simulation's state
/// - `chances`: each sabotage for which the run had a moment
record Outcome(
        Row row,
        Sabotage sabotage,
        Optional<String> doneBy,
        Optional<String> flaw,
        List<Sabotage> chances,
        String lastWords) {
    static Outcome play(Row row, Sabotage sabotage, Path folder) {
        try (var site = new Site(row, folder)) {
            var command = site.arrange();
            site.ports.arm(sabotage);
            var end = askAndApprove(site.bot, command);
            if (isDone(end) && site.bot.newestRun().plan().onlyPrepares()) {
                end = askAndApprove(site.bot, command);
            }
            if (Boolean.getBoolean("shapes.transcript")) {
                System.out.println(row + ", " + sabotage + "\n" + String.join("\n", site.bot.chat.transcript()));
            }
            var doneBy =
                    isDone(end) ? Optional.of(site.bot.newestRun().plan().ask().runbook()) : Optional.<String>empty();
            return new Outcome(
                    row, sabotage, doneBy, judge(row, site, sabotage, end), listChances(row, site), end.text());
        } catch (InterruptedException | RuntimeException e) {
            throw new AssertionError(row + ", " + sabotage, e);
        }
    }

    private static Notice askAndApprove(TestBot bot, String command) throws InterruptedException {
        var place = bot.says("alice", command + " because it is time");
        bot.awaitNotice(_ -> bot.told(place).stream().anyMatch(Outcome::endsPlanning));
        var answer = bot.told(place).stream()
                .filter(Outcome::endsPlanning)
                .findFirst()
                .orElseThrow();
        if (!(answer instanceof Notice.CardShown(var card))) {
            return answer;
        }
        bot.clock.advance(Duration.ofSeconds(2));
        bot.approve(card);
        return bot.awaitNotice(notice -> notice instanceof Notice.RunChanged changed
                && changed.run().equals(card.run())
                && changed.state() != RunState.RUNNING
                && changed.state() != RunState.WAITING);
    }

    private static boolean endsPlanning(Notice notice) {
        return notice instanceof Notice.CardShown
                || notice instanceof Notice.Refused
                || notice instanceof Notice.Broken;
    }

    private static boolean isDone(Notice end) {
        return end instanceof Notice.RunChanged changed && changed.state() == RunState.DONE;
    }

    private static Optional<String> judge(Row row, Site site, Sabotage sabotage, Notice end) {
        var flaw = isDone(end) ? site.findFlaw() : Optional.<String>empty();
        if (flaw.isPresent()) {
            return Optional.of("done, but " + flaw.get());
        }
        if (sabotage.equals(Sabotage.NONE) && isDone(end)) {
            return findMissingProof(site.bot.newestRun());
        }
        if (sabotage.equals(Sabotage.NONE)) {
            return end instanceof Notice.Refused || hasFoundOldRelease(row, site)
                    ? Optional.empty()
                    : Optional.of("neither refused nor done");
        }
        if (!site.ports.hasHit()) {
            return Optional.of("the sabotage has missed its moment");
        }
        var changes = site.ports.listChangesAfterLoss();
        return changes.isEmpty() ? Optional.empty() : Optional.of("went on after the loss with " + changes);
    }

    /// If nothing else shows the version, only the reading of a volume finds a release without learners. A recovery
    /// must then halt at that step, which comes before any change of data.
    private static boolean hasFoundOldRelease(Row row, Site site) {
        var run = site.bot.newestRun();
        return row.get(ClusterShape.Omission.class) == ClusterShape.Omission.NO_VERSION
                && !row.get(Version.class).hasLearners()
                && run.state() == RunState.NEEDS_PERSON
                && run.plan().step(run.mark().step()).after() instanceof VolumeCheck.UsableSource;
    }

    private static Optional<String> findMissingProof(RunProgress run) {
        var needsProof = !run.startedHosts().isEmpty() && run.quorum().holds();
        return !needsProof || run.historyAtEnd().orElse(null) instanceof Verdict.Holds
                ? Optional.empty()
                : Optional.of("done without a proof of its history: " + run.historyAtEnd());
    }

    private static List<Sabotage> listChances(Row row, Site site) {
        var kinds = EnumSet.allOf(Sabotage.Kind.class);
        if (row.shape().runner() == ClusterShape.Runner.STATEFUL_SET) {
            // No process outside a pod has its address.
            kinds.remove(Sabotage.Kind.STRAY_ETCD);
        }
        return kinds.stream()
                .flatMap(kind -> IntStream.rangeClosed(1, site.ports.countChances(kind))
                        .mapToObj(number -> new Sabotage(kind, number)))
                .toList();
    }

    @Override
    public String toString() {
        return row + ", " + sabotage + ": " + flaw.orElse(doneBy.isPresent() ? "done" : "not done") + " | "
                + lastWords.replace('\n', ' ');
    }
}
