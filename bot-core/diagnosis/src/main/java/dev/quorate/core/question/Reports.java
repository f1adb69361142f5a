package dev.quorate.core.question;

import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import java.util.List;
import java.util.stream.Stream;

/// The usual ending of an answer.
final class Reports {
    private Reports() {}

    /// Returns these rows, then the words that introduce the command, and the command with its button.
    static Report endWithCommand(List<Row> rows, String words, String command) {
        var all = Stream.concat(rows.stream(), Stream.of(Row.text(words), Row.command(command)));
        return Report.of(all.toList()).offering(List.of(command));
    }
}
