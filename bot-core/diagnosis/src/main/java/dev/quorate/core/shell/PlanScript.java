package dev.quorate.core.shell;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Arithmetic.Seat;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.mask.SecretMask;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.CertificateCheck;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.CureCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.KeyCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodCheck;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.RestartCheck;
import dev.quorate.core.plan.SpaceCheck;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.VolumeCheck;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Turns a plan into a Bash script for a person. Every repair that Quorate prints comes from here, so a corrected
/// runbook corrects it too. A [MemberShell] has the commands for the members' hosts or pods.
///
/// The script is a quoted here-document for a Bash of its own. So the person's shell reads all of it before anything
/// runs, expands nothing in it, and outlives an error.
///
/// Each command stands behind `run` or `await`, which count the commands that have succeeded, and keep that number in
/// a file. A second paste therefore continues at the command that failed, and repeats no change. Once the script has
/// finished, a paste does nothing: the plan was made for the cluster as it was before.
public final class PlanScript {

    private static final int SHORT_LIMIT_SECONDS = 120;
    private static final int LONG_LIMIT_SECONDS = 3600;

    private static final String SERVES = " is (healthy|unhealthy.*(Alarm|corrupt cluster))";

    private final Plan plan;
    private final ClusterState seen;
    private final MemberShell shell;
    private final PublishedPorts ports;
    private final ScriptLines script = new ScriptLines();
    private final List<String> steps = new ArrayList<>();

    /// The printed numbers of the steps that the script leaves out, and of those that it does not check.
    private final List<Integer> skippedSteps = new ArrayList<>();

    private final List<Integer> uncheckedSteps = new ArrayList<>();
    private int printedSteps;

    private PlanScript(Plan plan, ClusterState seen, MemberShell shell) {
        this.plan = plan;
        this.seen = seen;
        this.shell = shell;
        ports = PublishedPorts.find(plan, seen);
    }

    /// Returns the lines from `bash` to the end of the script. Empty if no script can do the plan.
    ///
    /// - `seen`: the observation that the plan was made from
    /// - `user`: whose password the script asks for, if etcd needs a login
    public static Optional<List<String>> write(
            Plan plan, Digest digest, ClusterState seen, MemberShell shell, Optional<String> user) {
        var isOld = plan.generation() == Generation.V2
                || !Version.parse(plan.versions()).map(Version::hasLearners).orElse(true);
        if (isOld || plan.steps().stream().noneMatch(Step::changes)) {
            return Optional.empty();
        }
        var writer = new PlanScript(plan, seen, shell);
        for (var number = 1; number <= plan.steps().size(); number++) {
            if (!writer.addStep(number)) {
                return Optional.empty();
            }
        }
        var lines = writer.assemble(digest, user);
        // A script in which the mask hides a word would do something else.
        var text = String.join("\n", lines);
        return SecretMask.apply(text).equals(text) ? Optional.of(lines) : Optional.empty();
    }

    /// Returns the bot's own user, which shows that etcd asks for a login.
    public static Optional<String> findUser(ClusterState seen) {
        return seen.exam().endpoints().values().stream()
                .flatMap(vitals -> vitals.credentials().user().stream())
                .findFirst()
                .or(() -> seen.lineage().clients().mustLogIn() ? Optional.of("root") : Optional.empty());
    }

    static String lastLine(Digest digest) {
        return "END_OF_PLAN_" + digest.brief();
    }

    private List<String> assemble(Digest digest, Optional<String> user) {
        var cluster = listClusterChecks();
        shell.define(EtcdctlCommands.findEndpointsIn(Stream.concat(cluster.stream(), steps.stream())), script);
        var lines = new ArrayList<>(List.of("bash /dev/fd/3 3<<'" + lastLine(digest) + "'", "set -euo pipefail"));
        lines.add("progress=~/.quorate-plan-" + digest.brief());
        Stream.concat(Stream.of(ScriptLines.read("plan.bash")), script.definitions.stream())
                .flatMap(String::lines)
                .forEach(lines::add);
        lines.addAll(List.of("", "begin"));
        lines.addAll(script.conditions);
        user.ifPresent(name -> lines.add(command("log_in", name)));
        lines.addAll(script.preflight);
        lines.addAll(cluster);
        lines.addAll(steps);
        lines.add("");
        // A here-document ends only at a line that is not indented, and a printed block indents each of its entries.
        lines.add(command("finish", describeEnd()) + "\n" + lastLine(digest));
        return lines;
    }

    private String describeEnd() {
        var skipped = skippedSteps.isEmpty() ? "" : ", except " + nameSteps(skippedSteps);
        var unchecked = uncheckedSteps.isEmpty() ? "" : " Not checked: " + nameSteps(uncheckedSteps) + ".";
        return "All steps are done" + skipped + "." + unchecked + " Ask Quorate to diagnose.";
    }

