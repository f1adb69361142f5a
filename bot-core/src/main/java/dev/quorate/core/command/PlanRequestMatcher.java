package dev.quorate.core.command;

import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.BotCommand.Verb;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the plan that somebody describes in their own words. A rule must match a whole clause: one word that it does
/// not know, as in `replace the disk on node2`, and no plan is offered.
record PlanRequestMatcher(Sentence sentence, FreeTextReplies replies) {
    /// `could you`, `we need to`, `how do I`. Neither `not` nor `should` is among them.
    private static final String POLITE_PREFIX = "(?:(?:can|i|is to|is can|need|to|how|do|help|thanks|state) )*";

    private static final String OPTIONAL_SUFFIX = "(?: (?:on|to) etcd)?(?: thanks)?";

    /// `node2`, `member node2`, `etcd on the dead node node2`, and `node2 (10.0.1.2)`.
    private static final String HOST = "(?:(?:etcd|service|member|master|trouble|on) )*@(\\d+)(?: member)?";

    private static final String SOME_MEMBER = "(?: (?:etcd|trouble))* members?";

    private static final List<Rule> PLAN_RULES = List.of(
            new Rule("replace " + HOST + " with " + HOST, Verb.REPLACE_MEMBER),
            new Rule("replace " + HOST, Verb.REPLACE_MEMBER),
            new Rule(HOST + " need replace", Verb.REPLACE_MEMBER),
            new Rule(
                    "replace (?:members )?" + HOST + " @(\\d+)",
                    hosts -> FreeTextReplies.memberCommand(Verb.REPLACE_MEMBER, String.join(",", hosts))
                            .typed()),
            new Rule("remove " + HOST, Verb.REMOVE_MEMBER),
            new Rule("promote " + HOST, Verb.PROMOTE_MEMBER),
            new Rule("(?:re)?start " + HOST, Verb.RESTART_MEMBER),
            new Rule(
                    "(?:take |start )?rolling restart(?: (?:on|all|etcd|members?))*|restart (?:etcd on )?all (?:etcd"
                            + " )?members?",
                    Verb.RESTART_MEMBERS),
            new Rule("add " + HOST + " (?:(?:on|with|ip|address) )*@(\\d+)", Verb.ADD_MEMBER),
            new Rule("(?:move|transfer|show) (?:etcd )?leader (?:on @\\d+ )?to " + HOST, Verb.MOVE_LEADER),
            new Rule("(?:take|transfer) " + HOST + " (?:to |as )?leader", Verb.MOVE_LEADER),
            new Rule("move " + HOST + " to " + HOST, Verb.MOVE_MEMBER),
            new Rule("mount (?:db )?disk " + HOST, Verb.MOUNT_DISK),
            new Rule("(?:fix owner|chown)(?: on)?(?: db)?(?: dir| directory)? " + HOST, Verb.FIX_OWNER),
            new Rule("(?:fix|upgrade|transfer) member url " + HOST, Verb.FIX_PEER_URL),
            new Rule(
                    "(?:renew|rotate|replace|upgrade) (?:(?:all|etcd|expired|trouble|member|members) )*certificate(?:"
                            + " (?:on|all|etcd|members?|@\\d+))*",
                    Verb.RENEW_CERTIFICATES),
            new Rule("recover (?:etcd )?(?:on|with) " + HOST, Verb.RECOVER_CLUSTER),
            new Rule(
                    "(?:take |start )?(?:etcd |db )?snapshot(?: take)?(?: on)?(?: etcd| db)?(?: first| before .*)?",
                    Verb.SAVE_SNAPSHOT),
            new Rule("(?:take |start )?(?:etcd )?defrag " + HOST, hosts -> "defragment member " + hosts.getFirst()),
            new Rule(
                    "(?:take |start )?(?:etcd )?defrag(?: (?:on|all|etcd|db|members?|@\\d+))*",
                    Verb.DEFRAGMENT_CLUSTER));

    /// `command` gets the hosts of the clause's groups.
    private record Rule(Pattern clause, Function<List<String>, String> command) {
        Rule(String terms, Function<List<String>, String> command) {
            this(wholeClause(terms), command);
        }

        /// The first host follows the verb, and the second its other word.
        Rule(String terms, Verb verb) {
            this(terms, hosts -> {
                var first = hosts.isEmpty() ? "" : hosts.getFirst();
                return new BotCommand(verb, first, hosts.size() < 2 ? "" : hosts.get(1)).typed();
            });
        }
    }

    private static Pattern wholeClause(String terms) {
        return Pattern.compile(POLITE_PREFIX + "(?:" + terms + ")" + OPTIONAL_SUFFIX);
    }

    /// The longest clause that is worth matching. It also bounds the work of the patterns.
    private static final int MAX_CLAUSE_LENGTH = 120;

    Optional<ParsedCommand> match() {
        return sentence.hasTerm("should|^do i need|not (need|do)|if")
                ? Optional.empty()
                : firstMatch(clause -> matchPlan(clause).map(replies::offerCommand))
                        .or(() -> firstMatch(this::matchIncomplete));
    }

