package dev.quorate.core.port;

import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Vote;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Maps accounts to people.
public interface People {
    /// Returns empty for an account that the configuration does not map. Such an account cannot decide anything.
    Optional<Person> whois(Account account);

    /// The person of this name, if the configuration has them.
    Optional<Person> named(String name);

    /// Everybody in the configuration.
    List<Person> all();

    /// All accounts of the person of this name.
    Set<Account> accounts(String name);

    /// An account on a chat, by the chat's own unchangeable id: `slack` and `U024BE7LH`, `unix` and `alice`.
    ///
    /// - `by`: the login that acted as this account, if the configuration allows that (`allow-as`)
    record Account(String chat, String id, Optional<String> by) {
        public Account(String chat, String id) {
            this(chat, id, Optional.empty());
        }

        /// Parses the output of `words`.
        public static Account of(String chat, String words) {
            var mask = words.lastIndexOf(Vote.SAID_BY);
            return mask < 0
                    ? new Account(chat, words)
                    : new Account(
                            chat, words.substring(0, mask), Optional.of(words.substring(mask + Vote.SAID_BY.length())));
        }

        /// Parses the output of `toString`.
        public static Account of(String text) {
            var parts = text.split(":", 2);
            return of(parts[0], parts.length == 2 ? parts[1] : "");
        }

        /// `bob`, or `bob said by root`.
        public String words() {
            return id + by.map(Vote.SAID_BY::concat).orElse("");
        }

        @Override
        public String toString() {
            return chat + ":" + words();
        }
    }
}