    private static String nameSteps(List<Integer> numbers) {
        return Amounts.plural(numbers.size(), "step ", "steps ") + Amounts.list(numbers);
    }

    /// Tries the certificates and the login, and notices a member that has failed since the plan was made, or a quorum
    /// that has come back.
    private List<String> listClusterChecks() {
        var seats = plan.start().seats().stream().filter(Seat::voter).toList();
        if (!plan.start().quorum().holds()
                && !isSplit()
                && (plan.makesItAnew() || plan.survivor().isPresent())) {
            var touched =
                    plan.actions(Action.OnHost.class).map(Action.OnHost::host).toList();
            var flags = seats.stream()
                    .filter(seat -> plan.survivor().isEmpty() || touched.contains(seat.address()))
                    .sorted(Comparator.comparing(seat -> !plan.survivor().equals(Optional.of(seat.address()))))
                    .map(seat -> "--endpoints=" + endpointOf(seat))
                    .toArray(String[]::new);
            return flags.length == 0 ? List.of() : List.of(command(command("check has_no_quorum", SERVES), flags));
        }
        return seats.stream()
                .filter(Seat::healthy)
                .limit(1)
                .flatMap(seat -> requireHealth(plan.start(), endpointOf(seat)).stream())
                .map(condition -> "await " + condition)
                .toList();
    }

    /// Returns the condition that as many members serve as the plan expects. An alarm does not count against that.
    private Optional<String> requireHealth(Arithmetic members, Url via) {
        if (!members.quorum().holds() || seen.answered().isEmpty() || isSplit()) {
            return Optional.empty();
        }
        var health = new EtcdctlCommands(via, plan.generation()).healthCommand();
        return Optional.of(
                command("has " + members.quorum().healthy(), SERVES) + " " + ports.replaceClusterFlag(health, members));
    }

    /// Each side of a split knows only its own members.
    private boolean isSplit() {
        return !plan.hostsBySplitSide().isEmpty();
    }

    /// Returns false if no script can do the step.
    private boolean addStep(int number) {
        var step = plan.step(number);
        // The values of keys are in a file on the bot's machine, and only Quorate can make a learner's log a voter's.
        if (step.action().as(Action.OnKeys.class).isPresent() || step.after() instanceof RecoveryCheck.SelfPromoted) {
            return false;
        }
        var via = plan.start().seats().stream()
                .findFirst()
                .map(this::endpointOf)
                .orElseGet(() -> seen.endpoints().getFirst().endpoint());
        var endpoints = StepEndpoints.at(plan, number, via, this::endpointOf);
        var printed = printedSteps + 1;
        script.step.clear();
        var outcome = step.action()
                .as(Action.OnHost.class)
                .map(action -> shell.addAction(step, action, script))
                .orElseGet(() -> addCalls(step, endpoints));
        if (outcome == MemberShell.Outcome.ADDED && script.step.isEmpty() && step.changes()) {
            return true;
        }
        switch (outcome) {
            case IMPOSSIBLE -> {
                return false;
            }
            case SKIPPED -> skippedSteps.add(printed);
            case UNCHECKED -> uncheckedSteps.add(printed);
            case ADDED -> addChecks(step, printed, endpoints);
        }
        printedSteps = printed;
        steps.addAll(List.of("", command("step " + printed + " " + limitSeconds(step), shell.titleOf(step))));
        // Another member may have failed since the first paste, and this one would then be needed for the quorum.
        if (step.action().change() instanceof Change.Stop || step.action().change() instanceof Change.RemoveMember) {
            requireHealth(plan.membersAfter(number - 1), endpoints.via())
                    .ifPresent(condition -> steps.add("check repeat " + condition));
        }
        script.step.forEach(line -> steps.add(ports.replaceClusterFlag(line, plan.membersAfter(number))));
        return true;
    }

    private MemberShell.Outcome addCalls(Step step, StepEndpoints endpoints) {
        if (shell.prepareCall(step, script)) {
            step.action()
                    .as(Action.Promote.class)
                    .map(promotion -> List.of(promoteAtLeader(promotion.peerUrl(), endpoints)))
                    .orElseGet(() -> Commands.forAction(plan, step, endpoints.via()))
                    .forEach(script::run);
        }
        return MemberShell.Outcome.ADDED;
    }

    private String promoteAtLeader(Url learner, StepEndpoints endpoints) {
        var voters = endpoints.seats().stream()
                .filter(seat ->
                        seat.voter() && seat.healthy() && !seat.peerUrl().equals(learner))
                .map(seat -> "--endpoints=" + endpointOf(seat));
        return command(command("promote", learner.toString()), voters.toArray(String[]::new));
    }

