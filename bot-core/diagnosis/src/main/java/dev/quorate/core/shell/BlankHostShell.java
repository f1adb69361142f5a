package dev.quorate.core.shell;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.safety.Arithmetic.Seat;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.hosts.UnitCommands;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.RestartCheck;
import dev.quorate.core.plan.SpaceCheck;
import dev.quorate.core.plan.Step;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.shell.RevisionComparison.Data;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The script for a plan that was made for [SupposedHosts]. The supposed unit stands for whatever runs etcd, so its
/// steps become five changes: `stop`, `start`, `lock`, `override` and `restore`. `blanks.bash` has them for each kind
/// of installation, and asks the person where it has none.
public final class BlankHostShell implements MemberShell {
    private static final Map<String, String> UNITS = Map.of("unit", "$SERVICE", "kubeadm", Container.KUBELET);
    private static final String NO_QUOTA = "quota-backend-bytes=-1";

    private final Plan plan;
    private final SupposedHosts hosts;
    private final ClusterState supposed;
    private final Set<Address> members = new TreeSet<>();

    /// Members that did not serve, that the script has stopped, and whose data it has yet to compare.
    private final Set<Address> unread = new LinkedHashSet<>();

    private final Set<Address> stopped = new LinkedHashSet<>();

    /// Members that are stopped at this point of the script, and still have their data.
    private final Set<Address> idle = new LinkedHashSet<>();

    /// Members of etcd 3.4 that have no quota at this point. A run's drop-in defragments them at each start.
    private final Set<Address> oversized = new LinkedHashSet<>();

    private Optional<Address> client = Optional.empty();

    private BlankHostShell(Plan plan, SupposedHosts hosts, ClusterState supposed) {
        this.plan = plan;
        this.hosts = hosts;
        this.supposed = supposed;
    }

    /// Returns the blanks and the script, each with what a person must know about it. Empty if there is no script.
    ///
    /// - `supposed`: the observation of `hosts` that the plan was made from
    public static List<Cure> write(Plan plan, Digest digest, SupposedHosts hosts, ClusterState supposed) {
        var shell = new BlankHostShell(plan, hosts, supposed);
        return PlanScript.write(plan, digest, supposed, shell, PlanScript.findUser(supposed))
                .map(lines -> shell.toCures(digest, lines))
                .orElse(List.of());
    }

    private List<Cure> toCures(Digest digest, List<String> lines) {
        var blanks = new Blanks(hosts, List.copyOf(members), client);
        var machines = members.stream().map(this::findMachine).distinct().map(Address::value);
        var snapshot = plan.actions(Action.SendSnapshot.class)
                .findFirst()
                .map(send -> " It reads " + send.fileName()
                        + " on my machine. To run it elsewhere, copy that file into your current directory.");
        var saved = plan.actions(Action.SaveSnapshot.class)
                .findFirst()
                .flatMap(_ -> client)
                .map(host -> " It saves a snapshot in " + SeenHostShell.DIRECTORY + " on " + findMachine(host) + ".");
        return List.of(
                new Cure.ByHand(
                        blanks.describe() + "\nCorrect these values, and paste them into a shell from which `ssh HOST"
                                + " sudo` works without sudo's password for "
                                + machines.collect(Collectors.joining(", ")) + ":",
                        blanks.toLines()),
                new Cure.ByHand(
                        "The script deletes no data, stops at the first error, and undoes nothing."
                                + saved.orElse("") + snapshot.orElse("")
                                + " Until it ends, pause what starts etcd by itself, such as Puppet, and reboot no"
                                + " host. Paste everything from `bash` to " + PlanScript.lastLine(digest)
                                + " into the same shell:",
                        lines.stream().map(this::fillPeerUrls).toList()));
    }

    private String fillPeerUrls(String line) {
        var filled = line;
        for (var host : hosts.knowsMembers() ? List.<HostView>of() : supposed.hosts()) {
            var url = hosts.supposePeerUrl(host.address()).toString();
            var middle = url.substring(url.indexOf(':'), url.lastIndexOf(':') + 1);
            filled = ShellWords.replaceByVariable(filled, url, "$PEER_SCHEME" + middle + "$PEER_PORT");
        }
        return filled;
    }

