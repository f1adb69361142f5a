package dev.quorate.deploy.setup;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.deploy.chats.ChatKind;
import dev.quorate.deploy.config.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Somebody to add to `people`, or more accounts for somebody who is listed. Without `groups`, a new person joins the
/// group that approves.
public record NewPerson(String name, List<Account> accounts, List<String> groups) {

    private static final String UNIX = "unix";

    public NewPerson {
        accounts = List.copyOf(accounts);
        groups = List.copyOf(groups);
    }

    /// Reads the flags' values. Without `accounts`, `word` is also the person's login. Whether an account or a group
    /// is well-formed is decided when the configuration is read.
    public static NewPerson parse(String word, Optional<String> accounts, Optional<String> groups)
            throws SetupException {
        if (!word.matches(SetupWizard.LOGIN_REGEX)) {
            throw new SetupException("--add-person takes one login or name, such as bob.");
        }
        var parsed = new ArrayList<Account>();
        for (var account : accounts.orElse(UNIX + ":" + word).strip().split("[,\\s]+", -1)) {
            var parts = account.split(":", 2);
            var isKnown = parts[0].equals(UNIX)
                    || ChatKind.all().stream().anyMatch(kind -> kind.name().equals(parts[0]));
            if (!isKnown
                    || parts.length < 2
                    || parsed.stream().anyMatch(other -> other.chat().equals(parts[0]))) {
                throw new SetupException("--accounts takes one account for each chat, as in unix:bob,slack:U024BE7LH.");
            }
            parsed.add(Account.ofId(parts[0], parts[1]));
        }
        return new NewPerson(
                SetupWizard.personNameOf(word),
                parsed,
                groups.map(list -> List.of(list.strip().split("[,\\s]+", -1))).orElse(List.of()));
    }

    public Optional<String> login() {
        return accounts.stream()
                .filter(account -> account.chat().equals(UNIX))
                .map(Account::id)
                .findFirst();
    }

    /// If `name` is only the login of somebody who is listed, returns these accounts under that person's name.
    NewPerson withNameIn(Configuration configuration) {
        return accounts.stream()
                .filter(account -> account.chat().equals(UNIX)
                        && SetupWizard.personNameOf(account.id()).equals(name))
                .flatMap(account -> configuration.people().findByAccount(account).stream())
                .findFirst()
                .map(listed -> new NewPerson(listed.name(), accounts, groups))
                .orElse(this);
    }

    /// Whether this person has a login, and not that of the user who runs this command.
    public boolean hasAnotherLogin() {
        return login().filter(login -> !login.equals(System.getProperty("user.name")))
                .isPresent();
    }

    /// Returns what the configuration lacks, which may be nothing.
    List<ConfigurationEditor.Addition> toAdditions(Configuration configuration) throws SetupException {
        var people = configuration.people();
        for (var account : accounts) {
            var owner =
                    people.findByAccount(account).filter(other -> !other.name().equals(name));
            if (owner.isPresent()) {
                throw new SetupException("The account " + account.id() + " belongs to "
                        + owner.get().name() + " already. A second person needs an account of their own.");
            }
        }
        var listed = people.findByName(name);
        if (listed.isEmpty()) {
            var keys = accounts.stream().map(NewPerson::format).collect(Collectors.joining(", "));
            var joined =
                    chooseGroups(configuration).stream().map(NewPerson::quote).toList();
            return List.of(new ConfigurationEditor.Addition(
                    List.of("people"), List.of(quote(name) + ": {" + keys + ", groups: " + joined + "}")));
        }
        if (!listed.get().groups().containsAll(groups)) {
            throw new SetupException(name + " is listed already. To change the groups, edit people." + name + ".");
        }
        var known = people.accounts(name);
        var missing =
                accounts.stream().filter(account -> !known.contains(account)).toList();
        for (var account : missing) {
            if (known.stream().anyMatch(other -> other.chat().equals(account.chat()))) {
                throw new SetupException(name + " is listed already, with another " + account.chat()
                        + " account. If this is somebody else, choose another name, and pass --accounts.");
            }
        }
        return missing.stream()
                .map(account -> new ConfigurationEditor.Addition(List.of("people", name), List.of(format(account))))
                .toList();
    }

    /// Where several groups approve, guessing could give somebody more rights than intended.
    private List<String> chooseGroups(Configuration configuration) throws SetupException {
        if (!groups.isEmpty()) {
            return groups;
        }
        var approving = configuration.inventories().stream()
                .map(cluster -> configuration.policy().forCluster(cluster.name()))
                .flatMap(policy -> ApprovalPolicy.RISKS_WITH_RULE.stream().map(policy::ruleFor))
                .flatMap(rule -> rule.from().stream())
                .distinct()
                .sorted()
                .toList();
        if (approving.size() != 1) {
            throw new SetupException("Several groups approve plans: " + String.join(", ", approving)
                    + ". Choose those of " + name + " with --groups.");
        }
        return approving;
    }

    private static String format(Account account) {
        return account.chat() + ": " + quote(account.id());
    }

    private static String quote(String text) {
        return new TextNode(text).toString();
    }
}
