package dev.quorate.chat.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Report;
import java.util.List;

/// Findings as `--json` has them, in the chat and in the shell.
public final class FindingsJson {
    private FindingsJson() {}

    /// Adds the field `findings` to the object.
    public static ObjectNode add(ObjectNode line, List<Finding> findings) {
        var all = line.putArray("findings");
        for (var finding : findings) {
            var one = all.addObject()
                    .put("code", finding.code().id())
                    .put("severity", finding.severity().word())
                    .put("subject", finding.subject().word())
                    .put("summary", finding.summary())
                    .put("meaning", finding.meaning());
            var evidence = one.putArray("evidence");
            finding.evidence()
                    .forEach(clue -> evidence.addObject()
                            .put("at", clue.at().toString())
                            .put("text", clue.text())
                            .put("quoted", clue.quoted()));
            var cures = one.putArray("cures");
            for (var cure : finding.plainCures()) {
                var lines = cures.addObject()
                        .put("kind", cure instanceof Cure.Command ? "command" : "by-hand")
                        .put("text", cure.words())
                        .putArray("lines");
                cure.lines().forEach(lines::add);
            }
        }
        return line;
    }

    /// Adds the findings of a report, its attached file, and whether a second report follows.
    public static ObjectNode add(ObjectNode line, Report report) {
        report.file()
                .ifPresent(
                        file -> line.putObject("file").put("name", file.name()).put("text", file.text()));
        return add(line.put("more", report.moreFollows()), report.findings());
    }
}
