package dev.quorate.deploy.incidents;

import dev.quorate.core.approval.Person;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.memory.MemoryPeople;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Somebody with an account in each chat.
record Engineer(int number) {
    /// The engineer who floods the bot with commands.
    static final Engineer FLOODER = new Engineer(99);

    String slack() {
        return "U0ENG%04d".formatted(number);
    }

    String discord() {
        return "1300000000000000%03d".formatted(number);
    }

    static MemoryPeople roster() {
        return new MemoryPeople(Stream.concat(Incident.everybody().stream(), Stream.of(FLOODER))
                .flatMap(Engineer::accounts)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    private Stream<Map.Entry<Account, Person>> accounts() {
        var person = new Person("engineer%03d".formatted(number), Set.of("etcd-oncall"));
        return Stream.of(
                Map.entry(Account.ofId("slack", slack()), person),
                Map.entry(Account.ofId("discord", discord()), person));
    }
}
