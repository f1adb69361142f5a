package dev.quorate.core.finding;

import dev.quorate.core.cluster.BotCommand;
import java.util.List;
import java.util.stream.Stream;

/// Something to do about a finding.

public sealed interface Cure {

    /// One or two whole sentences that say what it does. The commands follow on lines of their own.
    String words();

    List<String> lines();

    /// This cure as commands and work by hand only, for whoever shows one cure after the other.
    default List<Cure> spelledOut() {
        return List.of(this);
    }

    /// A command of the chat, complete and without placeholders. It becomes a button.
    record Command(String words, String command) implements Cure {
        /// @deprecated Pass a [BotCommand].
        @Deprecated
        public Command {}

        public Command(String words, BotCommand command) {
            this(words, command.typed());
        }

        /// Returns the cure with a command that a refusal of this one has named.
        public Command replacedBy(String why, String other) {
            return new Command(why, other);
        }

        /// Returns the same command, for when something else has been done first.
        public Command afterwards() {
            return new Command("When that is done, ask again.", command);
        }

        @Override
        public List<String> lines() {
            return List.of(command);
        }
    }

    /// What the bot must not do itself. `words` say where; `lines` can be pasted there as root, and may be none.
    record ByHand(String words, List<String> lines) implements Cure {
        public ByHand {
            lines = List.copyOf(lines);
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
            return Stream.of(Stream.<Cure>of(new ByHand(words)), answer("If so: ", yes), answer("If not: ", no))
                    .flatMap(cures -> cures)
                    .toList();
        }

        private static Stream<Cure> answer(String condition, List<Cure> cures) {
            var plain =
                    cures.stream().flatMap(cure -> cure.spelledOut().stream()).toList();
            var first = plain.getFirst() instanceof Command(var words, var command)
                    ? new Command(condition + words, command)
                    : new ByHand(
                            condition + plain.getFirst().words(),
                            plain.getFirst().lines());
            return Stream.concat(Stream.of(first), plain.stream().skip(1));
        }
    }
}
