package dev.quorate.core.incident;

import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.ServingMemberDetector;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;

/// What one notice is about. Findings that people would call one incident share a topic, so that a cause which
/// becomes clearer stays in its notice.
public record IncidentTopic(String name) {

    public static final IncidentTopic MEMBERS = new IncidentTopic("members");
    public static final IncidentTopic SPACE = new IncidentTopic("space");
    public static final IncidentTopic LOAD = new IncidentTopic("load");
    public static final IncidentTopic CERTIFICATES = new IncidentTopic("certificates");
    public static final IncidentTopic NETWORK = new IncidentTopic("network");

    public static final IncidentTopic PEERS = new IncidentTopic("peer-unreachable");
    public static final IncidentTopic BOT_LATE = new IncidentTopic("late");
    public static final IncidentTopic PAGING = new IncidentTopic("paging");
    public static final IncidentTopic DELETED_KEYS = new IncidentTopic("keys-deleted");
    public static final IncidentTopic DIFFERENT_DATA = new IncidentTopic("data-differs");
    public static final IncidentTopic LATE_SNAPSHOT = new IncidentTopic("snapshot-late");

    public static final IncidentTopic LATE_CHANGE_LOG = new IncidentTopic("change-log-behind");
    public static final IncidentTopic HOST_DISK = new IncidentTopic("host-disk");
    public static final IncidentTopic HOST_RESTART = new IncidentTopic("host-restart");
    public static final IncidentTopic HOST_UNCHECKED = new IncidentTopic("host-unchecked");

    /// Whether only the periodic check of the hosts can tell.
    public boolean isAboutHosts() {
        return equals(HOST_DISK) || equals(HOST_RESTART) || equals(HOST_UNCHECKED);
    }

    /// Whether it says nothing about any cluster.
    public boolean isAboutBot() {
        return equals(BOT_LATE) || equals(PAGING);
    }

    /// Whether it is one of the bot's own chores, which are no incidents. Such a topic is named after its code.
    public boolean isHousekeeping() {
        return equals(HOST_UNCHECKED) || Code.isHousekeeping(name);
    }

    public boolean isAboutSnapshots() {
        return name.startsWith("snapshot-") || name.startsWith("change-log-");
    }

    /// Whether it is about the data as a whole, which any member with a quorum shows.
    public boolean isAboutData() {
        return equals(SPACE) || equals(DELETED_KEYS) || name.equals("corrupt-alarm");
    }

    /// Whether keys are gone, or differ between the members.
    public boolean isAboutDamagedData() {
        return equals(DELETED_KEYS) || equals(DIFFERENT_DATA) || name.equals("corrupt-alarm");
    }

    /// Of a finding in a cluster whose members are all up.
    public static IncidentTopic of(Finding finding) {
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
        if (Findings.isAboutCertificates(finding)) {
            return CERTIFICATES;
        }
        return ServingMemberDetector.isAboutLink(finding) ? PEERS : new IncidentTopic(code);
    }
}
