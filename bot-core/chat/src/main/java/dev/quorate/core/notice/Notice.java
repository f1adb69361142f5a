package dev.quorate.core.notice;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.TerminalApproval;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import dev.quorate.core.run.Slice;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A message for people. Its text is plain English without chat markup, and text from people or hosts is escaped.
/// `text()` alone is enough to understand it.
public sealed interface Notice {
    String text();

    /// Returns who should see the notice.
    default Audience audience() {
        return Audience.ROOM;
    }

    /// The card of a run, sent when the plan is posted and again on every change. A chat that can edit messages
    /// updates its one copy in place; any other chat shows only the first.
    record CardShown(Card card) implements Notice {
        @Override
        public String text() {
            return "plan " + card.digest().brief() + " is " + card.stateLabel() + ": " + PlanPlainText.of(card.plan());
        }
    }

    /// A plan shown on request with all its commands; nobody is asked to approve it. The card's state is WAITING and
    /// its run id refers to no run.
    ///
    /// - `script`: the commands in a form that can be pasted, or empty if the plan has none
    record PlanPreviewed(Card card, String script) implements Notice {
        @Override
        public String text() {
            return PlanPlainText.of(card.plan())
                    + "\n\n"
                    + (script.isEmpty()
                            ? "These commands are for reading. I cannot make a script of this plan.\n"
                                    + PlanPlainText.listCommands(card)
                            : script);
        }
    }

    /// The refusal of a request or command. `findings` are those of the observation that it was made from.
    record Refused(Refusal refusal, Audience audience, List<Finding> findings) implements Notice {
        public Refused {
            findings = List.copyOf(findings);
        }

        public Refused(Refusal refusal, Audience audience) {
            this(refusal, audience, List.of());
        }

        /// The commands among the findings' cures that this refusal advises.
        public List<String> commands() {
            var advised =
                    refusal.remedy().commands().stream().map(BotCommand::typed).toList();
            return findings.stream()
                    .flatMap(finding -> finding.commands().stream())
                    .filter(advised::contains)
                    .distinct()
                    .toList();
        }

        public Refused(Refusal refusal) {
            this(refusal, Audience.ROOM);
        }

        @Override
        public String text() {
            return refusal.text();
        }
    }

    /// A vote that was cast; `counted` says whether it counts. `code` says why it was refused, and is not stored.
    record VoteCast(
            RunId run, String plan, String person, boolean counted, String text, Audience audience, RefusalCode code)
            implements Notice {}

    /// The run as a whole went from one state to another. `halt` says why it has just halted or become void.
    record RunChanged(RunId run, String plan, RunState state, String text, Optional<HaltCode> halt) implements Notice {
        public RunChanged withHalt(Optional<HaltCode> code) {
            return new RunChanged(run, plan, state, text, code);
        }
    }

    /// One step changed; `state` is one word of StepState.
    record StepChanged(RunId run, String plan, Mark mark, StepState state, String text) implements Notice {}

    /// Lines of a host's journal, received while a step waits.
    record HostLines(RunId run, String plan, Mark mark, Address host, String unit, List<String> lines)
            implements Notice {
        public HostLines {
            lines = List.copyOf(lines);
        }

        @Override
        public String text() {
            return String.join(
                    "\n",
                    lines.stream().map(line -> host + " " + unit + " | " + line).toList());
        }
    }

    /// Journal output too long for a message or the record: the latest lines, shortened, and where all are stored.
    record HostSpill(HostLines last, Slice slice) implements Notice {
        @Override
        public String text() {
            return toHostLines().text();
        }

        /// Returns the latest lines below a line with the total count, for outputs that can only show lines.
        public HostLines toHostLines() {
            var lines = new ArrayList<>(List.of(slice.describe()));
            lines.addAll(last.lines());
            return new HostLines(last.run(), last.plan(), last.mark(), last.host(), last.unit(), lines);
        }
    }

    /// The cluster's composite health; `healthy` is false as soon as one voter is not. `run` is empty
    /// outside a run.
    record HealthSeen(String run, boolean healthy, String text) implements Notice {}

    /// An answer about a cluster, or what was found when a run halted. `run` is empty outside a run.
    record Reported(String run, Report report, Audience audience) implements Notice {
        /// A stored report for the ASKER holds logs or the names of keys, so it counts as confidential.
        public Reported {
            audience = audience == Audience.ASKER ? Audience.CONFIDENTIAL : audience;
        }

        public Reported(Report report) {
            this("", report, Audience.ROOM);
        }

