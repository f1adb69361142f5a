package dev.quorate.core.runner;

import dev.quorate.core.run.OutputGapMarker;
import java.util.ArrayList;
import java.util.List;

/// Explains the error that etcd logs every few seconds until it has its database: that it could not publish its name
/// to the others. It looks like a fault but is harmless, so we add a remark after the first and some later ones.
final class PublishErrorAnnotator {
    static final String HARMLESS_REMARK =
            OutputGapMarker.of("publish errors are expected until etcd has received the whole database");

    /// This interval keeps one remark among the lines that are shown while the step runs.
    private static final int ERRORS_PER_REMARK = 10;

    private int errorCount;

    List<String> annotate(List<String> lines) {
        var all = new ArrayList<String>();
        for (var line : lines) {
            all.add(line);
            if (isPublishError(line) && errorCount++ % ERRORS_PER_REMARK == 0) {
                all.add(HARMLESS_REMARK);
            }
        }
        return all;
    }

    /// Recognizes the wording of etcd 3.4 and of later versions.
    private static boolean isPublishError(String line) {
        return line.contains("request timed out")
                && (line.contains("publish error: ") || line.contains("failed to publish local member"));
    }
}
