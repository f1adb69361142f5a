package dev.quorate.runbooks.promise;

import dev.quorate.core.approval.Person;
import dev.quorate.core.port.chat.People;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The people in the configuration, which is read only at startup.
///
/// - `names`: each human's configured name; no entry if they are not configured
/// - `oncall`: the humans who are in the group
record PeopleConfiguration(Map<String, String> names, Set<String> oncall, boolean allowAs) implements People {
    static final Set<String> CHATS = Set.of("slack", "unix");

    PeopleConfiguration {
        names = Map.copyOf(names);
        oncall = Set.copyOf(oncall);
    }

    /// Returns a copy with this human renamed, or removed if the name is empty.
    PeopleConfiguration naming(String human, String name) {
        var more = new TreeMap<>(names);
        if (name.isEmpty()) {
            more.remove(human);
        } else {
            more.put(human, name);
        }
        return new PeopleConfiguration(more, oncall, allowAs);
    }

    boolean knows(String human) {
        return names.containsKey(human);
    }

    @Override
    public Optional<Person> findByAccount(Account account) {
        return account.by().isPresent() && !allowAs ? Optional.empty() : person(account.id());
    }

    private Optional<Person> person(String human) {
        return Optional.ofNullable(names.get(human))
                .map(name -> new Person(name, oncall.contains(human) ? Set.of("etcd-oncall") : Set.of()));
    }

    @Override
    public List<Person> all() {
        return names.keySet().stream().flatMap(human -> person(human).stream()).toList();
    }

    @Override
    public Optional<Person> findByName(String name) {
        return names.entrySet().stream()
                .filter(entry -> entry.getValue().equals(name))
                .findFirst()
                .flatMap(entry -> person(entry.getKey()));
    }

    @Override
    public Set<Account> accounts(String name) {
        return names.entrySet().stream()
                .filter(entry -> entry.getValue().equals(name))
                .flatMap(entry -> CHATS.stream().map(chat -> Account.ofId(chat, entry.getKey())))
                .collect(Collectors.toUnmodifiableSet());
    }
}
