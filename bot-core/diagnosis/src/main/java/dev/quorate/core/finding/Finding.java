package dev.quorate.core.finding;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// One thing that is wrong. All texts are whole sentences without markup.
///
/// - `meaning`: what follows from it for clients and for the data; may be empty
/// - `cures`: in the order to follow them, the mildest first
/// - `keepStopped`: the hosts on which its words forbid a start of etcd. No cure of the same answer starts them
@Copyable
public record Finding(
        Code code,
        Severity severity,
        Subject subject,
        String summary,
        List<Clue> evidence,
        String meaning,
        List<Cure> cures,
        Set<Address> keepStopped)
        implements FindingBuilder.With {

    public Finding {
        keepStopped = Set.copyOf(keepStopped);
        evidence = List.copyOf(evidence);
        cures = List.copyOf(cures);
    }

    /// For a finding that says to keep etcd stopped on these hosts.
    public Finding keepingStopped(Collection<Address> hosts) {
        return withKeepStopped(Set.copyOf(hosts));
    }

    public Finding shownBy(Clue... more) {
        return shownBy(List.of(more));
    }

    public Finding shownBy(List<Clue> more) {
        var all = Stream.concat(evidence.stream(), more.stream()).toList();
        return withEvidence(all);
    }

    public Finding meaning(String sentences) {
        return withMeaning(sentences);
    }

    public Finding curedBy(Cure... more) {
        return curedBy(List.of(more));
    }

    public Finding curedBy(List<? extends Cure> more) {
        var all = Stream.<Cure>concat(cures.stream(), more.stream()).toList();
        return withCures(all);
    }

    public Finding as(Severity other) {
        return withSeverity(other);
    }

    /// Returns a copy with only those cures that fit.
    public Finding keeping(Predicate<Cure> fits) {
        return withCures(cures.stream().filter(fits).toList());
    }

    /// Its cures, with each choice spelled out.
    public List<Cure> plainCures() {
        return cures.stream().flatMap(cure -> cure.spelledOut().stream()).toList();
    }

    /// Lines that prove no named cause may hold anything, so a room does not get them.
    public Finding forRoom() {
        return layer() == Layer.UNKNOWN ? withoutLogs() : this;
    }

    public Finding withoutLogs() {
        var own = evidence.stream().filter(clue -> !clue.quoted()).toList();
        return withEvidence(own);
    }

    /// The commands of the chat among its cures. Those that depend on a question are left out, so they get no button.
    public List<String> commands() {
        return cures.stream()
                .filter(cure -> cure instanceof Cure.Command command && command.turn() != Cure.Turn.AFTERWARDS)
                .flatMap(cure -> cure.lines().stream())
                .toList();
    }

    /// Returns its first cure, with the stop of etcd that has to come before it, if any.
    public List<Cure> firstRepair() {
        return cures.stream()
                .limit(cures.stream().takeWhile(Cure::isStop).count() + 1)
                .toList();
    }

    /// Whether this command is all that it needs.
    public boolean isCuredOnlyBy(BotCommand command) {
        return cures.size() == 1 && cures.getFirst().isCommand(command);
    }

    /// Whether both are the same kind of finding about the same thing, whatever their evidence.
    public boolean isLike(Finding other) {
        return code.id().equals(other.code.id()) && subject.equals(other.subject);
    }

    public Layer layer() {
        return code.layer();
    }

    public boolean isOn(Address host) {
        return subject.equals(new Subject.Host(host));
    }

    /// Whether something is wrong now.
    public boolean matters() {
        return severity != Severity.NOTE;
    }
}