    private void addChecks(Step step, int printed, StepEndpoints endpoints) {
        var check = step.after();
        var start = script.step.size();
        var isOwn = RevisionComparison.addFor(check, plan, seen, shell, script)
                || shell.addWait(check, endpoints.via(), script);
        if (!isOwn) {
            listConditions(check, endpoints).forEach(script::await);
        }
        // The member list does not show that a learner has failed at a restart. Its promotion could end the quorum.
        if (check instanceof ClusterCheck.Answers(_, _, var peer)) {
            endpoints
                    .find(seat -> seat.peerUrl().equals(peer) && !seat.voter())
                    .ifPresent(learner -> script.await(command("answers", "--endpoints=" + learner)));
        }
        var waits = List.copyOf(script.step.subList(start, script.step.size()));
        // For a revision, the script only waits until the cluster serves. It checks few preconditions.
        var isChecked = !waits.isEmpty() || (isOwn && step.changes());
        if (!isChecked || check instanceof RecoveryCheck.Reached || guardsData(step.before())) {
            uncheckedSteps.add(printed);
        }
        if (!waits.isEmpty() && check.lasting().isPositive()) {
            script.run("sleep " + check.lasting().toSeconds());
            script.step.addAll(waits);
        }
        if (guardsData(check) && !isOwn) {
            script.run(command("confirm", "Only Quorate can check that " + check.words() + "."));
        } else if (script.step.isEmpty()) {
            script.step.add("# The script leaves out this check.");
        }
    }

    private List<String> listConditions(Check check, StepEndpoints endpoints) {
        return new CheckCommands(endpoints, plan.generation())
                .of(check).stream()
                        .flatMap(reading -> reading.condition().stream())
                        .toList();
    }

    /// Whether data can be lost if the next step goes ahead although the check does not hold.
    private static boolean guardsData(Check check) {
        return switch (check) {
            case CureCheck.SafeToStart _,
                    CureCheck.NotAhead _,
                    CureCheck.NeverJoined _,
                    DataCheck.HoldsMost _,
                    DataCheck.NotOverruled _,
                    DataCheck.Covered _,
                    DataCheck.DownWithoutMore _,
                    DataCheck.OutsideMajority _,
                    RecoveryCheck.DownWithMore _,
                    RecoveryCheck.FurthestOfSide _,
                    RecoveryCheck.Reproducible _,
                    CertificateCheck.NewFilesFit _,
                    CertificateCheck.SafeToReconnect _,
                    VolumeCheck.UsableSource _,
                    VolumeCheck.NothingNewer _,
                    DataCheck.LogCommitted _,
                    RecoveryCheck.SelfPromoted _ -> true;
            // The script makes these checks itself.
            case DataCheck.SameData _, DataCheck.NotCorrupt _, DataCheck.WritesAlone _ -> false;
            case Check.Anything _,
                    ClusterCheck _,
                    HostCheck _,
                    KeyCheck _,
                    PodCheck _,
                    RestartCheck _,
                    SpaceCheck _,
                    CureCheck.ServesNobody _,
                    CureCheck.Mounted _,
                    CureCheck.OwnedBy _,
                    DataCheck.LossAccepted _,
                    DataCheck.DeletionAccepted _,
                    RecoveryCheck.MayServe _,
                    RecoveryCheck.ServesOrDenies _,
                    RecoveryCheck.StartedWith _,
                    RecoveryCheck.NoOldAlarm _,
                    RecoveryCheck.AllBack _,
                    RecoveryCheck.Reached _,
                    CertificateCheck.OldInPlace _,
                    CertificateCheck.NewFiles _,
                    CertificateCheck.NewInPlace _,
                    CertificateCheck.ReplacedFit _,
                    CertificateCheck.Served _,
                    CertificateCheck.HealthyOnHosts _,
                    VolumeCheck.EnoughSpace _ -> false;
        };
    }

    /// The script sees no progress. It also learns only from the promotion whether a learner has caught up.
    private static int limitSeconds(Step step) {
        var isLong = switch (step.effects().pace()) {
            case COPIES_DATA, BLOCKS_MEMBER, DOWNLOADS_DATA -> true;
            case PROMPT, LOADS_DATA, RECEIVES_DATA ->
                step.action().as(Action.Promote.class).isPresent();
        };
        return Math.max(step.waitSeconds(), isLong ? LONG_LIMIT_SECONDS : SHORT_LIMIT_SECONDS);
    }

    private Url endpointOf(Seat seat) {
        var like = seen.endpoints().getFirst().endpoint();
        return ports.findEndpoint(seat)
                .or(() -> seen.answeringAs(seat.id()).map(EndpointView::endpoint))
                .or(() -> shell.findEndpoint(seat))
                .orElseGet(() -> StepEndpoints.like(like).apply(seat));
    }
}
