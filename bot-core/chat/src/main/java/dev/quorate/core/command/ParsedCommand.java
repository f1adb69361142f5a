package dev.quorate.core.command;

import dev.quorate.core.clienterror.ErrorPaste;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Target;
import dev.quorate.core.remedy.BotCommand;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What a person's words mean.
public sealed interface ParsedCommand {
    /// A question about the bot and its plans: answered at once, changes nothing.
    record BotQuestion(QuestionKind kind, Optional<ClusterName> cluster, String word) implements ParsedCommand {}

    /// `word` of a [BotQuestion] is the command to explain for HELP, the run or plan for STATUS and BRIEF, the
    /// incident or plan for POSTMORTEM, the version for UPGRADE, empty otherwise.
    enum QuestionKind {
        HELP,

        STATUS,
        BRIEF,
        HISTORY,
        APPROVERS,
        WHOAMI,
        CLUSTERS,
        UPGRADE,
        PAGE,
        POSTMORTEM
    }

    /// A question that is answered from an observation of the cluster.
    record ClusterQuestion(
            dev.quorate.core.finding.Question question, Optional<ClusterName> cluster, Optional<Target> member)
            implements ParsedCommand {}

    /// `explain`, or a question in somebody's own words. The situation chooses its answer.
    ///
    /// - `members`: the words in it that may name one; `plan`: the beginning of a digest; `steps`: their numbers,
    ///   from 1
    /// - `paste`: the errors in it, if a machine wrote any
    record Inquiry(
            Topic topic,
            Optional<ClusterName> cluster,
            List<Target> members,
            Optional<String> plan,
            List<Integer> steps,
            Optional<ErrorPaste> paste,
            Guess guess)
            implements ParsedCommand {

        public Inquiry {
            members = List.copyOf(members);
            steps = List.copyOf(steps);
        }

        public boolean isAboutRestore() {
            return topic == Topic.RESTORE || guess.mentionsRestore();
        }

        Inquiry withGuess(Guess other) {
            return new Inquiry(topic, cluster, members, plan, steps, paste, other);
        }
    }

    /// What else the words of an [Inquiry] suggest.
    ///
    /// - `mentionedPlan`: the command of a plan that they speak of
    /// - `isAboutCluster`: whether they ask about its past or its present, and not about what a plan will do
    /// - `alternatives`: the next likeliest questions
    record Guess(
            Optional<String> mentionedPlan,
            boolean mentionsRestore,
            boolean isAboutCluster,
            List<String> alternatives) {
        static final Guess NONE = offering(List.of());

        public Guess {
            alternatives = List.copyOf(alternatives);
        }

        static Guess offering(List<String> alternatives) {
            return new Guess(Optional.empty(), false, false, alternatives);
        }
    }

    /// Words that fit no command clearly.
    ///
    /// - `candidates`: the likeliest commands, the best first. An incomplete one has only its leading words
    /// - `mayObject`: whether the words could be meant against an open plan
    record Unsure(Optional<ClusterName> cluster, List<Target> members, List<String> candidates, boolean mayObject)
            implements ParsedCommand {
        public Unsure {
            members = List.copyOf(members);
            candidates = List.copyOf(candidates);
        }
    }

    /// Informal words for a command that lacks its member. Which members to suggest depends on their health.
    record MemberNeeded(BotCommand.Verb verb, Optional<ClusterName> cluster) implements ParsedCommand {}

    /// A request for a plan. With `preview` the plan is only shown, and nobody is asked to approve it.
    record PlanRequest(
            String runbook,
            Optional<ClusterName> cluster,
            Map<String, Ask.Argument> slots,
            Optional<String> reason,
            boolean preview)
            implements ParsedCommand {
        public PlanRequest {
            slots = Map.copyOf(slots);
        }
    }

    /// A yes to a plan, named by the first characters of its digest.
    record Approve(String plan, Optional<String> reason, Optional<ClusterName> cluster) implements ParsedCommand {}

    record Deny(String plan, String reason) implements ParsedCommand {}

    record Withdraw(String plan) implements ParsedCommand {}

    /// Asks whether the plan still fits the cluster's state; changes nothing.
    record Recheck(String plan) implements ParsedCommand {}

    /// Keeps the watch from beginning a message for this long, about one member or the whole cluster. Zero ends that.
    record Quiet(Optional<ClusterName> cluster, Optional<Target> member, Duration time, Optional<String> reason)
            implements ParsedCommand {}

    /// Somebody takes an incident. `word` is its id, or its cluster.
    record Ack(Optional<ClusterName> cluster, Optional<String> word, Optional<String> note) implements ParsedCommand {
        /// Whether it names neither.
        public boolean isBare() {
            return cluster.isEmpty() && word.isEmpty();
        }
    }

    /// An order to the current run. `plan` is present if the user named one.
    record RunControl(RunAction order, Optional<String> plan, Optional<ClusterName> cluster) implements ParsedCommand {}

    enum RunAction {
        STOP,
        RESUME,
        RETRY,
        ABORT
    }

    /// Informal words against a change. They are no vote and no order; the answer names the command that would be one.
    ///
    /// - `hosts`: all names of the hosts that they mention, in lower case; empty if any host may be meant
    record Objection(Set<String> hosts) implements ParsedCommand {
        public Objection {
            hosts = Set.copyOf(hosts);
        }
    }

    /// The text is no command, and nothing is done.
    ///
    /// - `command`: whether it begins like a command
    /// - `buttons`: for the commands that the refusal advises
    record NotUnderstood(Refusal refusal, boolean command, List<CommandButton> buttons) implements ParsedCommand {
        public NotUnderstood {
            buttons = List.copyOf(buttons);
        }

        /// Words that are no command get a hint. A command with a wrong argument is refused.
        static NotUnderstood of(RefusalCode code, String why, String instead, List<String> commands) {
            var isHint = code == RefusalCode.NOT_UNDERSTOOD || code == RefusalCode.AMBIGUOUS;
            return new NotUnderstood(
                    isHint ? Refusal.hint(code, why, instead) : new Refusal(code, "I did nothing.", why, instead),
                    true,
                    CommandButton.forCommands(commands));
        }

        NotUnderstood withCommandFlag(boolean isCommand) {
            return new NotUnderstood(refusal, isCommand, buttons);
        }

        NotUnderstood appendReason(String sentence) {
            return new NotUnderstood(
                    new Refusal(refusal.code(), refusal.what(), refusal.why() + " " + sentence, refusal.instead()),
                    command,
                    buttons);
        }
    }
}
