package dev.quorate.deploy.lint;

import dev.quorate.deploy.yaml.PasteDamageCheck.Flaw;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// A text in the syntax of systemd's unit files (systemd.syntax, `src/shared/conf-parser.c`): sections, `Key=Value`,
/// lines joined by a backslash, and comments, also between joined lines. Anything that systemd would log and ignore is
/// a fault.
record UnitFileContent(List<Entry> entries, List<Flaw> faults) {
    UnitFileContent {
        entries = List.copyOf(entries);
        faults = List.copyOf(faults);
    }

    /// `line` is the entry's first line.
    record Entry(int line, String section, String key, String value) {
        boolean isServiceKey(String wanted) {
            return section.equals("Service") && key.equals(wanted);
        }
    }

    List<Entry> findServiceEntries(String key) {
        return entries.stream().filter(entry -> entry.isServiceKey(key)).toList();
    }

    static UnitFileContent parse(String text) {
        var parser = new Parser();
        var lines = text.lines().toList();
        for (var at = 0; at < lines.size(); at++) {
            var next = at + 1 < lines.size() ? lines.get(at + 1) : "";
            parser.readLine(lines.get(at), next.stripLeading().startsWith("--"));
        }
        parser.endLogicalLine();
        return new UnitFileContent(parser.entries, parser.faults);
    }

    private static final class Parser {
        private static final Pattern BLANK_AFTER_BACKSLASH = Pattern.compile(".*\\\\[ \t]+");

        private final List<Entry> entries = new ArrayList<>();
        private final List<Flaw> faults = new ArrayList<>();
        private final StringBuilder logicalLine = new StringBuilder();
        private String section = "";
        private boolean isContinued;
        private boolean reportedNoSection;
        private boolean reportedCutOff;
        private int line;
        private int startLine;

        void readLine(String raw, boolean beforeFlag) {
            line++;
            var text = raw.stripLeading();
            if (text.startsWith("#") || text.startsWith(";")) {
                return;
            }
            if (!isContinued) {
                startLine = line;
            }
            if (BLANK_AFTER_BACKSLASH.matcher(raw).matches()) {
                addFault(line, "a space after the backslash, so the line ends there", "remove the space");
            } else if (beforeFlag && !endsInBackslash(text) && (isContinued || text.startsWith("Exec"))) {
                text = repairContinuation(text);
            }
            isContinued = endsInBackslash(text);
            logicalLine.append(isContinued ? text.substring(0, text.length() - 1) + " " : text);
            if (!isContinued) {
                endLogicalLine();
            }
        }

        /// Reports the missing continuation once and parses on as if it were there, so follow-up errors do not bury
        /// it.
        private String repairContinuation(String text) {
            if (!reportedCutOff) {
                addFault(
                        line,
                        (text.endsWith("\\") ? "two backslashes" : "no backslash")
                                + " at the end, so the line ends there and etcd gets none of the flags below",
                        "end each line but the last with one backslash");
            }
            reportedCutOff = true;
            return (text.endsWith("\\") ? text.substring(0, text.length() - 2) : text) + " \\";
        }

        void endLogicalLine() {
            var text = logicalLine.toString().strip();
            logicalLine.setLength(0);
            isContinued = false;
            if (text.startsWith("[")) {
                readSectionHeader(text);
            } else if (!text.isEmpty()) {
                readAssignment(text);
            }
        }

        private static boolean endsInBackslash(String text) {
            var backslashes = text.length();
            while (backslashes > 0 && text.charAt(backslashes - 1) == '\\') {
                backslashes--;
            }
            return (text.length() - backslashes) % 2 == 1;
        }

        private void readSectionHeader(String text) {
            if (!text.endsWith("]")) {
                addFault(
                        startLine,
                        text + " is not a section header, so systemd ignores the lines below it",
                        "write [Service]");
            }
            section = text.substring(1, text.endsWith("]") ? text.length() - 1 : text.length());
        }

        private void readAssignment(String text) {
            var equals = text.indexOf('=');
            var key = text.split("[:=]", 2)[0];
            if (text.startsWith(key + ":") && SystemdServiceKeys.isKnown(key)) {
                addFault(startLine, "a colon after " + key + ", so systemd ignores the line", "write " + key + "=");
            } else if (equals < 0) {
                addFault(startLine, "no `=` in `" + text + "`, so systemd ignores it", "write KEY=VALUE");
            } else if (section.isEmpty()) {
                reportNoSection();
            } else {
                var value = text.substring(equals + 1).strip();
                entries.add(
                        new Entry(startLine, section, text.substring(0, equals).strip(), value));
            }
        }

        private void reportNoSection() {
            if (!reportedNoSection) {
                addFault(startLine, "no section is above this line, so systemd ignores it", "write [Service] above it");
            }
            reportedNoSection = true;
        }

        private void addFault(int at, String what, String instead) {
            faults.add(new Flaw(at, what, instead));
        }
    }
}
