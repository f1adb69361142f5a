package dev.quorate.deploy.setup;

import dev.quorate.core.text.TextEscaper;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Optional;
import java.util.function.Function;

/// Prompts the user during setup. Without a terminal, each question immediately gets an empty answer.
public record SetupDialog(PrintStream out, Optional<java.io.Console> terminal, Function<String, Progress> progress) {
    /// Shows that work goes on, until it is closed.
    public interface Progress extends AutoCloseable {
        @Override
        void close();
    }

    SetupDialog muted() {
        return new SetupDialog(new PrintStream(OutputStream.nullOutputStream()), terminal, progress);
    }

    Progress showProgress(String what) {
        return progress.apply(what);
    }

    void say(String line) {
        out.println(TextEscaper.escapeLine(line));
    }

    Optional<String> ask(String question) {
        return terminal.map(console -> console.readLine("%s ", question))
                .map(String::strip)
                .filter(answer -> !answer.isEmpty());
    }

    Optional<String> askSecret(String question) {
        return terminal.map(console -> console.readPassword("%s ", question)).map(String::new);
    }

    public boolean confirm(String question) {
        return ask(question + " [y/N]")
                .filter(answer -> answer.matches("(?i)y(es)?"))
                .isPresent();
    }
}
