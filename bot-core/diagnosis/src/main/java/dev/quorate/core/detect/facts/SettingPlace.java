package dev.quorate.core.detect.facts;

import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;

/// Where one setting is defined on a host, and where and how a new value is written. [HostSettings] finds it.
///
/// - `name`: as this installation spells it
/// - `definitions`: where it is set now; the last one counts
/// - `target`: one of the definitions, or else the file that gets a new line
public record SettingPlace(String name, Syntax syntax, List<Spot> definitions, Spot target) {
    public SettingPlace {
        definitions = List.copyOf(definitions);
    }

    /// `line` is 0 if it is not known. `file` is empty if nothing is known about the installation.
    /// With a `search`, `file` only names the unit.
    public record Spot(String file, int line, boolean needsReload, Optional<Search> search) {
        String describe() {
            return file + (line == 0 ? "" : " (line " + line + ")");
        }

        private Spot withoutLine() {
            return new Spot(file, 0, needsReload, search);
        }
    }

    /// One of these files has the name.
    public record Search(String name, List<String> files) {
        public Search {
            files = List.copyOf(files);
        }
    }

    /// How a setting is written. The formats take its name and value, and `addition` also the file and a YAML block.
    public enum Syntax {
        KEY("%s: %s", "the line `%s: %s` to %s"),
        NESTED_KEY("%s: %s", "`%s: %s`, indented, below `%4$s:` in %3$s"),
        FLAG("%s=%s", "`- %s=%s` to etcd's flags in %s"),
        VARIABLE("%s=%s", "the line `%s=%s` to %s"),
        UNIT_VARIABLE("%s=%s", "`Environment=%s=%s` below `[Service]` in %s"),
        OVERRIDE_VARIABLE("%s=%s", "the lines `[Service]` and `Environment=%s=%s` with `systemctl edit %s`"),
        QUADLET_VARIABLE("%s=%s", "`Environment=%s=%s` below `[Container]` in %s"),
        RUN_VARIABLE("%s=%s", "`-e %s=%s` after the word `run` in %s"),
        POD_VARIABLE("{name: %s, value: \"%s\"}", "`- {name: %s, value: \"%s\"}` below etcd's `env:` in %s");

        private final String assignment;
        private final String addition;

        Syntax(String assignment, String addition) {
            this.assignment = assignment;
            this.addition = addition;
        }
    }

    /// Names the setting and its place: `ETCD_NAME in /etc/etcd.env (line 3)`.
    public String describe() {
        return name + describeIn(findCurrent());
    }

    /// Whether it is a key of etcd's configuration file.
    boolean isYamlKey() {
        return syntax == Syntax.KEY || syntax == Syntax.NESTED_KEY;
    }

    /// Returns the edit that gives it this value, which is ready for this syntax.
    SettingEdit set(Object value) {
        var dot = name.indexOf('.');
        var key = name.substring(dot + 1);
        var block = name.substring(0, Math.max(0, dot));
        var words = definitions.contains(target)
                ? "set `" + syntax.assignment.formatted(key, value) + "`"
                        + (block.isEmpty() ? "" : " below `" + block + ":`") + describeIn(target)
                : "add " + syntax.addition.formatted(key, value, target.file(), block);
        // Another drop-in or an environment file could override a new `Environment=`. The unit's own file cannot.
        var rivals = definitions.stream()
                .filter(spot -> !spot.file().endsWith(".service"))
                .map(Spot::describe)
                .toList();
        if (!rivals.isEmpty() && (syntax == Syntax.UNIT_VARIABLE || syntax == Syntax.OVERRIDE_VARIABLE)) {
            words = "remove " + name + " from " + Amounts.list(rivals) + ", and " + words;
        }
        return new SettingEdit(words, List.of(target));
    }

    /// Returns an edit whose value a person has to choose. `verb` is such as `raise`.
    public SettingEdit change(String verb) {
        return new SettingEdit(verb + " " + describe(), List.of(findCurrent()));
    }

    /// Returns `what` to do, with only the place after it.
    public SettingEdit edit(String what) {
        return new SettingEdit(what + describeIn(findCurrent()), List.of(findCurrent()));
    }

    /// Names every definition, because an earlier one would count again.
    public SettingEdit remove() {
        var all = definitions.isEmpty() ? List.of(target) : definitions;
        var files = Amounts.list(all.stream().map(Spot::describe).toList());
        return new SettingEdit("remove " + name + (files.isEmpty() ? "" : " from " + files), all);
    }

    /// For advice about all members, whose files are alike but for the numbers of their lines.
    public SettingPlace withoutLines() {
        var files = definitions.stream().map(Spot::withoutLine).distinct().toList();
        return new SettingPlace(name, syntax, files, target.withoutLine());
    }

    private Spot findCurrent() {
        return definitions.isEmpty() ? target : definitions.getLast();
    }

    private static String describeIn(Spot spot) {
        return spot.file().isEmpty() ? "" : " in " + spot.describe();
    }
}
