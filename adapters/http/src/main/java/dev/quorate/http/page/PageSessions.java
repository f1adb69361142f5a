package dev.quorate.http.page;

import dev.quorate.core.approval.Person;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.chat.SignInLinks;
import dev.quorate.core.text.Sha256;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/// The links that were given out, and the sessions that they became. They survive a reload and end with the process.
public final class PageSessions {

    static final Duration MAX_SESSION_AGE = Duration.ofDays(7);
    static final Duration IDLE_TIMEOUT = Duration.ofHours(12);

    /// Of links, and of sessions. A further one ends the person's oldest.
    static final int MAX_PER_PERSON = 20;

    private static final int SECRET_BYTES = 20;

    /// This account asked in this room.
    record Grant(Account account, String room) {}

    record Login(String person, Set<Grant> grants, Instant ends, Instant used) {
        Set<String> rooms() {
            return grants.stream().map(Grant::room).collect(Collectors.toSet());
        }

        private boolean isExpired(Instant now) {
            return !now.isBefore(ends) || !now.isBefore(used.plus(IDLE_TIMEOUT));
        }
    }

    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    // Both are keyed by the secret's hash, so that the time of a lookup tells nothing about a secret.
    private final SequencedMap<String, Login> tickets = new LinkedHashMap<>();
    private final SequencedMap<String, Login> sessions = new LinkedHashMap<>();

    public PageSessions(Clock clock) {
        this.clock = clock;
    }

    /// Returns the secret of a new link.
    synchronized String issueTicket(String person, Grant grant) {
        var now = clock.now();
        return storeWithNewSecret(tickets, new Login(person, Set.of(grant), now.plus(SignInLinks.LINK_LIFETIME), now));
    }

    /// Does not use the ticket up.
    synchronized Optional<Login> findTicket(String ticket) {
        return findValid(tickets, ticket);
    }

    /// Uses the ticket up, and returns the secret of a new session. It replaces the browser's session. If that was the
    /// same person's, its rooms are kept, and so is its end: asking in one room does not prolong another.
    synchronized Optional<String> redeemTicket(String ticket, Optional<String> session) {
        return findValid(tickets, ticket).map(fresh -> {
            tickets.remove(hash(ticket));
            var earlier = session.flatMap(secret -> findValid(sessions, secret))
                    .filter(old -> old.person().equals(fresh.person())
                            && !fresh.grants().containsAll(old.grants()));
            session.ifPresent(this::endSession);
            var grants = new HashSet<>(fresh.grants());
            earlier.ifPresent(old -> grants.addAll(old.grants()));
            var now = clock.now();
            var ends = earlier.map(Login::ends).orElse(now.plus(MAX_SESSION_AGE));
            return storeWithNewSecret(sessions, new Login(fresh.person(), Set.copyOf(grants), ends, now));
        });
    }

    synchronized Optional<Login> touchSession(String session) {
        var found = findValid(sessions, session);
        found.ifPresent(login ->
                sessions.putLast(hash(session), new Login(login.person(), login.grants(), login.ends(), clock.now())));
        return found;
    }

    synchronized void endSession(String session) {
        sessions.remove(hash(session));
    }

    /// Ends every link and session with an account that is not its person's any more.
    synchronized void revokeUnknownAccounts(People people) {
        for (var logins : List.of(tickets, sessions)) {
            logins.values()
                    .removeIf(login -> !login.grants().stream()
                            .allMatch(grant -> people.findByAccount(grant.account())
                                    .map(Person::name)
                                    .equals(Optional.of(login.person()))));
        }
    }

    private Optional<Login> findValid(Map<String, Login> logins, String secret) {
        return Optional.ofNullable(logins.get(hash(secret))).filter(login -> !login.isExpired(clock.now()));
    }

    private String storeWithNewSecret(SequencedMap<String, Login> logins, Login login) {
        logins.values().removeIf(old -> old.isExpired(clock.now()));
        var own = logins.entrySet().stream()
                .filter(entry -> entry.getValue().person().equals(login.person()))
                .map(Map.Entry::getKey)
                .toList();
        if (own.size() >= MAX_PER_PERSON) {
            logins.remove(own.getFirst());
        }
        var bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        var secret = HexFormat.of().formatHex(bytes);
        logins.put(hash(secret), login);
        return secret;
    }

    private static String hash(String secret) {
        return Sha256.of(secret);
    }
}
