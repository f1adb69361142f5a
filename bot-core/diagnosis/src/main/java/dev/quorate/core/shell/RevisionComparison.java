package dev.quorate.core.shell;

import static dev.quorate.core.plan.HostShell.command;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.HostShell;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.VolumeCheck;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A script's stand-in for a check that reads the members' files. etcd's tools show the revision of a database, but
/// neither the end of a log nor its cluster. So where a run would halt, or a revision cannot be read, the script asks
/// the person, and stops unless the loss is accepted.
record RevisionComparison(Data givenUp, Data kept) {

    /// `command` prints its revision. It is empty if the script cannot read that.
    record Data(String name, Optional<String> command) {
        static Data on(Address member, MemberShell shell) {
            return new Data(shell.nameOf(member), shell.readRevision(member));
        }

        static Data known(String name, long revision) {
            return new Data(name, Optional.of("echo " + revision));
        }

        static Data live(Url endpoint) {
            return new Data(
                    "the running cluster", Optional.of(HostShell.command("live_revision", "--endpoints=" + endpoint)));
        }

        /// For a cluster that the script may have stopped by then.
        static Data served(ClusterState seen) {
            return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                    ? known("the running cluster", health.revision())
                    : new Data("the running cluster", Optional.of("false"));
        }
    }

    /// Returns false if this check compares no data, or if the script cannot read that data.
    static boolean addFor(Check check, Plan plan, ClusterState seen, MemberShell shell, ScriptLines script) {
        var all = listFor(check, plan, seen, shell).toList();
        var isReadable = all.stream().allMatch(one -> one.givenUp.command.isPresent() && one.kept.command.isPresent());
        if (isReadable) {
            all.forEach(one -> one.addTo(script));
        }
        return isReadable && !all.isEmpty();
    }

    private static Stream<RevisionComparison> listFor(Check check, Plan plan, ClusterState seen, MemberShell shell) {
        return switch (check) {
            case VolumeCheck.UsableSource(var host, _, var revision) ->
                Stream.of(new RevisionComparison(Data.known("the last known state", revision), Data.on(host, shell)));
            case VolumeCheck.NothingNewer(var hosts, _, var revision) ->
                compareAll(hosts, Data.known("the snapshot", revision), shell);
            case DataCheck.HoldsMost(var host, var others) -> compareAll(others, Data.on(host, shell), shell);
            case RecoveryCheck.FurthestOfSide(var host, var sides, _) ->
                sides.stream()
                        .filter(side -> side.contains(host))
                        .flatMap(side -> compareAll(side, Data.on(host, shell), shell));
            case RecoveryCheck.DownWithMore(_, var host, _) ->
                Stream.of(new RevisionComparison(Data.served(seen), Data.on(host, shell)));
            case DataCheck.Covered(var host)
            when plan.makesItAnew() -> compareAll(List.of(host), Data.served(seen), shell);
            case Check _ -> Stream.empty();
        };
    }

    private static Stream<RevisionComparison> compareAll(List<Address> others, Data kept, MemberShell shell) {
        return others.stream().map(other -> new RevisionComparison(Data.on(other, shell), kept));
    }

    void addTo(ScriptLines script) {
        script.include("compare.bash");
        script.run(
                command("compare", givenUp.name, givenUp.command.orElseThrow(), kept.name, kept.command.orElseThrow()));
    }
}
