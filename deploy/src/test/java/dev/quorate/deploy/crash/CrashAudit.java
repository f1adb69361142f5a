package dev.quorate.deploy.crash;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.testing.SettableClock;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks the record and the cluster after a story, and lists the violations.
final class CrashAudit {
    private static final Duration SOON = Duration.ofSeconds(2);

    /// The time in a snapshot's name. A bot killed before it wrote the plan is asked again, maybe a second later.
    private static final Pattern TIME_OF_THE_PLAN = Pattern.compile("\\d{8}T\\d{6}Z");

    private final StateFolder folder;
    private final String end;
    private final List<String> wrongs = new ArrayList<>();
    private List<String> changes = List.of();

    CrashAudit(StateFolder folder, String end) {
        this.folder = folder;
        this.end = end;
    }

    List<String> wrongs() throws IOException {
        var entries = folder.entries();
        var cluster =
                folder.cluster(new SettableClock(folder.after(SOON, entries))).simulated();
        // A look applies any action that was in flight when the last bot ended.
        cluster.observe(cluster.inventory(List.of()).endpoints().getFirst(), SOON);
        record(entries);
        expect(
                cluster.leastTolerance() >= folder.incident().leastTolerance(),
                "failure tolerance was down to " + cluster.leastTolerance());
        changes = Stream.concat(saves(), cluster.acts().stream()).toList();
        expect(
                changes.stream().allMatch(act -> Collections.frequency(changes, act) <= planned(act, entries)),
                "done twice: " + changes);
        if (end.equals("done")) {
            world(cluster);
        }
        return wrongs;
    }

    /// A recovery may stop and unmask its survivor twice; everything else happens once.
    private static long planned(String act, List<RunEntry> entries) {
        return Math.max(
                1,
                RunProgress.of(entries).request().plan().steps().stream()
                        .filter(step -> isRepeatable(step.action(), act))
                        .count());
    }

    /// The mask is lifted by an act of its own before a start, so that the gate can read the unit's settings.
    private static boolean isRepeatable(Action action, String act) {
        return (action instanceof Action.Fence(var fenced, _) && act.equals("Fence " + fenced))
                || (action instanceof Action.UnmaskAndReload(var host, _) && act.equals("UnmaskAndReload " + host))
                || (action instanceof Action.UnmaskAndStart(var started, _)
                        && act.equals("UnmaskAndReload " + started));
    }

    private void record(List<RunEntry> entries) {
        expect(
                IntStream.range(0, entries.size()).allMatch(i -> entries.get(i).sequence() == i + 1),
                "the record has a gap");
        expect(List.of("done", "needs-person").contains(end), "it ended as: " + end);
        expect(
                !entries.isEmpty() && RunProgress.of(entries).state().label().equals(end),
                "the record does not say that it ended as: " + end);
    }

    private void world(SimulatedCluster cluster) {
        for (var address : folder.incident().hosts()) {
            var votes = folder.incident().voters().contains(address);
            if (votes) {
                members(cluster.observe(new Url("http", address, 2379), SOON));
            }
            switch (cluster.observe(new Address(address), Optional.empty(), SOON)) {
                case HostView.Unreached _ -> wrongs.add(address + " cannot be reached");
                case HostView.Reached reached -> host(reached, votes);
            }
        }
    }

    private void members(EndpointView seen) {
        switch (seen) {
            case EndpointView.Silent silent -> wrongs.add(silent.endpoint() + " is silent: " + silent.why());
            case EndpointView.Answered answered -> {
                var voters = answered.reading() instanceof EndpointView.Current(_, var members, _)
                        ? members.stream()
                                .filter(Member::voter)
                                .filter(Member::started)
                                .map(member ->
                                        member.peerUrls().getFirst().address().value())
                                .collect(Collectors.toSet())
                        : Set.of();
                expect(voters.equals(folder.incident().voters()), answered.endpoint() + " counts " + voters);
            }
        }
    }

    private void host(HostView.Reached reached, boolean votes) {
        var unit = reached.unit().orElseThrow();
        expect(
                !votes || (unit.activeState().equals("active") && !unit.masked()),
                unit.name() + " on " + reached.address() + " is " + unit.loadState());
        expect(!unit.needsReload(), "systemd on " + reached.address() + " has not read its files");
        var left = unit.dropIns().stream()
                .map(HostView.DropIn::path)
                .filter(path -> !path.startsWith("/etc/"))
                .toList();
        expect(left.isEmpty(), "left on " + reached.address() + ": " + left);
    }

    /// Returns the snapshots, then every changing action that took effect. Snapshots are also made only once.
    List<String> changes() {
        return changes;
    }

    private Stream<String> saves() throws IOException {
        return Files.readAllLines(folder.world()).stream()
                .filter(line -> line.contains("\tSave\t"))
                .map(line -> "Save " + line.substring(line.lastIndexOf('\t') + 1))
                .map(save -> TIME_OF_THE_PLAN.matcher(save).replaceFirst("TIME"));
    }

    private void expect(boolean holds, String wrong) {
        if (!holds) {
            wrongs.add(wrong);
        }
    }
}
