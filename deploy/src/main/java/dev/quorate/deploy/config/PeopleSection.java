package dev.quorate.deploy.config;

import dev.quorate.core.approval.Person;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.deploy.chats.ChatKind;
import dev.quorate.deploy.chats.ChatKind.IdFormat;
import dev.quorate.deploy.yaml.ConfigErrors;
import dev.quorate.deploy.yaml.YamlField;
import dev.quorate.deploy.yaml.YamlSection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads `people`: each person's accounts and groups. An account may belong to only one person, because votes are
/// counted by person and a shared account's vote could count as either.
final class PeopleSection {
    private static final String EXAMPLE = "{unix: alice, groups: [etcd-oncall]}";

    /// Names are typed in chats and printed in lists, so each must be one plain word.
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,31}");

    private static final Pattern GROUP = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    /// A local name, or one from a directory: `alice@corp.example`, `CORP\bob`, `CORP+carol`.
    private static final Pattern LOGIN = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}._@\\\\+$-]{0,255}");

    /// `chat` is the prefix of an account, such as `unix` in `unix:alice`.
    private record AccountKind(String chat, IdFormat ids) {}

    private static final List<AccountKind> ACCOUNT_KINDS = Stream.concat(
                    ChatKind.all().stream().map(kind -> new AccountKind(kind.name(), kind.accounts())),
                    Stream.of(new AccountKind("unix", new IdFormat(LOGIN, "a login name such as alice"))))
            .toList();

    private static final List<String> CHATS =
            ACCOUNT_KINDS.stream().map(AccountKind::chat).toList();

    private static final List<String> KEYS =
            Stream.concat(CHATS.stream(), Stream.of("groups")).toList();

    private final Map<String, Person> byName = new HashMap<>();
    private final Map<Account, Person> byAccount = new HashMap<>();

    private PeopleSection() {}

    static ConfiguredPeople read(YamlField people) {
        var section = people.asSection("one key for each person, such as alice: " + EXAMPLE);
        if (section.values().isEmpty()) {
            throw people.error("nobody is listed; write a key for each person, such as alice: " + EXAMPLE);
        }
        var reading = new PeopleSection();
        ConfigErrors.readEach(section.values().entrySet(), one -> reading.addPerson(one.getKey(), one.getValue()));
        return new ConfiguredPeople(reading.byName, reading.byAccount, false);
    }

    private void addPerson(String name, YamlField field) {
        if (!NAME.matcher(name).matches()) {
            field.recordError(
                    "not a valid name; use up to 32 of a-z, 0-9, dot, dash and underscore, starting with a letter or"
                            + " digit");
        }
        var section = field.asSection(KEYS);
        var person = new Person(name, readGroups(section));
        byName.put(name, person);
        ConfigErrors.readEach(
                ACCOUNT_KINDS,
                kind -> section.find(kind.chat())
                        .ifPresent(accounts -> ConfigErrors.readEach(
                                accounts.asOneOrMore(kind.ids().example()), one -> addAccount(kind, one, person))));
        if (byAccount.values().stream().noneMatch(person::equals)) {
            throw section.missingKeyError("has no account; write at least one of " + String.join(", ", CHATS));
        }
    }

    private void addAccount(AccountKind kind, YamlField field, Person person) {
        var id = field.asText(kind.ids().example());
        if (id.chars().anyMatch(Character::isISOControl)) {
            throw field.error("a backslash in double quotes is an escape; write single quotes, as in 'CORP\\bob'");
        }
        if (!kind.ids().matches(id)) {
            throw field.error(
                    "not an account of " + kind.chat() + "; write " + kind.ids().example());
        }
        var other = byAccount.putIfAbsent(Account.ofId(kind.chat(), id), person);
        if (other != null) {
            throw field.error("the account " + id + " belongs to " + other.name()
                    + " already; list each account under one person only");
        }
    }

    private static Set<String> readGroups(YamlSection section) {
        var groups = new HashSet<String>();
        section.find("groups").ifPresent(field -> {
            groups.addAll(field.asTexts("[etcd-oncall]"));
            for (var group : groups) {
                if (!GROUP.matcher(group).matches()) {
                    throw field.error(group + " is not a valid group name; write one such as etcd-oncall");
                }
            }
        });
        return groups;
    }
}
