package dev.quorate.deploy.cli;

import dev.quorate.core.approval.Person;
import dev.quorate.core.port.People;
import dev.quorate.core.rehearsal.MemoryPeople;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The people of a rehearsal in a chat: the simulated colleague, and every account that has spoken in the room.
final class RehearsalPeople implements People {
    private final List<Account> speakers = new ArrayList<>();

    synchronized void addSpeaker(Account account) {
        if (!speakers.contains(account)) {
            speakers.add(account);
        }
    }

    synchronized List<String> listSpeakerIds() {
        return speakers.stream().map(Account::id).toList();
    }

    /// Returns the `people` section of a configuration, or nothing if nobody has spoken.
    synchronized List<String> toYaml() {
        if (speakers.isEmpty()) {
            return List.of();
        }
        var lines = speakers.stream()
                .map(account -> "  %s: {%s: \"%s\", groups: [%s]}"
                        .formatted(nameOf(account), account.chat(), account.id(), RehearsalBot.GROUP));
        return Stream.concat(Stream.of("people:"), lines).toList();
    }

    private String nameOf(Account speaker) {
        return "user" + (speakers.indexOf(speaker) + 1);
    }

    private synchronized People copyCurrent() {
        var groups = Set.of(RehearsalBot.GROUP);
        var people = new HashMap<Account, Person>();
        people.put(SimulatedColleague.ACCOUNT, new Person(SimulatedColleague.ACCOUNT.id(), groups));
        speakers.forEach(account -> people.put(account, new Person(nameOf(account), groups)));
        return new MemoryPeople(people);
    }

    @Override
    public Optional<Person> findByAccount(Account account) {
        return copyCurrent().findByAccount(account);
    }

    @Override
    public Optional<Person> findByName(String name) {
        return copyCurrent().findByName(name);
    }

    @Override
    public List<Person> all() {
        return copyCurrent().all();
    }

    @Override
    public Set<Account> accounts(String name) {
        return copyCurrent().accounts(name);
    }
}