    @Override
    public boolean prepareCall(Step step, ScriptLines script) {
        if (step.action().as(Action.RemoveMember.class).isPresent()) {
            compareUnread(script);
            requireUntouched(script);
        }
        // Without a member list, the id is made up. The member keeps the URL that its own data has.
        return hosts.knowsMembers()
                || step.action().as(Action.UpdatePeerUrl.class).isEmpty();
    }

    @Override
    public Outcome addAction(Step step, Action.OnHost action, ScriptLines script) {
        var at = action.host();
        tryHost(at, script);
        switch (action) {
            case Action.Fence _, Action.StopMember _ -> stop(at, script);
            case Action.UnmaskAndStart _, Action.Starts _ -> start(at, script);
            case Action.LockStart lock -> lock(lock.lock(), script);
            case Action.WriteDropIn _ -> {
                script.step.add("warning="
                        + ShellWords.quote("etcd on " + at + " may have temporary settings now."
                                + " After force-new-cluster, each start with them removes all other members."));
                var flags = listOverrides(step, at);
                script.run(command(change(at, "override"), flags));
                if (List.of(flags).contains(NO_QUOTA)
                        && Stream.of(flags).noneMatch(flag -> flag.contains("defrag-threshold"))) {
                    oversized.add(at);
                }
            }
            case Action.RemoveDropIn _ -> {
                script.run(change(at, "restore"));
                script.step.add("warning=''");
                oversized.remove(at);
            }
            case Action.SetAside(_, var data, var suffix) -> {
                changeFiles(at, suffix, Commands.rename(data, "", "", "." + suffix), script);
                idle.remove(at);
            }
            case Action.CopyData(_, var data, var suffix) ->
                changeFiles(at, suffix, Commands.copyData(data, "", suffix), script);
            case Action.SendSnapshot send -> {
                script.requireFirst(command("on", at.value(), "host_etcdutl", "version"));
                script.run(runOn(at, List.of(Commands.receive(send))) + " <" + script.findFile(send.fileName()));
            }
            case Action.RestoreData made -> script.run(runOn(at, Commands.restore(made, "", "host_etcdutl")));
            // No mask is set, and a boot starts etcd as before. The refusal says what a missing commit can lose.
            case Action.UnmaskAndReload _, Action.Reload _, Action.Disable _, Action.Enable _, Action.CommitLog _ -> {}
            case Action.OnHost _ -> {
                return Outcome.IMPOSSIBLE;
            }
        }
        return Outcome.ADDED;
    }

    /// The blanks are tried at each paste, because the person may have changed them.
    private void tryHost(Address member, ScriptLines script) {
        if (members.add(member)) {
            script.requireAlways(command("reach", member.value()));
            script.requireFirst(command("on", member.value(), "host_has_usual_settings"));
            var isNew = hosts.knowsMembers() && hosts.findMember(member).isEmpty();
            var test = supposed.wal(member).isPresent() ? "host_has_log" : isNew ? "host_is_new" : "host_hides_no_data";
            script.requireFirst(command("on", member.value(), test));
            script.requireFirst(command("know_data", member.value()));
        }
    }

    private void stop(Address member, ScriptLines script) {
        define("stop", UnitCommands::stopAndWait, script);
        script.run(change(member, "stop"));
        script.await(command("on", member.value(), "host_is_stopped"));
        script.run(command("note_stop", member.value()));
        idle.add(member);
        noteStopped(member);
    }

    private void noteStopped(Address member) {
        if (stopped.add(member) && !hosts.seen().isServingAt(member)) {
            unread.add(member);
        }
    }

