package dev.quorate.core.shell;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.assessment.safety.Arithmetic.Seat;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.UnitCommands;
import dev.quorate.core.cluster.members.Address;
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
import dev.quorate.core.plan.ExecStartEdit;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.HostShell;
import dev.quorate.core.plan.KeyCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodCheck;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.RestartCheck;
import dev.quorate.core.plan.SettingsCopy;
import dev.quorate.core.plan.SettingsRedactor;
import dev.quorate.core.plan.SpaceCheck;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.VolumeCheck;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A plan as a Bash script, for somebody who has nobody to approve it.
///
/// The script is a quoted here-document for a Bash of its own. So the person's shell reads all of it before anything
/// runs, expands nothing in it, and outlives an error. The prompts read the terminal.
///
/// Each command stands behind `run` or `await`, which count the commands that have succeeded, and keep that number in
/// a file. A second paste therefore continues at the command that failed, and repeats no change. Once the script has
/// finished, a paste does nothing: the plan was made for the cluster as it was before.
final class PastedScript {

    private static final int SHORT_LIMIT_SECONDS = 120;
    private static final int LONG_LIMIT_SECONDS = 3600;

    private static final String FUNCTIONS = """
        finished=$(cat "$progress" 2>/dev/null || echo 0) count=0 limit=30 place='before step 1' title= login=${ETCDCTL_USER:-}
        [ "$finished" != all ] || { echo 'This script has finished before, so it did nothing now. For a new one, ask Quorate for a new preview.'; exit; }
        trap '[ -z "$place" ] || echo "STOPPED $place. Correct the cause and paste the same script again, which continues there. Or ask Quorate to diagnose."' EXIT
        step() { place="in step $1" limit=$2 title="== $1 $3"; }
        run() {
          ((++count > finished)) || return 0
          [ -z "$title" ] || echo "$title"
          title=; "$@" && echo "$count" >"$progress"
        }
        await() { run repeat "$@"; }
        repeat() {
          local said end=$((SECONDS + limit))
          until said=$("$@" 2>&1); do
            [[ $said != *'authentication failed'* ]] || { echo 'etcd refuses the user or the password.'; return 1; }
            ((SECONDS < end)) || { printf '%s\\n' "$said" "Waited $limit s in vain for: $*"; return 1; }
            sleep 1
          done
        }
        has() { local said; said=$("${@:3}" 2>&1); echo "$said"; (($(grep -cE -e "$2" <<<"$said") >= $1)); }
        lacks() { local said; said=$("${@:2}" 2>&1) && ! grep -E -e "$1" <<<"$said" || { echo "$said"; false; }; }
        confirm() { local said; read -rt 600 -p "$1 Type yes to go on: " said </dev/tty && [ "$said" = yes ]; }
        ssh() {
          local line; line=$(printf %q "${*:2}")
          command ssh -o ConnectTimeout=10 -o ServerAliveInterval=10 "$1" "sudo -n timeout -k 5 $limit sh -c $line"
        }
        same_data() {
          local revision; revision=$(etcdctl "$3" endpoint status -w fields | awk '/^"Revision"/ { print $3 }')
          { "${@:2}" --rev="$revision" || true; } | awk -F, -v least="$1" \\
            '{ print } /^http/ { members++; kinds += !seen[$2]++ } END { exit !(kinds == 1 && members >= least) }'
        }
        leader() {
          local flag
          for flag; do
            etcdctl "$flag" endpoint status -w fields | awk '/^"(MemberID|Leader)"/ { same += seen[$3]++ } END { exit !same }' && break
          done
          echo "$flag"
        }
        # A call is repeated only if etcd has refused it for the moment. The login is in no command line.
        etcdctl() {
          local said end=$((SECONDS + limit))
          until said=$(printf '%s\\n' ETCDCTL_API=3 ${login:+"ETCDCTL_USER=$login"} | call "$1" "$(printf ' %q' "$@")" 2>&1); do
            case $said in
              *'etcdserver: unhealthy cluster'* | *'in sync with leader'*) ((SECONDS < end)) && sleep 1 && continue ;;
              *'no leader endpoint given'*) echo 'This member does not lead.'; return ;;
              *'has been compacted'*) [[ $* != *' compaction '* ]] || return 0 ;;
            esac
            echo "$said"; return 1
          done
          echo "$said"
        }\
        """;

