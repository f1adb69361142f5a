package dev.quorate.core.runner;

import dev.quorate.core.approval.AccountStatus;
import dev.quorate.core.approval.ApprovalEligibility;
import dev.quorate.core.approval.ConsentFacts;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Request;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunProgress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Collects fresh facts for each Eligibility check. Between a vote and its effect, accounts are closed, people change
/// groups, and the configuration is edited. A person who cannot be looked up can neither ask nor vote.
public record ApproverVerifier(People people, Notifier notifier) {
    private static final Logger LOG = LoggerFactory.getLogger(ApproverVerifier.class);

    /// Returns why this account may not decide right now. May take seconds, so no lock is held meanwhile.
    public Optional<Refusal> refusalFor(People.Account account, Place place) {
        var chat = notifier.chatForAccounts(account.chat());
        return chat.isPresent()
                ? refusalFor(account, () -> chat.get().refusalFor(account, place))
                : Optional.of(lookupFailed(account));
    }

    /// Returns why this account may not ask for a plan right now: the asker is one of the two people that a plan
    /// needs. Returns empty for an unknown account, which gets a different answer. May take seconds.
    public Optional<Refusal> refusalForAsker(People.Account account, Place place) {
        return people.findByAccount(account)
                .flatMap(_ -> notifier.chatForAccounts(account.chat())
                        .map(chat -> refusalFor(account, () -> chat.refusalForAsker(account, place)))
                        .orElseGet(() -> Optional.of(lookupFailed(account))))
                .map(doubt -> new Refusal(doubt.code(), "I did nothing.", doubt.why(), doubt.instead()));
    }

    private static Optional<Refusal> refusalFor(People.Account account, Supplier<Optional<Refusal>> lookup) {
        try {
            return lookup.get();
        } catch (RuntimeException e) {
            LOG.error("{} could not be looked up", account, e);
            return Optional.of(lookupFailed(account));
        }
    }

    private static Refusal lookupFailed(People.Account account) {
        return new Refusal(
                RefusalCode.ACCOUNT_NOT_TRUSTED,
                "The vote does not count.",
                account + " cannot be looked up, so I cannot tell who that is.",
                "Try again in a minute, or decide from another chat.");
    }

    /// Returns one sentence on why this run cannot continue. `rooms` are those of its cluster. May take seconds.
    Optional<String> findObjection(RunProgress run, List<String> rooms) {
        return ApprovalEligibility.checkRemainingConsent(
                run.request(), run.support(), run.hasChangedAnything(), collectFacts(run, rooms));
    }

    /// Returns current facts about a plan's supporters. That they had the plan was established at their votes.
    private ConsentFacts collectFacts(RunProgress run, List<String> rooms) {
        var voters = new HashMap<String, AccountStatus>();
        var chats = new HashSet<String>();
        run.support().people().forEach((person, words) -> {
            if (!person.equals(run.request().asker())) {
                var account = People.Account.of(words);
                voters.put(words, lookUpVoter(run, account, rooms));
                chats.add(account.chat());
            }
        });
        return new ConsentFacts(lookUpAsker(run, rooms, chats, Optional.empty()), voters);
    }

    private AccountStatus lookUpVoter(RunProgress run, People.Account account, List<String> rooms) {
        var person = people.findByAccount(account);
        if (person.isEmpty()) {
            return AccountStatus.NOT_LOOKED_UP;
        }
        return new AccountStatus(person, currentRefusal(run, account, rooms), Optional.empty());
    }

    /// Returns the facts for a vote: everything about the voter, and only what the configuration knows about the
    /// others. So a chat that is down does not block a vote from another chat. The plan counts as unread, until the
    /// caller has the proof that it is shown.
    public ConsentFacts collectFacts(RunProgress run, List<String> rooms, IncomingMessage incoming) {
        var voters = new HashMap<>(configuredFacts(run).voters());
        voters.put(incoming.account().toString(), lookUpSender(incoming, Optional.of("I have not checked it yet")));
        var unreadByAsker = hasAskerSeenPlan(run)
                ? Optional.<String>empty()
                : Optional.of("not all of it has been shown to them yet");
        return new ConsentFacts(
                lookUpAsker(run, rooms, Set.of(incoming.account().chat()), unreadByAsker), voters);
    }

    /// Returns the facts about the sender of this message only.
    ///
    /// - `unread`: why the sender cannot read the plan there
    public ConsentFacts collectFacts(IncomingMessage incoming, Optional<String> unread) {
        return new ConsentFacts(
                AccountStatus.NOT_LOOKED_UP, Map.of(incoming.account().toString(), lookUpSender(incoming, unread)));
    }

