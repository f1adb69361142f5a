package dev.quorate.chat.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Report;
import dev.quorate.core.remedy.Cure;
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
                    .forEach(item -> evidence.addObject()
                            .put("at", item.at().toString())
                            .put("text", item.text())
                            .put("quoted", item.quoted()));
            add(one.putArray("cures"), finding.cures());
        }
        return line;
    }

    /// A question is work for a person. Its commands stand below it, so that no script takes one for the cure.
    private static void add(ArrayNode all, List<Cure> cures) {
        for (var cure : cures) {
            var one = all.addObject()
                    .put("kind", cure instanceof Cure.Command ? "command" : "by-hand")
                    .put("text", cure.words());
            cure.lines().forEach(one.putArray("lines")::add);
            if (cure instanceof Cure.Choice(_, var yes, var no)) {
                add(one.putArray("yes"), yes);
                add(one.putArray("no"), no);
            }
        }
    }

    /// Adds the findings of a report, its attached file, and whether a second report follows.
    public static ObjectNode add(ObjectNode line, Report report) {
        report.file()
                .ifPresent(
                        file -> line.putObject("file").put("name", file.name()).put("text", file.text()));
        return add(line.put("more", report.moreFollows()), report.findings());
    }
}
