package dev.quorate.core.approval;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The login behind an account that was reached with `sudo` or `su`: `unix:bob, logged in as alice`. One login is one
/// person, so it never stands behind two people of one plan.
public final class SudoLogins {
    /// Separates an account from the login behind it.
    public static final String LOGIN_SEPARATOR = ", logged in as ";

    private SudoLogins() {}

    /// Returns `unix:alice` for `unix:bob, logged in as alice`, and any other account as it is. What root says for
    /// others is exempt, because `allow-as` exists to allow that.
    private static String originalLogin(String account) {
        var at = account.indexOf(LOGIN_SEPARATOR);
        return at < 0 || account.contains(Vote.SAID_BY)
                ? account
                : account.substring(0, account.indexOf(':') + 1) + account.substring(at + LOGIN_SEPARATOR.length());
    }

    /// Returns `unix:bob` for `unix:bob, logged in as alice`.
    static String stripLogin(String account) {
        var at = account.indexOf(LOGIN_SEPARATOR);
        return at < 0 ? account : account.substring(0, at);
    }

    /// Returns why `person` cannot consent from this account, if its login has spoken as somebody else for this plan.
    ///
    /// - `others`: people, each with the account that they spoke from
    static Optional<String> findSharedLogin(
            Request request, Stream<Map.Entry<String, String>> others, String person, String account) {
        var login = originalLogin(account);
        return Stream.concat(request.origin().accounts().stream().map(one -> Map.entry(request.asker(), one)), others)
                .filter(other -> !other.getKey().equals(person)
                        && originalLogin(other.getValue()).equals(login))
                .findFirst()
                .map(other -> "The login " + login + " has already acted as " + other.getKey()
                        + " on this plan. One login counts as one person.");
    }
}