    private void start(Address member, ScriptLines script) {
        noteStopped(member);
        compareUnread(script);
        idle.remove(member);
        requireUntouched(script);
        if (oversized.contains(member)) {
            script.run(command("on", member.value(), "host_defragment"));
        }
        define(
                "start",
                unit -> Stream.concat(
                                StartLock.liftCommandsIfLocked(unit).stream(),
                                Stream.of(
                                        "systemctl reset-failed " + unit + " || true",
                                        "systemctl start --no-block " + unit))
                        .toList(),
                script);
        script.run(change(member, "start"));
    }

    /// etcd is stopped by then. The text of a lock names its host, so each lock has functions of its own.
    private static void lock(StartLock lock, ScriptLines script) {
        script.step.add(toFunctions("lock", unit -> {
            var commands = UnitCommands.stopAndLock(new StartLock(lock.host(), unit, lock.reason()));
            return commands.subList(UnitCommands.stop(unit).size(), commands.size());
        }));
        script.run(change(lock.host(), "lock"));
    }

    private static void define(String change, Function<String, List<String>> commands, ScriptLines script) {
        script.define(toFunctions(change, commands));
    }

    private static String toFunctions(String change, Function<String, List<String>> commands) {
        return new TreeMap<>(UNITS)
                .entrySet().stream()
                        .map(unit -> unit.getKey() + "_" + change + "() { "
                                + String.join("; ", commands.apply(unit.getValue())) + "; }")
                        .collect(Collectors.joining("; "));
    }

    /// Returns the flags in which the planned start differs from a usual one. A new member also gets its name, which
    /// must be the one in `initial-cluster`.
    private String[] listOverrides(Step step, Address member) {
        var usual = supposed.unit(member).orElseThrow().environment();
        var planned = plan.steps().stream()
                .dropWhile(one -> !one.equals(step))
                .flatMap(one -> one.after() instanceof HostCheck.Computed next ? Stream.of(next) : Stream.empty())
                .findFirst()
                .orElseThrow()
                .environment();
        return planned.entrySet().stream()
                .filter(one -> !one.getValue().equals(usual.get(one.getKey()))
                        || (one.getKey().equals("ETCD_NAME") && planned.containsKey("ETCD_INITIAL_CLUSTER")))
                .map(one -> SettingNames.toFlag(one.getKey()) + "=" + one.getValue())
                .toArray(String[]::new);
    }

    /// Without its progress, as for another user, the script would begin again and overwrite what it has kept.
    private void changeFiles(Address member, String suffix, List<String> commands, ScriptLines script) {
        script.requireFirst(command("on", member.value(), "host_lacks", "member." + suffix));
        compareUnread(script);
        requireUntouched(script);
        script.run(runOn(member, commands));
    }

    private void requireUntouched(ScriptLines script) {
        idle.forEach(member -> script.check(command("is_untouched", member.value())));
    }

    private static String runOn(Address member, List<String> commands) {
        var text = String.join("; ", commands)
                .replace(SupposedHosts.OWNER + ":", "--reference=" + SupposedHosts.DATA_DIRECTORY);
        return command(
                "on",
                member.value(),
                "host_run",
                ShellWords.replaceByVariable(text, SupposedHosts.DATA_DIRECTORY, "$DATA"));
    }

    /// The plan supposes that an unread disk has nothing that the kept data lacks, and that a survivor has all. The
    /// script makes sure of that before it gives up or starts such a member.
    private void compareUnread(ScriptLines script) {
        for (var member : unread) {
            var own = Data.on(member, this);
            if (plan.survivor().filter(member::equals).isEmpty()) {
                findKeptData().ifPresent(kept -> new RevisionComparison(own, kept).addTo(script));
            } else if (hosts.seen().findAnswerAt(member).isEmpty()) {
                new RevisionComparison(Data.known("the last known state", hosts.findHighestRevision()), own)
                        .addTo(script);
            }
        }
        unread.clear();
    }

