package dev.quorate.core.command;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Finds the plan that somebody describes in their own words. A rule must match a whole clause: one word that it does
/// not know, as in `replace the certificate on node2`, and no plan is offered.
record Wishes(Sentence sentence, Replies replies) {
    /// `could you`, `we need to`, `how do I`. Neither `not` nor `should` is among them.
    private static final String OPENING = "(?:(?:can|i|is to|is can|need|to|how|do|help|thanks|state) )*";

    private static final String ENDING = "(?: (?:on|to) etcd)?(?: thanks)?";

    /// `node2`, `member node2`, `etcd on the dead node node2`, and `node2 (10.0.1.2)`.
    private static final String HOST = "(?:(?:etcd|service|member|master|trouble|on) )*@(\\d+)(?: member)?";

    private static final String SOME_MEMBER = "(?: (?:etcd|trouble))* members?";

    /// In a command, `$1` and `$2` stand for the hosts of the rule.
    private static final List<Rule> PLANS = List.of(
            new Rule("replace " + HOST + " with " + HOST, "replace member $1 with $2"),
            new Rule("replace " + HOST, "replace member $1"),
            new Rule("replace (?:members )?" + HOST + " @(\\d+)", "replace members $1,$2"),
            new Rule("remove " + HOST, "remove member $1"),
            new Rule("promote " + HOST, "promote member $1"),
            new Rule("(?:re)?start " + HOST, "restart member $1"),
            new Rule(
                    "(?:take |start )?rolling restart(?: (?:on|all|etcd|members?))*|restart (?:etcd on )?all (?:etcd"
                            + " )?members?",
                    "restart members"),
            new Rule("add " + HOST + " (?:(?:on|with|ip|address) )*@(\\d+)", "add member $1 at $2"),
            new Rule("(?:move|transfer|show) (?:etcd )?leader (?:on @\\d+ )?to " + HOST, "move leader to $1"),
            new Rule("(?:take|transfer) " + HOST + " (?:to |as )?leader", "move leader to $1"),
            new Rule("move " + HOST + " to " + HOST, "move member $1 to $2"),
            new Rule("mount (?:db )?disk " + HOST, "mount disk on $1"),
            new Rule("(?:fix owner|chown)(?: on)?(?: db)?(?: dir| directory)? " + HOST, "fix owner on $1"),
            new Rule("(?:fix|upgrade|transfer) member url " + HOST, "fix peer url of $1"),
            new Rule("recover (?:etcd )?(?:on|with) " + HOST, "recover cluster from $1"),
            new Rule(
                    "(?:take |start )?(?:etcd |db )?snapshot(?: take)?(?: on)?(?: etcd| db)?(?: first| before .*)?",
                    "save snapshot"),
            new Rule("(?:take |start )?(?:etcd )?defrag " + HOST, "defragment member $1"),
            new Rule("(?:take |start )?(?:etcd )?defrag(?: (?:on|all|etcd|db|members?|@\\d+))*", "defragment cluster"));

    private record Rule(Pattern clause, String command) {
        Rule(String terms, String command) {
            this(whole(terms), command);
        }
    }

    private static Pattern whole(String terms) {
        return Pattern.compile(OPENING + "(?:" + terms + ")" + ENDING);
    }

    /// The longest clause that is worth matching. It also bounds the work of the patterns.
    private static final int LONGEST = 120;

    Optional<ParsedCommand> find() {
        return sentence.has("should|^do i need|not (need|do)|if")
                ? Optional.empty()
                : first(this::plan).or(() -> first(this::incomplete));
    }

    /// Says that there is no plan, if the words ask for some change.
    Optional<ParsedCommand> unknown() {
        return first(clause -> Optional.of(replies.noPlan(sentence.member()))
                .filter(_ -> !sentence.has("should")
                        && is(
                                clause,
                                "(?:replace|remove|add|promote|move|transfer|restart|start|restore|take|mount|chown|disarm)(?:"
                                    + " .*)?")));
    }

    private Optional<ParsedCommand> first(Function<String, Optional<ParsedCommand>> rule) {
        return sentence.clauses().stream()
                .filter(clause -> clause.length() <= LONGEST)
                .map(this::withObject)
                .flatMap(clause -> rule.apply(clause).stream())
                .findFirst();
    }

    /// In `node2 is dead, replace it` the verb is about the only host.
    private String withObject(String clause) {
        return sentence.hosts().size() == 1 && is(clause, "(?:replace|remove|restart|start|promote)(?: member)?")
                ? clause + " @0"
                : clause;
    }

    private Optional<ParsedCommand> plan(String clause) {
        for (var rule : PLANS) {
            var found = rule.clause().matcher(clause);
            if (found.matches()) {
                var command = rule.command();
                for (var group = 1; group <= found.groupCount(); group++) {
                    command = command.replace(
                            "$" + group,
                            sentence.hosts()
                                    .get(Integer.parseInt(found.group(group)))
                                    .word());
                }
                return Optional.of(replies.offer(command));
            }
        }
        return Optional.empty();
    }

    /// What is clear but lacks a part, and what the bot never does.
    private Optional<ParsedCommand> incomplete(String clause) {
        if (is(clause, "(?:re)?start(?: (?:all|etcd|service|members?))*")) {
            return Optional.of(replies.pickMember("restart member"));
        }
        if (is(clause, "(?:move|transfer) (?:etcd )?leader(?: to)?")) {
            return Optional.of(replies.pickMember("move leader to"));
        }
        for (var verb : List.of("replace", "remove", "promote")) {
            if (is(clause, verb + "(?:" + SOME_MEMBER + ")?")) {
                return Optional.of(replies.nameMember(verb + " member"));
            }
        }
        if (is(clause, "add(?:" + SOME_MEMBER + "| " + HOST + ")")) {
            return Optional.of(replies.newMember());
        }
        if (is(clause, "(?:trouble |take )?(?:etcd )?recover(?: (?:etcd|state|on|db))*")) {
            return Optional.of(replies.recovery());
        }
        if (is(
                clause,
                "(?:snapshot )?restore(?: (?:etcd|db|on|to|with|last|night|snapshots?))*|recover .*snapshots?")) {
            return Optional.of(replies.restore());
        }
        return notOurs(clause);
    }

    private Optional<ParsedCommand> notOurs(String clause) {
        if (is(clause, "(?:take )?compact(?: .*)?|(?:disarm|remove) (?:\\S+ )?alarm(?: .*)?|alarm disarm|disarm")) {
            return Optional.of(replies.compaction());
        }
        if (is(clause, "increase(?: .*)?")) {
            return Optional.of(replies.noPlan(sentence.member()));
        }
        if (is(clause, "reboot(?: .*)?")) {
            return Optional.of(replies.cannot("I do not reboot hosts or shut them down.", sentence.member()));
        }
        if (is(clause, "(?:renew|replace|upgrade) (?:\\S+ ){0,2}certificate(?: .*)?")) {
            return Optional.of(replies.cannot(
                    "I do not renew certificates. I can tell you which file has expired.", sentence.member()));
        }
        return Optional.empty();
    }

    private static boolean is(String clause, String terms) {
        return whole(terms).matcher(clause).matches();
    }
}
