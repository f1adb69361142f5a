package dev.quorate.core.engine;

import dev.quorate.core.run.Remark;
import java.util.ArrayList;
import java.util.List;

/// What etcd says every few seconds while it has yet to get its database: that it could not tell the others its name.
/// It reads like a fault and is none, so a remark of ours stands after the first, and after some of those that
/// follow.
final class PublishErrors {
    static final String NO_FAULT =
            Remark.of("no fault: etcd says this every few seconds until it has all of the database");

    /// This distance keeps one of them among the lines that are shown while the step runs.
    private static final int BETWEEN = 10;

    private int heard;

    List<String> explained(List<String> lines) {
        var all = new ArrayList<String>();
        for (var line : lines) {
            all.add(line);
            if (isOne(line) && heard++ % BETWEEN == 0) {
                all.add(NO_FAULT);
            }
        }
        return all;
    }

    /// Recognizes the wording of etcd 3.4 and of later versions.
    private static boolean isOne(String line) {
        return line.contains("request timed out")
                && (line.contains("publish error: ") || line.contains("failed to publish local member"));
    }
}