    /// Empty if members start together, which gives up no data.
    private Optional<Data> findKeptData() {
        var snapshot = plan.actions(Action.SendSnapshot.class)
                .flatMap(send -> SnapshotCatalog.of(supposed).all().stream()
                        .filter(one -> one.path().equals(send.fileName())))
                .findFirst()
                .filter(_ -> !plan.start().quorum().holds());
        return plan.survivor()
                .map(member -> Data.on(member, this))
                .or(() -> snapshot.map(file -> Data.known("the snapshot", file.revision())))
                .or(() -> supposed.servingEndpoints().stream()
                        .filter(view -> !stopped.contains(supposed.nameOf(view)))
                        .map(view -> Data.live(view.endpoint()))
                        .findFirst())
                .or(() -> plan.start().quorum().holds() ? Optional.of(Data.served(supposed)) : Optional.empty());
    }

    @Override
    public boolean addWait(Check check, Url via, ScriptLines script) {
        switch (check) {
            case ClusterCheck.CaughtUp(var learner, _) -> awaitData(learner, via, script);
            case SpaceCheck.Replayed(var learner) -> awaitData(learner, via, script);
            // These read a unit that is only supposed.
            case HostCheck _, RestartCheck.Resumed _, RecoveryCheck.StartedWith _ -> {}
            case Check _ -> {
                return false;
            }
        }
        return true;
    }

    private void awaitData(Url learner, Url via, ScriptLines script) {
        members.stream()
                .filter(member -> hosts.supposePeerUrl(member).equals(learner))
                .forEach(member ->
                        script.await(command("joined", member.value(), learner.toString(), "--endpoints=" + via)));
    }

    @Override
    public Optional<String> readRevision(Address member) {
        return Optional.of(command("on", member.value(), "host_revision")).filter(_ -> stopped.contains(member));
    }

    @Override
    public Optional<Url> findEndpoint(Seat seat) {
        return plan.focus().stream()
                .map(HostFocus::address)
                .filter(member -> hosts.supposePeerUrl(member).equals(seat.peerUrl()))
                .flatMap(member -> hosts.findEndpoint(member).stream())
                .findFirst();
    }

    @Override
    public String titleOf(Step step) {
        return switch (step.action()) {
            case Action.Fence(var host, _) -> "Stop etcd on " + host;
            case Action.StopMember(var host, _, _) -> "Stop etcd on " + host;
            case Action.WriteDropIn write -> "Change etcd's settings on " + write.host() + " for one start";
            case Action.RemoveDropIn remove -> "Put back etcd's usual settings on " + remove.host();
            case Action _ -> step.title().replace(SupposedHosts.DATA_DIRECTORY, "DATA");
        };
    }

    /// etcdctl runs on one host, so that one set of certificates is enough.
    @Override
    public void define(List<Url> endpoints, ScriptLines script) {
        client = endpoints.stream()
                .findFirst()
                .map(first -> plan.survivor()
                        .or(() -> supposed.servingEndpoints().stream()
                                .map(supposed::nameOf)
                                .findFirst())
                        .orElse(supposed.nameOf(first)));
        client.ifPresent(member -> {
            tryHost(member, script);
            script.define("call() { variables | " + command("on", member.value()) + " host_etcdctl \"$@\"; }");
            script.requireFirst(command("etcdctl", "--endpoints=" + endpoints.getFirst(), "version"));
        });
        script.define(members.stream()
                .map(member -> ShellWords.quote(member.value()) + ") number=" + hosts.numberOf(member) + " host="
                        + ShellWords.quote(findMachine(member).value()) + " ;; ")
                .collect(Collectors.joining("", "locate() { case $1 in ", "esac; }")));
        script.define("kubeadm_manifest() { " + UnitCommands.FIND_MANIFEST + " || true; }");
        script.include("ssh.bash");
        script.include("blanks.bash");
        if (!hosts.knowsMembers()) {
            script.requireAlways("[[ ${PEER_SCHEME-}:${PEER_PORT-} =~ ^https?:[0-9]+$ ]] ||"
                    + " fail 'Fill in PEER_SCHEME and PEER_PORT.'");
        }
    }

    private Address findMachine(Address member) {
        return hosts.findRealHost(member).map(HostView::address).orElse(member);
    }

    private static String change(Address member, String change) {
        return command("change", member.value(), change);
    }
}
