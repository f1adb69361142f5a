package dev.quorate.deploy.config;

import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Request;
import dev.quorate.core.port.chat.People;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The configured people, by account and by name.
public final class ConfiguredPeople implements People {
    private static final String UNIX_CHAT = "unix";

    private final Map<String, Person> byName;
    private final Map<Account, Person> byAccount;
    /// Whether one user may speak as another. If this is off, earlier messages sent that way do not count either.
    private final boolean allowAs;

    ConfiguredPeople(Map<String, Person> byName, Map<Account, Person> byAccount, boolean allowAs) {
        this.byName = Map.copyOf(byName);
        this.byAccount = Map.copyOf(byAccount);
        this.allowAs = allowAs;
    }

    /// Returns the same people with `allow-as` set to `now`.
    ConfiguredPeople withAllowAs(boolean now) {
        return new ConfiguredPeople(byName, byAccount, now);
    }

    /// If one user speaks as another, the account's ID may be a login or a person's name.
    @Override
    public Optional<Person> findByAccount(Account account) {
        if (account.by().isEmpty()) {
            return Optional.ofNullable(byAccount.get(account.withoutLogin()))
                    .filter(person ->
                            account.login().flatMap(this::findOwner).stream().allMatch(person::equals));
        }
        return allowAs
                ? Optional.ofNullable(byAccount.get(Account.ofId(account.chat(), account.id())))
                        .or(() -> findByName(account.id()))
                : Optional.empty();
    }

    /// A login that is not listed still counts against somebody of that name, who may have only a chat account here.
    private Optional<Person> findOwner(String login) {
        return Optional.ofNullable(byAccount.get(Account.ofId(UNIX_CHAT, login)))
                .or(() -> findByName(login));
    }

    @Override
    public Set<Account> accounts(String name) {
        return byAccount.entrySet().stream()
                .filter(entry -> entry.getValue().name().equals(name))
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public List<Person> all() {
        return List.copyOf(byName.values());
    }

    @Override
    public Optional<Person> findByName(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /// Resolves a login or a person's name to a login. A word that is both means the login, so the person with that
    /// name must be given by their own login.
    public String resolveLogin(String word) {
        if (byAccount.containsKey(Account.ofId(UNIX_CHAT, word))) {
            return word;
        }
        var logins = accounts(word).stream().filter(account -> account.chat().equals(UNIX_CHAT));
        return logins.map(Account::id).min(Comparator.naturalOrder()).orElse(word);
    }

    public boolean hasLogin(String login) {
        return byAccount.containsKey(Account.ofId(UNIX_CHAT, login));
    }

    /// How many people are in at least one of these groups.
    public int countInGroups(Set<String> groups) {
        return (int) byName.values().stream()
                .filter(person -> person.groups().stream().anyMatch(groups::contains))
                .count();
    }

    /// Returns the sorted IDs, on this chat, of everybody who may approve the request. The asker's accounts are
    /// excluded, whichever chat the request came from.
    public List<String> approvers(String chat, Request request) {
        return byAccount.entrySet().stream()
                .filter(entry -> entry.getKey().chat().equals(chat))
                .filter(entry -> request.rule().allows(entry.getValue()))
                .filter(entry -> !entry.getValue().name().equals(request.asker()))
                .map(entry -> entry.getKey().id())
                .sorted()
                .toList();
    }

    /// Returns the names of the people on this chat, by account ID.
    public Map<String, String> namesOn(String chat) {
        return byAccount.entrySet().stream()
                .filter(entry -> entry.getKey().chat().equals(chat))
                .collect(Collectors.toMap(
                        entry -> entry.getKey().id(), entry -> entry.getValue().name()));
    }

    /// Whether an account of this chat is mapped to anybody.
    public boolean hasAccountsOn(String chat) {
        return byAccount.keySet().stream().anyMatch(account -> account.chat().equals(chat));
    }
}
