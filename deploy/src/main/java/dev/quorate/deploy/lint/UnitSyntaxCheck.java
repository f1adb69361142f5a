package dev.quorate.deploy.lint;

import java.util.Set;

/// Finds what systemd would ignore, drop or refuse in one file. It mostly does so without logging, so an empty journal
/// proves little (seen in the lab).
final class UnitSyntaxCheck {
    private static final Set<String> SECTIONS = Set.of("Unit", "Service", "Install");

    private UnitSyntaxCheck() {}

    static void checkFile(UnitFileContent text, LintReport file) {
        text.faults().forEach(fault -> file.atLine(fault.line()).fail(fault.what(), fault.instead()));
        for (var entry : text.entries()) {
            var line = file.atLine(entry.line());
            if (entry.section().equals("Service")) {
                checkServiceEntry(entry.key(), entry.value(), line);
            } else if (!SECTIONS.contains(entry.section()) && !entry.section().startsWith("X-")) {
                line.fail("systemd knows no section [" + entry.section() + "] here and ignores it", "write [Service]");
            }
        }
        if (text.entries().stream().noneMatch(entry -> entry.section().equals("Service"))) {
            file.fail(
                    "nothing in it is in [Service], so etcd gets nothing of it",
                    "write [Service] above Environment= and ExecStart=");
        }
    }

    private static void checkServiceEntry(String key, String value, LintReport line) {
        if (!SystemdServiceKeys.isKnown(key)) {
            var what = "systemd knows no key " + key + " in [Service] and ignores the line";
            SystemdServiceKeys.suggestKey(key)
                    .ifPresentOrElse(
                            meant -> line.fail(what, "write " + meant + "="),
                            () -> line.warn(what, "remove it, or look for its name in `man systemd.directives`"));
        } else if (key.equals("Environment")) {
            checkEnvironment(value, line);
        } else if (key.matches("ExecStart(Pre|Post)?")) {
            var split = SystemdWords.ofCommand(value);
            if (split.broken()) {
                line.fail("an unclosed quote, so systemd ignores the whole " + key, "close the quote");
            }
            split.words().forEach(word -> checkSpecifiers(word, line));
        } else if (key.equals("WorkingDirectory") && !value.matches("(-?[/~%].*)?")) {
            line.fail("WorkingDirectory is a relative path, so systemd does not load the unit", "begin it with /");
        }
    }

    private static void checkEnvironment(String value, LintReport line) {
        if (SettingValueCheck.hasCurlyQuotes(value)) {
            line.fail(
                    "systemd does not treat curly quotes as quotes. It drops the assignments, or passes the quotes to"
                            + " etcd",
                    "write straight ones: \"");
            return;
        }
        var split = SystemdWords.ofAssignments(value);
        if (value.isEmpty()) {
            line.warn(
                    "an empty Environment= clears all earlier variables, including the member's name and data"
                            + " directory",
                    "write UnsetEnvironment=NAME for the one that is meant");
        }
        if (split.broken()) {
            line.fail(
                    "an unclosed quote or an invalid escape: systemd drops the assignment and starts etcd without it",
                    "write Environment=\"NAME=VALUE\" with one pair of quotes around both");
        }
        var words = split.words();
        for (var at = 1; at < words.size(); at++) {
            if (continuesValue(words.get(at - 1), words.get(at))) {
                var name = words.get(at - 1).split("=", 2)[0];
                line.fail(
                        "a space outside quotes ends the value of " + name + ", so etcd does not get `" + words.get(at)
                                + "`",
                        words.get(at - 1).startsWith(name + "=-")
                                ? "write Environment=\"NAME=VALUE\" with one pair of quotes around both"
                                : "write the list with commas and without spaces");
                return;
            }
        }
        for (var word : words) {
            if (EffectiveUnit.isAssignment(word)) {
                checkSpecifiers(word, line);
            } else {
                line.fail(
                        "`" + word + "` is not NAME=VALUE, so systemd ignores it",
                        "write Environment=\"NAME=VALUE\", with no spaces around the =");
            }
        }
    }

    /// Whether `next` was meant as more of the value before it: of a list, or of flags. systemd takes a member's
    /// `NAME=URL` for a variable of its own, and logs nothing.
    private static boolean continuesValue(String assignment, String next) {
        if (!EffectiveUnit.isAssignment(assignment) || next.matches("(?s)ETCD(CTL)?_.*")) {
            return false;
        }
        if (!EffectiveUnit.isAssignment(next)) {
            return assignment.endsWith(",") || next.startsWith(",") || assignment.matches("(?s)\\w+=-.*");
        }
        var isMember = next.matches("(?s)\\w+=https?://.*") && !next.matches("(?is)\\w*(proxy|url)=.*");
        return assignment.startsWith("ETCD_")
                && (assignment.endsWith(",") || (isMember && assignment.startsWith("ETCD_INITIAL_CLUSTER=")));
    }

    /// `%m` and similar specifiers are intentional. Anything else that looks like one is usually in a password or URL.
    private static void checkSpecifiers(String word, LintReport line) {
        if (SystemdSpecifiers.resolve(word).isEmpty()) {
            line.fail(
                    "a % in `" + word + "` is not a systemd specifier, so systemd drops the whole value",
                    "write %% for a literal %");
        } else if (word.replaceAll("%[%mHlinN]|%t/", "").contains("%")) {
            line.warn("systemd expands the % in `" + word + "`", "write %% for a literal %");
        }
    }
}
