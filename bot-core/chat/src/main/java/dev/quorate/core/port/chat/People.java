package dev.quorate.core.port.chat;

import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.SudoLogins;
import dev.quorate.core.approval.Vote;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Maps accounts to people.
public interface People {
    /// Returns empty for an account that the configuration does not map, or behind which is the login of another
    /// person. Such an account cannot decide anything.
    Optional<Person> findByAccount(Account account);

    /// The person of this name, if the configuration has them.
    Optional<Person> findByName(String name);

    /// Everybody in the configuration.
    List<Person> all();

    /// All accounts of the person of this name.
    Set<Account> accounts(String name);

    /// An account on a chat, by the chat's own unchangeable id: `slack` and `U024BE7LH`, `unix` and `alice`.
    ///
    /// - `by`: the login that acted as this account, if the configuration allows that (`allow-as`)
    /// - `login`: whom its user logged in as, before `sudo` or `su`. It can take rights away and never gives any,
    ///   because a user can make one up where the kernel knows none
    record Account(String chat, String id, Optional<String> by, Optional<String> login) {
        public static Account ofId(String chat, String id) {
            return new Account(chat, id, Optional.empty(), Optional.empty());
        }

        /// Parses the output of `describe`.
        public static Account of(String chat, String words) {
            var mask = words.lastIndexOf(Vote.SAID_BY);
            if (mask >= 0) {
                return new Account(
                        chat,
                        words.substring(0, mask),
                        Optional.of(words.substring(mask + Vote.SAID_BY.length())),
                        Optional.empty());
            }
            var parts = words.split(SudoLogins.LOGIN_SEPARATOR, 2);
            var login = Arrays.stream(parts).skip(1).findFirst();
            return new Account(chat, parts[0], Optional.empty(), login);
        }

        public Account withoutLogin() {
            return new Account(chat, id, by, Optional.empty());
        }

        /// Parses the output of `toString`.
        public static Account of(String text) {
            var parts = text.split(":", 2);
            return of(parts[0], parts.length == 2 ? parts[1] : "");
        }

        /// `bob`, `bob said by root`, or `bob, logged in as alice`.
        public String describe() {
            return id
                    + by.map(Vote.SAID_BY::concat)
                            .or(() -> login.map(SudoLogins.LOGIN_SEPARATOR::concat))
                            .orElse("");
        }

        @Override
        public String toString() {
            return chat + ":" + describe();
        }
    }
}
