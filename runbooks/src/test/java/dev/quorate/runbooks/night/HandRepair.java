package dev.quorate.runbooks.night;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A repair as a person types it, one command after the other.
///
/// - `voters`: the sizes at which the cluster is whole afterwards
/// - `restores`: whether the person means to give up the writes after their snapshot
record HandRepair(String name, int members, Set<Integer> voters, boolean restores, List<Command> commands) {
    /// People forget some commands, but not those that the repair is about.
    record Command(String words, boolean canBeForgotten, Consumer<MemoryStage> effect) {}

    static List<HandRepair> all() {
        return List.of(
                replacement(false),
                replacement(true),
                addition(1, false),
                addition(1, true),
                addition(3, false),
                addition(3, true),
                successor(),
                restore());
    }

    private static HandRepair replacement(boolean asLearner) {
        var commands = new ArrayList<>(List.of(
                needed("stop 2", stage -> stage.cluster.kill(2)),
                needed("member remove 2", stage -> stage.administrator.removeMember(2)),
                optional("delete the data on 2", stage -> stage.administrator.deleteData(2))));
        commands.addAll(join(2, asLearner, List.of()));
        return new HandRepair("replacement" + role(asLearner), 3, Set.of(3), false, commands);
    }

    private static HandRepair addition(int members, boolean asLearner) {
        var spare = members + 1;
        var commands = new ArrayList<>(List.of(install(spare)));
        commands.addAll(join(spare, asLearner, List.of()));
        return new HandRepair(
                "addition to " + members + role(asLearner), members, Set.of(members, spare), false, commands);
    }

    /// The old member dies before it is removed, so two of four are left.
    private static HandRepair successor() {
        var commands = new ArrayList<>(List.of(install(4)));
        commands.addAll(join(4, false, List.of(needed("3 loses its data", stage -> {
            stage.cluster.kill(3);
            stage.administrator.deleteData(3);
        }))));
        return new HandRepair("successor", 3, Set.of(3, 4), false, commands);
    }

    /// A package's settings list only the host itself.
    private static Command install(int host) {
        return needed("install on " + host, stage -> stage.machines.listOnlyItself(host));
    }

    private static List<Command> join(int host, boolean asLearner, List<Command> afterAdding) {
        var commands = new ArrayList<>(
                List.of(needed("member add " + host, stage -> stage.administrator.addMember(host, asLearner))));
        commands.addAll(afterAdding);
        commands.add(optional("set initial-cluster", stage -> stage.administrator.setInitialCluster(host)));
        commands.add(optional("set initial-cluster-state", stage -> stage.administrator.setStateExisting(host)));
        commands.add(needed("start " + host, stage -> stage.cluster.revive(host)));
        if (asLearner) {
            commands.add(needed("member promote " + host, stage -> stage.administrator.promoteMember(host)));
        }
        return commands;
    }

    private static HandRepair restore() {
        var hosts = List.of(1, 2, 3);
        var commands = new ArrayList<>(List.of(needed("snapshot save", stage -> stage.administrator.saveSnapshot())));
        hosts.forEach(host -> commands.add(needed("stop " + host, stage -> stage.cluster.kill(host))));
        hosts.forEach(host ->
                commands.add(optional("delete the data on " + host, stage -> stage.administrator.deleteData(host))));
        hosts.forEach(host -> {
            commands.add(optional("snapshot restore on " + host, stage -> stage.administrator.restoreSnapshot(host)));
            commands.add(optional("chown on " + host, stage -> stage.administrator.changeOwner(host)));
        });
        hosts.forEach(host -> commands.add(needed("start " + host, stage -> stage.cluster.revive(host))));
        return new HandRepair("restore", 3, Set.of(3), true, commands);
    }

    private static String role(boolean asLearner) {
        return asLearner ? " as a learner" : " as a voter";
    }

    private static Command needed(String words, Consumer<MemoryStage> effect) {
        return new Command(words, false, effect);
    }

    private static Command optional(String words, Consumer<MemoryStage> effect) {
        return new Command(words, true, effect);
    }

    /// Returns this repair broken off after each of its commands.
    Stream<HandRepair> brokenOff() {
        return IntStream.rangeClosed(1, commands.size()).mapToObj(count -> with(commands.subList(0, count)));
    }

    /// The same after one command was forgotten.
    Stream<HandRepair> brokenOffAfterMistake() {
        return commands.stream()
                .filter(Command::canBeForgotten)
                .flatMap(forgotten -> with(commands.stream()
                                .filter(command -> !command.equals(forgotten))
                                .toList())
                        .brokenOff()
                        .skip(commands.indexOf(forgotten)));
    }

    private HandRepair with(List<Command> others) {
        return new HandRepair(name, members, voters, restores, others);
    }

    @Override
    public String toString() {
        return name + ": " + commands.stream().map(Command::words).collect(Collectors.joining(", "));
    }
}