    private final Plan plan;
    private final Digest digest;
    private final ClusterState seen;
    private final Credentials bot;
    private final EtcdctlCalls calls;
    private final PublishedPorts ports;
    private final Url via;

    /// What must succeed before anything changes.
    private final Set<String> preflight = new LinkedHashSet<>();

    private final List<String> steps = new ArrayList<>();

    /// The numbers of the steps that the script leaves out, and of those that it does not check.
    private final List<Integer> skippedSteps = new ArrayList<>();

    private final List<Integer> uncheckedSteps = new ArrayList<>();

    PastedScript(Plan plan, Digest digest, ClusterState seen, Credentials bot) {
        this.digest = digest;
        this.plan = plan;
        this.seen = seen;
        this.bot = bot;
        calls = new EtcdctlCalls(seen, bot);
        ports = PublishedPorts.find(plan, seen);
        via = plan.start().seats().stream()
                .findFirst()
                .map(this::endpointOf)
                .orElseGet(() -> seen.endpoints().getFirst().endpoint());
    }

    /// Can be called once.
    Optional<String> write() {
        var isOld = plan.generation() == Generation.V2
                || !Version.parse(plan.versions()).map(Version::hasLearners).orElse(true);
        if (isOld || plan.steps().stream().noneMatch(Step::changes)) {
            return Optional.empty();
        }
        for (var number = 1; number <= plan.steps().size(); number++) {
            var start = steps.size();
            if (!canScript(plan.step(number)) || !addStep(number)) {
                return Optional.empty();
            }
            var members = plan.membersAfter(number);
            steps.subList(start, steps.size()).replaceAll(line -> ports.replaceClusterFlag(line, members));
        }
        // A script in which the mask hides a word would do something else.
        return Optional.of(assemble()).filter(script -> SecretMask.apply(script).equals(script));
    }

    private String assemble() {
        var cluster = listClusterChecks();
        var endpoints = EtcdctlCalls.findEndpointsIn(Stream.concat(cluster.stream(), steps.stream()));
        var end = "END_OF_PLAN_" + digest.brief();
        var lines = new ArrayList<>(introduce(end, endpoints));
        lines.addAll(List.of("", "bash /dev/fd/3 3<<'" + end + "'", "set -euo pipefail"));
        lines.add("progress=~/.quorate-plan-" + digest.brief());
        lines.add(FUNCTIONS);
        lines.addAll(calls.defineCall(endpoints));
        bot.user().ifPresent(user -> lines.addAll(askForPassword(user)));
        lines.addAll(List.of("exec </dev/null", ""));
        lines.addAll(preflight);
        endpoints.forEach(endpoint -> lines.add("run etcdctl --endpoints=" + endpoint + " version"));
        cluster.forEach(line -> lines.add(ports.replaceClusterFlag(line, plan.start())));
        lines.addAll(steps);
        lines.addAll(List.of("", "echo all >\"$progress\"", command("place=; echo", describeEnd()), end));
        return String.join("\n", lines);
    }

    private String describeEnd() {
        var skipped = skippedSteps.isEmpty() ? "" : ", except " + nameSteps(skippedSteps);
        var unchecked = uncheckedSteps.isEmpty() ? "" : " Not checked: " + nameSteps(uncheckedSteps) + ".";
        return "All steps are done" + skipped + "." + unchecked + " Ask Quorate to diagnose.";
    }

    private static String nameSteps(List<Integer> numbers) {
        return Amounts.plural(numbers.size(), "step ", "steps ") + Amounts.list(numbers);
    }