    private AccountStatus lookUpSender(IncomingMessage incoming, Optional<String> unread) {
        var person = people.findByAccount(incoming.account());
        return person.isEmpty()
                ? AccountStatus.NOT_LOOKED_UP
                : new AccountStatus(person, refusalFor(incoming.account(), incoming.place()), unread);
    }

    /// Returns only what the configuration knows. The configuration is read at startup.
    public ConsentFacts configuredFacts(RunProgress run) {
        var voters = new HashMap<String, AccountStatus>();
        for (var vote : run.votes()) {
            voters.put(vote.account(), withoutLookup(people.findByAccount(People.Account.of(vote.account()))));
        }
        return new ConsentFacts(withoutLookup(currentAsker(run.request())), voters);
    }

    private static AccountStatus withoutLookup(Optional<Person> person) {
        return new AccountStatus(person, Optional.empty(), Optional.empty());
    }

    /// The asker was looked up when they asked. They are looked up again only if their chat is among `chats`, which
    /// are queried for somebody else anyway.
    private AccountStatus lookUpAsker(RunProgress run, List<String> rooms, Set<String> chats, Optional<String> unread) {
        var person = currentAsker(run.request());
        var accounts = run.request().origin().accounts().stream()
                .map(People.Account::of)
                .toList();
        if (person.isEmpty() || accounts.isEmpty() || run.hasChangedAnything()) {
            return withoutLookup(person);
        }
        var asked = accounts.getFirst();
        return new AccountStatus(
                person,
                findLapsedCommand(run)
                        .or(() -> chats.contains(asked.chat()) ? currentRefusal(run, asked, rooms) : Optional.empty()),
                unread);
    }

    /// Returns why the asker's last command has lapsed: root gave it on their behalf and may not do so any more.
    private Optional<Refusal> findLapsedCommand(RunProgress run) {
        var asker = run.request().asker();
        return Optional.ofNullable(run.support().people().get(asker))
                .filter(account -> !account.isEmpty())
                .filter(account -> people.findByAccount(People.Account.of(account))
                        .filter(person -> person.name().equals(asker))
                        .isEmpty())
                .map(account -> new Refusal(
                        RefusalCode.UNKNOWN_ACCOUNT,
                        ApprovalEligibility.NOT_COUNTED,
                        account + ", from which " + asker + " spoke last, is not known as " + asker + " any more.",
                        "Ask for a new plan."));
    }

    /// Whether the whole plan has been posted in a chat where the asker has an account.
    public boolean hasAskerSeenPlan(RunProgress run) {
        var accounts = run.request().origin().accounts();
        return accounts.isEmpty()
                || accounts.stream()
                        .flatMap(account -> notifier
                                .chatForAccounts(People.Account.of(account).chat())
                                .stream())
                        .anyMatch(chat -> notifier.hasShownPlan(run, chat.chat()));
    }

    /// Returns the current owner of the asker's accounts. If any of them belongs to another person, returns that one.
    private Optional<Person> currentAsker(Request request) {
        var accounts = request.origin().accounts();
        if (accounts.isEmpty()) {
            return people.findByName(request.asker());
        }
        return accounts.stream()
                .flatMap(account -> people.findByAccount(People.Account.of(account)).stream())
                .filter(person -> !person.name().equals(request.asker()))
                .findFirst()
                .or(() -> people.findByAccount(People.Account.of(accounts.getFirst())));
    }

    /// Checks the account in its own chat, wherever the run was asked for. Uses the room that shows the run in that
    /// chat, or else a room of its cluster. The chat confirmed the account when its owner asked or voted, so a chat
    /// that gives no answer now changes nothing.
    private Optional<Refusal> currentRefusal(RunProgress run, People.Account account, List<String> rooms) {
        var chat = notifier.chatForAccounts(account.chat()).map(ChatPort::chat);
        var there = chat.flatMap(name -> run.placeIn(name)
                .or(() -> rooms.stream()
                        .map(room -> new Place(room, "gate"))
                        .filter(room -> room.chat().equals(name))
                        .findFirst()));
        if (there.isEmpty()) {
            return Optional.of(lookupFailed(account));
        }
        return refusalFor(account, there.get()).filter(refusal -> refusal.code() != RefusalCode.CHAT_UNAVAILABLE);
    }
}
