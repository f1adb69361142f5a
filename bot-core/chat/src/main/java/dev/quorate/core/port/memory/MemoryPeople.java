package dev.quorate.core.port.memory;

import dev.quorate.core.approval.Person;
import dev.quorate.core.port.chat.People;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// People by account, from a map. A login that acts as another account is always trusted.
public record MemoryPeople(Map<People.Account, Person> accounts) implements People {
    public MemoryPeople {
        accounts = Map.copyOf(accounts);
    }

    @Override
    public Optional<Person> findByAccount(Account account) {
        return Optional.ofNullable(accounts.get(Account.ofId(account.chat(), account.id())));
    }

    @Override
    public Set<Account> accounts(String name) {
        return accounts.keySet().stream()
                .filter(account -> findByAccount(account)
                        .filter(person -> person.name().equals(name))
                        .isPresent())
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public List<Person> all() {
        return accounts.values().stream().distinct().toList();
    }

    @Override
    public Optional<Person> findByName(String name) {
        return accounts.values().stream()
                .filter(person -> person.name().equals(name))
                .findFirst();
    }
}