    private List<String> introduce(String end, List<Url> endpoints) {
        var hosts = Stream.concat(
                        plan.steps().stream().flatMap(step -> step.effects().host().stream()),
                        endpoints.stream().flatMap(endpoint -> calls.findHostFor(endpoint).stream()))
                .map(Address::value)
                .distinct()
                .sorted()
                .toList();
        var needsMyFiles = plan.actions(Action.SendSnapshot.class).findAny().isPresent()
                || endpoints.stream().map(calls::findHostFor).anyMatch(Optional::isEmpty);
        var lines = new ArrayList<String>();
        lines.add("To do this by hand, paste everything from `bash` to the last line, " + end + ", into a shell"
                + (needsMyFiles ? " on my machine, as a user who can read my files." : "."));
        if (!hosts.isEmpty()) {
            lines.add("It needs `ssh HOST sudo` to work without sudo's password for " + Amounts.list(hosts) + ".");
        }
        plan.actions(Action.SaveSnapshot.class)
                .map(save -> calls.findHostFor(save.endpoint())
                        .map(host -> EtcdctlCalls.DIRECTORY + " on " + host)
                        .orElse("the current directory"))
                .forEach(place -> lines.add("It saves the snapshot in " + place + "."));
        lines.add("It stops at the first error, and undoes nothing. It does not compare the data on the hosts' disks.");
        lines.add("It is for the cluster as it was at " + Utc.clock(plan.observedAt())
                + ". If anything has changed since, ask for a new preview.");
        return lines;
    }

    /// An empty line that was pasted after the script is no password.
    private static List<String> askForPassword(String user) {
        var prompt = "Password of the etcd user " + user + ": ";
        return List.of(
                "until [ -n \"$login\" ]; do",
                command("  IFS= read -rst 600 -p", prompt) + " password </dev/tty; echo",
                command("  [ -z \"$password\" ] || login=$(printf %s:%s", user) + " \"$password\")",
                "done");
    }

    /// Tries the certificates and the login, and notices a member that has failed since the plan was made.
    private List<String> listClusterChecks() {
        var quorum = plan.start().quorum();
        if (!quorum.holds() || seen.answered().isEmpty()) {
            return List.of();
        }
        var first = plan.start().seats().stream().filter(Seat::voter).filter(Seat::healthy);
        var endpoints = new StepEndpoints(first.map(this::endpointOf).toList().getFirst(), List.of(), this::endpointOf);
        return listWaits(new ClusterCheck.HealthyVoters(quorum.healthy()), endpoints);
    }

    private boolean canScript(Step step) {
        var isGenerated = step.effects().host().flatMap(seen::unit).stream()
                .anyMatch(unit -> unit.fragmentPath().startsWith("/run/systemd/generator"));
        return switch (step.action()) {
            // Quorate takes back what the command writes in place, until it has checked that.
            case Action.RenewWithCommand _, PodAction _ -> false;
            // The values are in a file on the bot's machine.
            case Action.OnKeys _ -> false;
            // systemctl cannot do this for a quadlet.
            case Action.Disable _, Action.Enable _ -> !isGenerated;
            case Action _ -> !(step.after() instanceof RecoveryCheck.SelfPromoted);
        };
    }

    /// Returns false if the step needs a text that nobody may be shown.
    private boolean addStep(int number) {
        var step = plan.step(number);
        var endpoints = StepEndpoints.at(plan, number, via, this::endpointOf);
        step.effects().host().ifPresent(host -> preflight.add("run " + HostShell.sudo(host, "true")));
        steps.add("");
        steps.add(command("step " + number + " " + limitSeconds(step), step.title()));
        var edit = step.action().as(Action.WriteDropIn.class).flatMap(write -> ExecStartEdit.of(write, plan.steps()));
        switch (step.action()) {
            case Action.WriteSettings write
            when !SettingsRedactor.showsAll(write.content()) -> {
                return addCopy(
                        seen.unit(write.host()).flatMap(unit -> SettingsCopy.of(write, unit)), number, endpoints);
            }
            case Action.WriteDropIn write
            when edit.isPresent() -> {
                return addCopy(seen.unit(write.host()).flatMap(edit.get()::toCopy), number, endpoints);
            }
            case Action.CommitLog(var host, _) -> {
                skippedSteps.add(number);
                preflight.add(command(
                        "run confirm",
                        "Only Quorate can do step " + number + ". Without it, the last writes that reached " + host
                                + " before the failure can be lost."));
            }
            case Action _ -> {
                addCommands(step, endpoints);
                addChecks(number, endpoints);
            }
        }
        return true;
    }

