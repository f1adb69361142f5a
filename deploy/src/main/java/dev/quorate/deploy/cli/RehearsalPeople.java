package dev.quorate.deploy.cli;

import dev.quorate.core.approval.Person;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.memory.MemoryPeople;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The people of a rehearsal in a chat: the simulated colleague, and every account that has spoken in the room.
final class RehearsalPeople implements People {
    private final List<Account> speakers = new ArrayList<>();
    private final String firstName;

    RehearsalPeople(String firstName) {
        this.firstName = firstName;
    }

    synchronized void addSpeaker(Account account) {
        if (!speakers.contains(account)) {
            speakers.add(account);
        }
    }

    synchronized List<String> listSpeakerIds() {
        return speakers.stream().map(Account::id).toList();
    }

    /// The first speaker is most likely the person who has started the rehearsal.
    private String nameOf(Account speaker) {
        var index = speakers.indexOf(speaker);
        return index == 0 ? firstName : "colleague" + index;
    }

    private synchronized People copyCurrent() {
        var groups = Set.of(RehearsalBot.GROUP);
        var people = new HashMap<Account, Person>();
        people.put(SimulatedColleague.ACCOUNT, new Person(SimulatedColleague.ACCOUNT.id(), groups));
        // The approver has no known account until they speak, and a plan is posted only if somebody can approve it.
        people.put(Account.ofId(SimulatedColleague.ACCOUNT.chat(), "approver"), new Person(firstName, groups));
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
