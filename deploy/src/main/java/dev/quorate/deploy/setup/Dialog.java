package dev.quorate.deploy.setup;

import dev.quorate.core.notice.Escaped;
import java.io.PrintStream;
import java.util.Optional;

/// Talks to whoever sets up. Without a terminal each question gets an empty answer at once.
public record Dialog(PrintStream out, Optional<java.io.Console> terminal) {
    void say(String line) {
        out.println(Escaped.line(line));
    }

    Optional<String> ask(String question) {
        return terminal.map(console -> console.readLine("%s ", question))
                .map(String::strip)
                .filter(answer -> !answer.isEmpty());
    }

    Optional<String> askSecret(String question) {
        return terminal.map(console -> console.readPassword("%s ", question)).map(String::new);
    }

    boolean confirms(String question) {
        return ask(question + " [y/N]")
                .filter(answer -> answer.matches("(?i)y(es)?"))
                .isPresent();
    }
}
