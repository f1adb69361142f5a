package dev.quorate.core.remedy;

import dev.quorate.core.cluster.members.Address;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Something to do about a finding or a refusal. A command that asks for a plan is always a [Command], and never part
/// of the words, because the advisor does not read words.
public sealed interface Cure {

    /// One or two whole sentences that say what it does. The commands follow on lines of their own.
    String words();

    List<String> lines();

    /// What it does to a StatefulSet, if it is such work by hand. That is not stored.
    default Optional<PodWork.Effect> podEffect() {
        return Optional.empty();
    }

    /// This cure as commands and work by hand only, for whoever shows one cure after the other.
    default List<Cure> spelledOut() {
        return List.of(this);
    }

    /// Returns the same cure with this text in front of its words.
    default Cure withPrefix(String text) {
        var longer = (text + words()).strip();
        return switch (this) {
            case Command(_, var request, var turn) -> new Command(longer, request, turn);
            case ByHand(_, var lines, var effect) -> new ByHand(longer, lines, effect);
            case Choice(_, var yes, var no) -> new Choice(longer, yes, no);
        };
    }

    /// Returns the words, and where the lines are typed: a command of the chat looks like one of a shell.
    default String introduction() {
        var words = words();
        var leadsOn = words.endsWith(":");
        return switch (this) {
            case Command _ -> (leadsOn ? words.substring(0, words.length() - 1) + "." : words) + " Ask me:";
            case ByHand _, Choice _ -> leadsOn || lines().isEmpty() ? words : words + " In a root shell:";
        };
    }

    /// Whether this cure is that command.
    default boolean isCommand(BotCommand wanted) {
        return this instanceof Command command && command.request().equals(wanted);
    }

    /// Whether this cure is `stop member`. Like work by hand, it gives up no data, and comes before the plans that
    /// can only be judged afterwards.
    default boolean isStop() {
        return this instanceof Command command && command.request().verb() == BotCommand.Verb.STOP_MEMBER;
    }

    /// Whether this cure asks for a start of etcd on one of these hosts, also as the answer to a question.
    default boolean startsAnyOf(Set<Address> hosts) {
        return spelledOut().stream()
                .anyMatch(cure ->
                        cure instanceof Command command && command.request().startsAnyOf(hosts));
    }

    /// How a command relates to the cures before it. That decides whether the advisor can check it now.
    enum Turn {
        /// It is the next thing to do. It is checked, unless work by hand comes before it.
        NEXT,
        /// It is an alternative to all cures before it, and is always checked.
        INSTEAD,
        /// It follows when the command before it is done. It is not checked, and gets no button.
        AFTERWARDS
    }

    /// A command of the chat, complete and without placeholders. It becomes a button.
    record Command(String words, BotCommand request, Turn turn) implements Cure {
        public Command(String words, BotCommand request) {
            this(words, request, Turn.NEXT);
        }

        /// The command as a person types it.
        public String command() {
            return request.typed();
        }

        /// Returns the same command, for when work by hand has been done first.
        public Command afterwards() {
            return new Command("When that is done, continue with the repair.", request);
        }

        @Override
        public List<String> lines() {
            return List.of(command());
        }
    }

    /// What the bot must not do itself. `words` say where; `lines` can be pasted there as root, and may be none.
    record ByHand(String words, List<String> lines, Optional<PodWork.Effect> podEffect) implements Cure {
        public ByHand {
            lines = List.copyOf(lines);
        }

        public ByHand(String words, List<String> lines) {
            this(words, lines, Optional.empty());
        }

        public ByHand(String words, String... lines) {
            this(words, List.of(lines));
        }
    }

    /// A question that only a person can answer, and what to do for each answer.
    record Choice(String words, List<Cure> yes, List<Cure> no) implements Cure {
        public Choice {
            yes = List.copyOf(yes);
            no = List.copyOf(no);
        }

        @Override
        public List<String> lines() {
            return List.of();
        }

        /// The question, and then both answers as plain cures that begin with their condition.
        @Override
        public List<Cure> spelledOut() {
            var answers = Stream.concat(prefixFirstCure("If so: ", yes), prefixFirstCure("If not: ", no));
            return Stream.concat(Stream.of(new ByHand(words)), answers).toList();
        }

        private static Stream<Cure> prefixFirstCure(String condition, List<Cure> cures) {
            var plain =
                    cures.stream().flatMap(cure -> cure.spelledOut().stream()).toList();
            return Stream.concat(
                    Stream.of(plain.getFirst().withPrefix(condition)),
                    plain.stream().skip(1));
        }
    }
}