        @Override
        public String text() {
            return report.text();
        }
    }

    /// Asks a chat to post the picture of a run's quorum, which it draws from the audit record. Not sent to a
    /// terminal.
    record QuorumShown(RunId run) implements Notice {
        @Override
        public String text() {
            return "Quorum during run " + run;
        }
    }

    /// Asks a chat to add the plan, with all its commands, as a file to the thread of a run that begins. Not sent to a
    /// terminal.
    record PlanAttached(Card card) implements Notice {
        @Override
        public String text() {
            return PlanPlainText.of(card.plan());
        }
    }

    /// A message of the watch. Its `id` changes only with a call or a new fault.
    ///
    /// - `cluster`: empty if it is about the bot
    /// - `calls`: the accounts to mention in this chat
    /// - `turn`: empty for a terminal, and in what is rendered
    record Incident(
            String id, String cluster, Stage stage, Report report, List<String> calls, Optional<IncidentTurn> turn)
            implements Notice {

        public enum Stage {
            BEGUN,
            CHANGED,
            /// Things got worse, and a newer message has taken over.
            REPLACED,
            OVER
        }

        public Incident {
            calls = List.copyOf(calls);
        }

        public Incident withReport(Report other) {
            return new Incident(id, cluster, stage, other, calls, turn);
        }

        /// Names the thread that it belongs to.
        public String alarm() {
            return turn.map(IncidentTurn::alarm).orElse(id);
        }

        @Override
        public String text() {
            return report.text();
        }

        /// Without any text of hosts or alerts, for a chat that refuses the whole.
        public Incident headlineOnly() {
            var rows = List.of(report.rows().getFirst(), Report.Row.text("Say `diagnose` for more."));
            return withReport(Report.of(rows));
        }
    }

    /// The answer to a question.
    record Answered(String text, Audience audience) implements Notice {
        public Answered(String text) {
            this(text, Audience.ROOM);
        }
    }

    /// A message to one person with the commands that currently apply. A chat with buttons shows one for each.
    record Offered(String text, List<String> commands) implements Notice {
        public Offered {
            commands = List.copyOf(commands);
        }

        @Override
        public Audience audience() {
            return Audience.ASKER;
        }
    }

    /// A plan for the same request is already waiting.
    record AlreadyAsked(Card card) implements Notice {
        @Override
        public String text() {
            var request = card.request();
            return "plan " + request.digest().brief() + " already waits for approval: "
                    + request.plan().title() + ". It " + request.describeNeededVotes(card.votes())
                    + (TerminalApproval.isNext(request, card.votes())
                            ? ". " + TerminalApproval.HOW + " `"
                            : ". Approve it on its card, or say `")
                    + ApprovalDecision.approveCommand(request, card.votes()) + "`.";
        }
    }

    /// An answer, with the times that its text gives in UTC. A chat can show them in the reader's own zone.
    record Timed(Notice answer, List<Instant> times) implements Notice {
        public Timed {
            times = List.copyOf(times);
        }

        @Override
        public String text() {
            return answer.text();
        }

        @Override
        public Audience audience() {
            return answer.audience();
        }
    }

    /// A line of a run for a terminal, which shows `brief` as a thread does, and `whole` on request. An empty `brief`
    /// means that a thread leaves the line out.
    record Abridged(Notice whole, String brief) implements Notice {
        @Override
        public String text() {
            return whole.text();
        }
    }

    /// Reports an internal failure and what to do about it. `run` is empty outside a run.
    record Broken(String run, String text) implements Notice {}

    /// Who has to see it.
    enum Audience {
        /// Everybody in the room; the message is permanent.
        ROOM,
        /// Only the person who is being answered; others would only be disturbed. A chat may post it to the room.
        ASKER,
        /// Only the person who is being answered; others may not read it. It is delivered privately, or refused.
        CONFIDENTIAL
    }

    /// What a step is doing, in one word.
    enum StepState {
        STARTED,
        ACTED,
        DEFERRED,
        UNKNOWN,
        NOT_DONE,
        VERIFIED,
        FAILED,
        WAITING;

        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /// What a step's line in the whole journal begins with.
        public String symbol() {
            return switch (this) {
                case STARTED -> "... ";
                case ACTED, WAITING -> "  . ";
                case VERIFIED -> "ok  ";
                case UNKNOWN, NOT_DONE, DEFERRED -> "??  ";
                case FAILED -> "!!  ";
            };
        }
    }
}
