package dev.quorate.host.reading;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A line of /etc/fstab, or the settings of a mount unit.
record MountEntry(String file, int line, String source, String type, List<String> options) {
    private static final Pattern LINE = Pattern.compile("(\\d{1,6}) (\\S+) (\\S+) (\\S+)(?: (/\\S+))?");

    /// Reads NUMBER SOURCE TYPE OPTIONS, and the file if that is not `usualFile`.
    static Optional<MountEntry> parse(String text, String usualFile) {
        var found = LINE.matcher(text);
        if (!found.matches()) {
            return Optional.empty();
        }
        return Optional.of(new MountEntry(
                Optional.ofNullable(found.group(5)).orElse(usualFile),
                Integer.parseInt(found.group(1)),
                found.group(2).replace("\"", ""),
                found.group(3),
                List.of(found.group(4).split(",", -1))));
    }

    boolean isBind() {
        return options.contains("bind") || options.contains("rbind");
    }

    /// Whether this line of /etc/fstab makes a boot mount it, at once or at the first access.
    boolean isAutomatic() {
        return options.lastIndexOf("noauto") <= options.lastIndexOf("auto")
                || options.stream()
                        .anyMatch(option -> option.matches("x-systemd\\.(automount|(wanted|required)-by=.*)"));
    }

    Optional<String> option(String name) {
        return findOption(options, name);
    }

    static Optional<String> findOption(List<String> options, String name) {
        return options.reversed().stream()
                .filter(option -> option.startsWith(name + "="))
                .map(option -> option.substring(name.length() + 1))
                .findFirst();
    }
}
