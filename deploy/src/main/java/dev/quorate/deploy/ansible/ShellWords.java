package dev.quorate.deploy.ansible;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Splits a line as Python's `shlex` does, which Ansible uses for a host's line and for the arguments of ssh.
final class ShellWords {
    private ShellWords() {}

    /// Returns empty if a quote is not closed. `comments`: a `#` outside quotes ends the line, even within a word.
    static Optional<List<String>> split(String line, boolean comments) {
        var words = new ArrayList<String>();
        var word = new StringBuilder();
        var begun = false;
        var quote = ' ';
        for (var at = 0; at < line.length(); at++) {
            var c = line.charAt(at);
            var escapes = c == '\\'
                    && at + 1 < line.length()
                    && (quote == ' ' || (quote == '"' && "\"\\".indexOf(line.charAt(at + 1)) >= 0));
            if (escapes) {
                word.append(line.charAt(++at));
                begun = true;
            } else if (quote != ' ') {
                if (c == quote) {
                    quote = ' ';
                } else {
                    word.append(c);
                }
            } else if (c == '"' || c == '\'') {
                quote = c;
                begun = true;
            } else if (comments && (c == '#' || (c == ';' && !begun))) {
                break;
            } else if (" \t\r\n".indexOf(c) < 0) {
                word.append(c);
                begun = true;
            } else if (begun) {
                words.add(word.toString());
                word.setLength(0);
                begun = false;
            }
        }
        if (begun) {
            words.add(word.toString());
        }
        return quote == ' ' ? Optional.of(words) : Optional.empty();
    }
}
