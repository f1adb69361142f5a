package dev.quorate.core.remedy;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a refusal tells a person to do. The advisor checks its commands, and never reads its words.
///
/// - `caution`: what must not be done, in whole sentences; may be empty. It stays beside whatever the advisor adds, so
///   it must not forbid what a finding may advise, such as setting data aside
/// - `keepStopped`: the hosts on which the caution forbids a start of etcd.
@Copyable
public record Remedy(Use use, String caution, List<Cure> cures, Set<Address> keepStopped)
        implements RemedyBuilder.With {
    private static final String ASK_AGAIN = "Then ask again.";

    /// How the cures relate to the command that was refused.
    public enum Use {
        /// They take its place.
        INSTEAD,
        /// They remove the obstacle, and the command is repeated.
        BEFORE_ASKING_AGAIN,
        /// They only point to the diagnosis, whose next step takes their place if there is one.
        UNLESS_DIAGNOSED,
        /// They are the script of its plan. So the command is worth asking, although the bot does not run it.
        RUN_ITS_PLAN
    }

    /// A cure as it is printed: prose with the commands of the chat in backticks, and then the lines for a shell.
    public record Paragraph(String prose, List<String> shellLines) {
        public Paragraph {
            shellLines = List.copyOf(shellLines);
        }

        public String withBlock() {
            return prose + shellLines.stream().map("\n  "::concat).collect(Collectors.joining());
        }

        private String withBackticks() {
            return prose + shellLines.stream().map(line -> "\n`" + line + "`").collect(Collectors.joining());
        }
    }

    public Remedy {
        cures = List.copyOf(cures);
        keepStopped = Set.copyOf(keepStopped);
    }

    public static Remedy of(List<Cure> cures) {
        return new Remedy(Use.INSTEAD, "", cures, Set.of());
    }

    public static Remedy of(Cure cure) {
        return of(List.of(cure));
    }

    public static Remedy byHand(String words) {
        return of(List.of(new Cure.ByHand(words)));
    }

    public static Remedy beforeAskingAgain(String work) {
        return byHand(work).thenAskAgain();
    }

    /// Returns the sentence that says how the bot gets to know a host that its configuration does not name.
    public static String describeAddHost(Address host, ClusterName cluster) {
        return "On my machine, run `quorate init --add-host " + host + " --name " + cluster
                + "`, and follow the steps that it prints.";
    }

    public static Remedy ofCommand(BotCommand command) {
        return ofCommand("", command);
    }

    /// `words` say what the command does, or when to use it.
    public static Remedy ofCommand(String words, BotCommand command) {
        return of(List.of(new Cure.Command(words, command)));
    }

    public static Remedy unlessDiagnosed(String words) {
        return new Remedy(Use.UNLESS_DIAGNOSED, "", List.of(new Cure.ByHand(words)), Set.of());
    }

    public static Remedy diagnose() {
        return unlessDiagnosed("Ask " + BotCommand.DIAGNOSE + ".");
    }

    public static Remedy diagnose(Address host) {
        return unlessDiagnosed("Ask " + BotCommand.diagnose(host) + ".");
    }

    /// Adds an alternative to everything before it.
    public Remedy orCommand(String words, BotCommand command) {
        return withCure(new Cure.Command(words, command, Cure.Turn.INSTEAD));
    }

    /// Adds a command for when everything before it is done.
    public Remedy thenCommand(String words, BotCommand command) {
        return withCure(new Cure.Command(words, command, commands().isEmpty() ? Cure.Turn.NEXT : Cure.Turn.AFTERWARDS));
    }

    /// Adds words that are left out with the command before them, if that is refused.
    public Remedy thenByHand(String words) {
        return withCure(new Cure.ByHand(words));
    }

    public Remedy thenAskAgain() {
        return withUse(Use.BEFORE_ASKING_AGAIN);
    }

    public Remedy asScriptOfPlan() {
        return withUse(Use.RUN_ITS_PLAN);
    }

    /// Adds the caution to keep etcd stopped on this host.
    public Remedy keepingStopped(Address host) {
        return new Remedy(use, (describeHold(host) + " " + caution).strip(), cures, Set.of(host));
    }

    /// For a run that halts at a start. Its `retry` and `abort` check again before they start anything, so only a start
    /// by hand is forbidden.
    public Remedy forHaltedRun() {
        var words = caution;
        for (var host : keepStopped) {
            words = words.replace(
                    describeHold(host),
                    "Do not start " + host + " by hand. I start it only once that has become safe.");
        }
        return new Remedy(use, words, cures, Set.of());
    }

    private static String describeHold(Address host) {
        return "Keep etcd stopped on " + host + ".";
    }

    /// Returns this remedy with the next step of a diagnosis at its end.
    public Remedy followedBy(List<Cure> step) {
        var own = use == Use.UNLESS_DIAGNOSED ? List.<Cure>of() : curesWithRetry();
        return new Remedy(
                Use.INSTEAD, caution, Stream.concat(own.stream(), step.stream()).toList(), keepStopped);
    }

    /// Every command in it, also those that depend on a question.
    public List<BotCommand> commands() {
        return cures.stream()
                .flatMap(cure -> cure.spelledOut().stream())
                .flatMap(cure -> cure instanceof Cure.Command command ? Stream.of(command.request()) : Stream.empty())
                .toList();
    }

    /// Returns one paragraph for each cure. The first begins with the caution.
    public List<Paragraph> paragraphs() {
        var all = curesWithRetry().stream()
                .flatMap(cure -> cure.spelledOut().stream())
                .map(Remedy::toParagraph)
                .collect(Collectors.toCollection(ArrayList::new));
        if (!caution.isEmpty()) {
            var first = all.isEmpty() ? new Paragraph("", List.of()) : all.removeFirst();
            all.addFirst(new Paragraph(caution + " " + first.prose(), first.shellLines()));
        }
        return List.copyOf(all);
    }

    /// Prints each cure, and each of its commands in backticks, on a line of its own.
    public String text() {
        return paragraphs().stream().map(Paragraph::withBackticks).collect(Collectors.joining("\n"));
    }

    /// Like `text`, with the lines for a shell as indented blocks, which can be copied from a terminal as a whole.
    public String textWithBlocks() {
        return paragraphs().stream().map(Paragraph::withBlock).collect(Collectors.joining("\n"));
    }

    private static Paragraph toParagraph(Cure cure) {
        if (cure instanceof Cure.Command(var words, var request, _)) {
            return new Paragraph(
                    words.isEmpty() ? "Ask " + request + "." : cure.introduction() + "\n`" + request.typed() + "`",
                    List.of());
        }
        return new Paragraph(cure.introduction(), cure.lines());
    }

    /// Prints it as whole sentences, to be part of a longer text.
    public String inOneLine() {
        var steps = curesWithRetry().stream()
                .flatMap(cure -> cure.spelledOut().stream())
                .map(cure -> cure instanceof Cure.Command(var words, var request, _)
                        ? (words + " Ask " + request + ".").strip()
                        : toParagraph(cure).withBackticks().replace('\n', ' '))
                .collect(Collectors.joining(" "));
        return caution.isEmpty() ? steps : caution + " " + steps;
    }

    @Override
    public String toString() {
        return text();
    }

    private List<Cure> curesWithRetry() {
        if (use != Use.BEFORE_ASKING_AGAIN) {
            return cures;
        }
        return cures.size() == 1
                        && cures.getFirst() instanceof Cure.ByHand(var words, var lines, var effect)
                        && lines.isEmpty()
                ? List.of(new Cure.ByHand(words + " " + ASK_AGAIN, lines, effect))
                : thenByHand(ASK_AGAIN).cures();
    }

    private Remedy withCure(Cure cure) {
        return withCures(Stream.concat(cures.stream(), Stream.of(cure)).toList());
    }
}
