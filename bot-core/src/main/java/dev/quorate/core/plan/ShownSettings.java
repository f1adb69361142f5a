package dev.quorate.core.plan;

import java.util.ArrayList;
import java.util.regex.Pattern;

/// A settings file as everybody in a room may read it. Where etcd has a configuration file of its own, ours is a copy
/// of that with other bootstrap keys: of the host's own keys the names are shown, of its comments nothing. The file
/// itself is in the record, and its SHA-256 after the step.
final class ShownSettings {
    /// What a plan sets: variables in a file that is all ours, and the keys that begin a member.
    private static final Pattern OURS =
            Pattern.compile("ETCD_[A-Z_]+=.*|(name|initial-cluster|initial-cluster-state|force-new-cluster):.*"
                    + "| *\"--(name|initial-cluster(-state)?|force-new-cluster|snapshot-count)=.*");

    /// Lines that begin with a blank belong to the key above.
    private static final Pattern KEY = Pattern.compile("([^\\s#:][^:]*):.*");

    private ShownSettings() {}

    static String of(String content) {
        var ours = new StringBuilder();
        var others = new ArrayList<String>();
        for (var line : content.lines().toList()) {
            var key = KEY.matcher(line);
            if (OURS.matcher(line).matches()) {
                ours.append(line).append('\n');
            } else if (key.matches()) {
                others.add(key.group(1));
            }
        }
        return others.isEmpty() ? ours.toString() : "# as on the host: " + String.join(", ", others) + "\n" + ours;
    }
}
