package dev.quorate.core.finding;

import dev.quorate.core.cluster.BotCommand;
import java.util.List;

/// Something to do about a finding.

public sealed interface Cure {

    /// One or two whole sentences that say what it does. The commands follow on lines of their own.
    String words();

    List<String> lines();

    /// A command of the chat, complete and without placeholders. It becomes a button.
    record Command(String words, String command) implements Cure {
        /// @deprecated Pass a [BotCommand].
        @Deprecated
        public Command {}

        public Command(String words, BotCommand command) {
            this(words, command.typed());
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
}