    /// Returns the command for a change that is only spoken of, in any form of its verb: `if we replaced node2`. It is
    /// a looser match than a request needs, and is only good for a preview.
    Optional<String> findMentionedPlan() {
        var objects = sentence.hosts().size() == 1 ? List.of(" @0", "") : List.of(" @0 with @1", " @0 to @1", "");
        return sentence.typed().stream()
                .flatMap(clause -> Stream.of(clause.split(" ", -1)))
                .map(word -> word.replaceFirst("(?:ed|ing|ment|al)$", ""))
                .flatMap(stem -> Stream.of(stem, stem + "e"))
                .filter(Synonyms::contains)
                .flatMap(word -> Synonyms.findTerm(word).stream())
                .distinct()
                .flatMap(verb -> objects.stream().map(verb::concat))
                .filter(clause -> !sentence.hosts().isEmpty() || !clause.contains("@"))
                .flatMap(clause -> matchPlan(clause).stream())
                .findFirst();
    }

    /// Says that there is no plan, if the words ask for some change.
    Optional<ParsedCommand> matchUnknownChange() {
        var change =
                "(?:replace|remove|add|promote|move|transfer|restart|start|restore|take|mount|chown|disarm)(?: .*)?";
        return firstMatch(clause -> Optional.of(replies.replyNoPlan(sentence.onlyKnownHost()))
                .filter(_ -> !sentence.hasTerm("should") && matches(clause, change)));
    }

    private Optional<ParsedCommand> firstMatch(Function<String, Optional<ParsedCommand>> rule) {
        return sentence.clauses().stream()
                .filter(clause -> clause.length() <= MAX_CLAUSE_LENGTH)
                .map(this::addImpliedHost)
                .flatMap(clause -> rule.apply(clause).stream())
                .findFirst();
    }

    /// In `node2 is dead, replace it` the verb is about the only host.
    private String addImpliedHost(String clause) {
        return sentence.hosts().size() == 1 && matches(clause, "(?:replace|remove|restart|start|promote)(?: member)?")
                ? clause + " @0"
                : clause;
    }

    private Optional<String> matchPlan(String clause) {
        for (var rule : PLAN_RULES) {
            var found = rule.clause().matcher(clause);
            if (found.matches()) {
                var hosts = IntStream.rangeClosed(1, found.groupCount())
                        .mapToObj(group -> sentence.hosts().get(Integer.parseInt(found.group(group))))
                        .map(Sentence.HostMention::word);
                return Optional.of(rule.command().apply(hosts.toList()));
            }
        }
        return Optional.empty();
    }

    /// What is clear but lacks a part, and what the bot never does.
    private Optional<ParsedCommand> matchIncomplete(String clause) {
        if (matches(clause, "(?:re)?start(?: (?:all|etcd|service|members?))*")) {
            return Optional.of(replies.askWhichMember(Verb.RESTART_MEMBER));
        }
        if (matches(clause, "(?:move|transfer) (?:etcd )?leader(?: to)?")) {
            return Optional.of(replies.askWhichMember(Verb.MOVE_LEADER));
        }
        for (var verb : List.of(Verb.REPLACE_MEMBER, Verb.REMOVE_MEMBER, Verb.PROMOTE_MEMBER)) {
            if (matches(
                    clause,
                    FreeTextReplies.memberCommand(verb, "").typed().replace(" member", "(?:" + SOME_MEMBER + ")?"))) {
                return Optional.of(replies.askForMember(verb));
            }
        }
        if (matches(clause, "add(?:" + SOME_MEMBER + "| " + HOST + ")")) {
            return Optional.of(replies.askForNewMember());
        }
        if (matches(
                clause,
                "(?:trouble |take )?(?:etcd )?recover(?: (?:etcd|state|on|db|back|all))*(?: on"
                        + " (?!.*snapshot)[^@]*)?")) {
            return Optional.of(replies.answerRecover());
        }
        if (matches(
                clause,
                "(?:snapshot )?restore(?: (?:etcd|db|on|to|with|last|night|snapshots?))*|(?:recover|restore)"
                        + " .*snapshots?")) {
            return Optional.of(replies.answerRestore());
        }
        return matchUnsupported(clause);
    }

    private Optional<ParsedCommand> matchUnsupported(String clause) {
        if (matches(
                clause, "(?:take )?compact(?: .*)?|(?:disarm|remove) (?:\\S+ )?alarm(?: .*)?|alarm disarm|disarm")) {
            return Optional.of(replies.adviseFreeSpace());
        }
        if (matches(clause, "increase(?: .*)?")) {
            return Optional.of(replies.replyNoPlan(sentence.onlyKnownHost()));
        }
        if (matches(clause, "reboot(?: .*)?")) {
            return Optional.of(
                    replies.replyUnsupported("I do not reboot hosts or shut them down.", sentence.onlyKnownHost()));
        }
        return Optional.empty();
    }

    private static boolean matches(String clause, String terms) {
        return wholeClause(terms).matcher(clause).matches();
    }
}
