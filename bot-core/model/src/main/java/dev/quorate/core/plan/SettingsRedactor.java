package dev.quorate.core.plan;

import java.util.ArrayList;
import java.util.regex.Pattern;

/// Renders a settings file so that everybody in a room may read it. If etcd has its own configuration file, ours is
/// a copy with different bootstrap keys. The host's own keys are shown by name only, and its comments are left out.
/// The audit record has the full file, and its SHA-256 after the step.
public final class SettingsRedactor {
    static final String PLAN_KEYS =
            "(name|initial-cluster(-state)?|force-new-cluster|snapshot-count|quota-backend-bytes)";

    /// Matches what a plan sets: the variables in a file that is entirely ours, and a member's bootstrap keys.
    private static final Pattern PLAN_SETTING_LINE =
            Pattern.compile("ETCD_[A-Z_]+=.*|" + PLAN_KEYS + ":.*| *\"--" + PLAN_KEYS + "=.*");

    /// Lines that begin with a blank belong to the key above.
    private static final Pattern KEY_LINE = Pattern.compile("([^\\s#:][^:]*):.*");

    private SettingsRedactor() {}

    public static boolean showsAll(String content) {
        return redact(content).equals(content);
    }

    public static String redact(String content) {
        var ours = new StringBuilder();
        var others = new ArrayList<String>();
        for (var line : content.lines().toList()) {
            var key = KEY_LINE.matcher(line);
            if (PLAN_SETTING_LINE.matcher(line).matches()) {
                ours.append(line).append('\n');
            } else if (key.matches()) {
                others.add(key.group(1));
            }
        }
        return others.isEmpty() ? ours.toString() : "# as on the host: " + String.join(", ", others) + "\n" + ours;
    }
}
