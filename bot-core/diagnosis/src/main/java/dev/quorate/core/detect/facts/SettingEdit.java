package dev.quorate.core.detect.facts;

import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.hosts.HostSupervisor;
import dev.quorate.core.cluster.hosts.UnitCommands;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.SettingPlace.Spot;
import dev.quorate.core.remedy.Cure;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An edit of etcd's settings by hand. Lines for a file are part of its `words`, which are a clause, so that nobody
/// pastes them into a shell.
///
/// - `spots`: the places that it changes
public record SettingEdit(String words, List<Spot> spots) {
    public SettingEdit {
        spots = List.copyOf(spots);
    }

    public SettingEdit and(SettingEdit next) {
        return join(", and ", next);
    }

    public SettingEdit or(SettingEdit other) {
        return join(", or ", other);
    }

    public SettingEdit withPrefix(String text) {
        return new SettingEdit(text + words, spots);
    }

    public SettingEdit withSuffix(String text) {
        return new SettingEdit(words + text, spots);
    }

    /// Returns the edit together with its reload, without a full stop, for a text that has no lines for a shell.
    public String toClause() {
        return describe() + (needsReload() ? ". After the edit, run `" + UnitCommands.RELOAD + "`" : "");
    }

    public String toSentence(Address host) {
        return "On " + host + ", " + toClause() + ".";
    }

    public Cure toCure(Address host) {
        return new Cure.ByHand("On " + host + ", " + introduceCommands() + ".", commands());
    }

    /// Returns the edit and the restart that makes a running etcd use it.
    public Cure toCureWithRestart(HostSupervisor supervisor, StopAdvice stop) {
        var cure = stop.adviseApplying("On " + stop.host() + ", " + describe() + ".", supervisor);
        var lines = cure.lines().stream().filter(line -> needsReload() || !line.equals(UnitCommands.RELOAD));
        return new Cure.ByHand(cure.words(), lines.toList());
    }

    String introduceCommands() {
        return describe() + (needsReload() ? ". After the edit, reload systemd" : "");
    }

    List<String> commands() {
        return needsReload() ? List.of(UnitCommands.RELOAD) : List.of();
    }

    /// Returns the words, and one search for all settings whose file is not known.
    public String describe() {
        var searches = spots.stream().flatMap(spot -> spot.search().stream()).toList();
        var names = searches.stream().map(search -> "-e " + search.name() + " ").distinct();
        return searches.isEmpty()
                ? words
                : words + ". `grep -ns " + names.collect(Collectors.joining())
                        + String.join(" ", searches.getFirst().files()) + "` shows where";
    }

    private boolean needsReload() {
        return spots.stream().anyMatch(Spot::needsReload);
    }

    private SettingEdit join(String conjunction, SettingEdit next) {
        return new SettingEdit(
                words + conjunction + next.words,
                Stream.concat(spots.stream(), next.spots.stream()).toList());
    }
}
