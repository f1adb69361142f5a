package dev.quorate.core.watch;

import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;

/// What one notice is about. Findings that people would call one incident share a topic, so that a cause which
/// becomes clearer stays in its notice.
record Topic(String name) {

    static final Topic MEMBERS = new Topic("members");
    static final Topic SPACE = new Topic("space");
    static final Topic LOAD = new Topic("load");
    static final Topic CERTIFICATES = new Topic("certificates");
    static final Topic NETWORK = new Topic("network");

    static final Topic LATE = new Topic("late");
    static final Topic PAGING = new Topic("paging");
    static final Topic DELETED_KEYS = new Topic("keys-deleted");
    static final Topic DIFFERENT_DATA = new Topic("data-differs");
    static final Topic LATE_SNAPSHOT = new Topic("snapshot-late");

    /// Whether it says nothing about any cluster.
    boolean isAboutBot() {
        return equals(LATE) || equals(PAGING);
    }

    boolean isAboutSnapshots() {
        return name.startsWith("snapshot-");
    }

    /// Whether it is about the data as a whole, which any member with a quorum shows.
    boolean isAboutData() {
        return equals(SPACE) || equals(DELETED_KEYS) || name.equals("corrupt-alarm");
    }

    /// Of a finding in a cluster whose members are all up.
    static Topic of(Finding finding) {
        var code = finding.code().id();
        if (Findings.isLostData(finding)) {
            return MEMBERS;
        }
        if (code.equals("snapshot-members-differ")) {
            return DIFFERENT_DATA;
        }
        if (finding.layer() == Layer.LOAD) {
            return LOAD;
        }
        if (code.startsWith("quota-") || code.equals("never-compacted")) {
            return SPACE;
        }
        return code.contains("certificate") ? CERTIFICATES : new Topic(code);
    }
}