    private void addCommands(Step step, StepEndpoints endpoints) {
        prepareAction(step.action());
        var promotion = step.action().as(Action.Promote.class);
        for (var line : Commands.forAction(plan, step, endpoints.via())) {
            steps.add("run "
                    + promotion
                            .map(one -> atLeader(line, one.peerUrl(), endpoints))
                            .orElse(line));
        }
    }

    private void addChecks(int number, StepEndpoints endpoints) {
        var step = plan.step(number);
        var waits = listWaits(step.after(), endpoints);
        // For a revision, the script only waits until the cluster serves. It checks no precondition.
        if (waits.isEmpty() || step.after() instanceof RecoveryCheck.Reached || guardsData(step.before())) {
            uncheckedSteps.add(number);
        }
        steps.addAll(waits);
        if (!waits.isEmpty() && step.after().lasting().isPositive()) {
            steps.add("run sleep " + step.after().lasting().toSeconds());
            steps.addAll(waits);
        }
        if (guardsData(step.after())) {
            steps.add(command(
                    "run confirm", "Only Quorate can check that " + step.after().words() + "."));
        } else if (!step.changes() && waits.isEmpty()) {
            steps.add("# The script leaves out this check.");
        }
    }

    /// With a login, a promotion that a follower passes on to the leader times out.
    private String atLeader(String line, Url learner, StepEndpoints endpoints) {
        var voters = endpoints.seats().stream()
                .filter(seat ->
                        seat.voter() && seat.healthy() && !seat.peerUrl().equals(learner))
                .map(seat -> "--endpoints=" + endpointOf(seat))
                .toArray(String[]::new);
        return "etcdctl \"$(" + command("leader", voters) + ")\"" + line.substring(line.indexOf(" member promote"));
    }

    private boolean addCopy(Optional<SettingsCopy> found, int number, StepEndpoints endpoints) {
        if (found.isEmpty()) {
            return false;
        }
        var copy = found.get();
        preflight.add("run " + copy.precondition());
        steps.add("run " + copy.command());
        if (copy.isExact()) {
            addChecks(number, endpoints);
        } else {
            uncheckedSteps.add(number);
        }
        return true;
    }

    private void prepareAction(Action action) {
        switch (action) {
            case Action.SendSnapshot send -> preflight.add(command("run head -c 0", send.fileName()));
            case Action.Fence(var host, var unit) -> stopContainer(host, unit);
            case Action.StopMember(var host, var unit, _) -> stopContainer(host, unit);
            case Action _ -> {}
        }
    }

    /// A masked unit has no ExecStop=, and a container outlives its client.
    private void stopContainer(Address host, String unit) {
        if (!Container.isKubelet(unit)
                && seen.unit(host).stream().anyMatch(facts -> facts.container().isPresent())) {
            HostShell.asRoot(host, UnitCommands.stop(unit)).forEach(line -> steps.add("run " + line));
        }
    }

    private List<String> listWaits(Check check, StepEndpoints endpoints) {
        return new CheckCommands(endpoints, plan.generation())
                .of(check).stream()
                        .flatMap(reading -> reading.condition().stream())
                        .map("await "::concat)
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
                .orElseGet(() -> StepEndpoints.like(like).apply(seat));
    }
}
