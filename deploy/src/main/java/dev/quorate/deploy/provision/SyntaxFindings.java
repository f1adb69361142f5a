package dev.quorate.deploy.provision;

import dev.quorate.deploy.check.CheckLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Finds what systemd would ignore, drop or refuse in one file. It mostly does so without logging, so an empty journal
/// proves little (seen in the lab).
record SyntaxFindings(Part part) {
    private static final Set<String> SECTIONS = Set.of("Unit", "Service", "Install");

    List<CheckLine> list() {
        var findings = new ArrayList<CheckLine>();
        part.text()
                .faults()
                .forEach(fault -> findings.add(
                        CheckLine.fail(part.label() + ":" + fault.line() + ": " + fault.what(), fault.instead())));
        part.text().entries().forEach(entry -> findings.addAll(entry(entry)));
        if (part.text().entries().stream().noneMatch(entry -> entry.section().equals("Service"))) {
            findings.add(CheckLine.fail(
                    part.label() + ": nothing in it is in [Service], so etcd gets nothing of it",
                    "write [Service] above Environment= and ExecStart="));
        }
        return findings;
    }

    private List<CheckLine> entry(UnitText.Entry entry) {
        var where = part.at(entry);
        if (!SECTIONS.contains(entry.section()) && !entry.section().startsWith("X-")) {
            return List.of(CheckLine.fail(
                    where + ": systemd knows no section [" + entry.section() + "] here and ignores it",
                    "write [Service]"));
        }
        if (!entry.section().equals("Service")) {
            return List.of();
        }
        if (!ServiceKeys.knows(entry.key())) {
            return List.of(unknownKey(where, entry.key()));
        }
        return switch (entry.key()) {
            case "Environment" -> environment(where, entry.value());
            case "ExecStart", "ExecStartPre", "ExecStartPost" -> command(where, entry);
            case "WorkingDirectory" ->
                entry.value().matches("(-?[/~%].*)?")
                        ? List.of()
                        : List.of(CheckLine.fail(
                                where + ": WorkingDirectory is a relative path, so systemd does not load the unit",
                                "begin it with /"));
            default -> List.of();
        };
    }

    private static CheckLine unknownKey(String where, String key) {
        var what = where + ": systemd knows no key " + key + " in [Service] and ignores the line";
        return ServiceKeys.near(key)
                .map(near -> CheckLine.fail(what, "write " + near + "="))
                .orElseGet(() -> CheckLine.warn(what, "remove it, or look for its name in `man systemd.directives`"));
    }

    private static List<CheckLine> environment(String where, String value) {
        if (ValueFindings.hasCurlyQuotes(value)) {
            return List.of(CheckLine.fail(
                    where
                            + ": systemd does not treat curly quotes as quotes. It drops the assignments, or passes"
                            + " the quotes to etcd",
                    "write straight ones: \""));
        }
        var split = Words.ofAssignments(value);
        var findings = new ArrayList<CheckLine>();
        if (value.isEmpty()) {
            findings.add(CheckLine.warn(
                    where
                            + ": an empty Environment= clears all earlier variables, including the member's name and"
                            + " data directory",
                    "write UnsetEnvironment=NAME for the one that is meant"));
        }
        if (split.broken()) {
            findings.add(CheckLine.fail(
                    where + ": an unclosed quote or an invalid escape: systemd drops the"
                            + " assignment and starts etcd without it",
                    "write Environment=\"NAME=VALUE\" with one pair of quotes around both"));
        }
        split.words().forEach(word -> findings.addAll(assignment(where, word)));
        return findings;
    }

    private static List<CheckLine> assignment(String where, String word) {
        if (!Computed.isAssignment(word)) {
            return List.of(CheckLine.fail(
                    where + ": `" + word + "` is not NAME=VALUE, so systemd ignores it",
                    "write Environment=\"NAME=VALUE\", with no spaces around the ="));
        }
        return percent(where, word);
    }

    private static List<CheckLine> command(String where, UnitText.Entry entry) {
        var split = Words.ofCommand(entry.value());
        var findings = new ArrayList<CheckLine>();
        if (split.broken()) {
            findings.add(CheckLine.fail(
                    where + ": an unclosed quote, so systemd ignores the whole " + entry.key(), "close the quote"));
        }
        split.words().forEach(word -> findings.addAll(percent(where, word)));
        return findings;
    }

    /// `%m` and similar specifiers are intentional. Anything else that looks like one is usually in a password or URL.
    private static List<CheckLine> percent(String where, String word) {
        if (Specifiers.resolved(word).isEmpty()) {
            return List.of(CheckLine.fail(
                    where + ": a % in `" + word + "` is not a systemd specifier, so systemd drops the whole value",
                    "write %% for a literal %"));
        }
        return word.replaceAll("%[%mHlinN]|%t/", "").contains("%")
                ? List.of(
                        CheckLine.warn(where + ": systemd expands the % in `" + word + "`", "write %% for a literal %"))
                : List.of();
    }
}
