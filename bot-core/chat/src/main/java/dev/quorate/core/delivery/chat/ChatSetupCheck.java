package dev.quorate.core.delivery.chat;

import dev.quorate.core.delivery.chat.AccountRefusals.LookupException;
import dev.quorate.core.delivery.chat.SetupCheckResult.Grade;
import dev.quorate.core.network.RateLimiter;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.Clock;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// The base of the checks that `quorate check` makes in a chat. It collects their results.
public abstract class ChatSetupCheck {
    /// More rooms would take longer than people wait, and could use up a running bot's lookups for that minute.
    private static final int MAX_ROOMS = 20;

    /// After so many lookups in a row without a usable answer, more would only repeat the cause.
    private static final int MAX_FAILURES_IN_A_ROW = 3;

    private static final Duration PERSON_INTERVAL = Duration.ofSeconds(1);
    private static final int PERSON_BURST = 30;

    private final Clock clock;
    private final List<SetupCheckResult> results = new ArrayList<>();

    protected ChatSetupCheck(Clock clock) {
        this.clock = clock;
    }

    /// Returns how long the check of one chat may take.
    public static Duration deadlineFor(int people) {
        return Duration.ofMinutes(2).plus(PERSON_INTERVAL.multipliedBy(people));
    }

    protected final List<SetupCheckResult> results() {
        return List.copyOf(results);
    }

    /// Returns the rooms to check in a chat with tight rate limits. `adviceForOthers` is reported if there are more.
    protected final List<String> limitRooms(List<String> channels, String adviceForOthers) {
        if (channels.size() > MAX_ROOMS) {
            reportWarning(
                    "rooms: only the first " + MAX_ROOMS + " of " + channels.size() + " were tried", adviceForOthers);
        }
        return channels.stream().limit(MAX_ROOMS).toList();
    }

    /// Reports the rooms that `lookup` refuses. Returns the others, and tries to read their history.
    protected final List<String> checkRooms(
            List<String> channels, ChatClient<?> client, Function<String, Optional<Refusal>> lookup) {
        var usable = new ArrayList<String>();
        lookUpEach(
                "rooms",
                channels,
                "room "::concat,
                channel -> lookup.apply(channel)
                        .ifPresentOrElse(
                                no -> reportFailure("room " + channel + ": " + no.why(), no.instead()),
                                () -> usable.add(channel)));
        checkHistory(usable.stream().limit(MAX_ROOMS).toList(), client);
        return usable;
    }

    private void checkHistory(List<String> channels, ChatClient<?> client) {
        var since = clock.now().minus(Duration.ofMinutes(1));
        for (var channel : channels) {
            try {
                ChatLookup.fetch(clock, () -> client.listOwnMessages(channel, Optional.empty(), since));
            } catch (LookupException e) {
                reportWarning(
                        "room " + channel + ": I cannot read its history (" + e.getMessage()
                                + "), which I need to avoid posting a message twice",
                        e.advice());
                return;
            }
        }
    }

    /// Looks up everybody, slowly enough to leave a running bot some of the chat's rate limit. An account that does not
    /// count is only a warning while another one counts, because people leave teams.
    ///
    /// - `people`: their names by account id
    protected final void checkPeople(Map<String, String> people, Function<String, Optional<Refusal>> lookup) {
        var limiter = new RateLimiter(PERSON_INTERVAL, PERSON_BURST);
        var ids = people.keySet().stream().sorted().toList();
        Function<String, String> label = id -> "person " + people.get(id) + " (" + id + ")";
        var confirmed = new ArrayList<String>();
        var isComplete = lookUpEach("people", ids, label, id -> {
            ChatLookup.awaitTurn(clock, limiter, Duration.ofMinutes(1));
            lookup.apply(id)
                    .ifPresentOrElse(
                            no -> reportWarning(
                                    label.apply(id) + " cannot ask or approve: " + no.why(),
                                    "change that in the chat, or correct or remove the id under `people`"),
                            () -> confirmed.add(id));
        });
        if (!confirmed.isEmpty()) {
            reportOk("people: " + confirmed.size() + " of " + Amounts.count(ids.size(), "account") + " confirmed");
        } else if (isComplete && !ids.isEmpty()) {
            reportFailure(
                    "people: nobody can ask or approve in this chat", "write the ids of full members under `people`");
        }
    }

    /// Returns a refusal only if all places refuse, because nobody has to be a member of every team's channel or
    /// server.
    protected static Optional<Refusal> checkAnywhere(
            Collection<String> places, Function<String, Optional<Refusal>> lookup) {
        Optional<Refusal> refusal = Optional.empty();
        for (var place : places) {
            refusal = lookup.apply(place);
            if (refusal.isEmpty()) {
                break;
            }
        }
        return refusal;
    }

    /// Returns whether every lookup got a usable answer, and reports those that did not.
    private boolean lookUpEach(String what, List<String> ids, Function<String, String> label, Consumer<String> lookup) {
        var answered = 0;
        var failuresInARow = 0;
        for (var id : ids) {
            if (failuresInARow == MAX_FAILURES_IN_A_ROW) {
                reportWarning(
                        what + ": the others were not tried, because the lookups keep failing",
                        "run the check again when that is fixed");
                break;
            }
            try {
                lookup.accept(id);
                answered++;
                failuresInARow = 0;
            } catch (LookupException e) {
                reportFailure(
                        label.apply(id) + ": the lookup failed (" + e.getMessage() + "), so a vote would be refused",
                        e.advice());
                failuresInARow++;
            }
        }
        return answered == ids.size();
    }

    protected final void reportOk(String what) {
        results.add(new SetupCheckResult(Grade.GOOD, what, ""));
    }

    protected final void reportWarning(String what, String instead) {
        results.add(new SetupCheckResult(Grade.POOR, what, instead));
    }

    protected final void reportFailure(String what, String instead) {
        results.add(new SetupCheckResult(Grade.BAD, what, instead));
    }
}
