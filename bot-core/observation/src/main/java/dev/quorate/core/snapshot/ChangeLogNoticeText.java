package dev.quorate.core.snapshot;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.text.Utc;

/// What a cluster's rooms are told about its change log. `why` is always a clause.
record ChangeLogNoticeText(ClusterName cluster) {

    String describeFault(ChangeLogState.Fault fault, String why) {
        return switch (fault) {
            case BEHIND ->
                withQuestion(
                        "The change log of " + cluster + " is behind: " + why + ".\nA restore would lose the newest"
                                + " writes. I keep trying, and will tell you when it works.");
            case COPY ->
                withQuestion("I cannot copy the change log of " + cluster + " to " + why
                        + ".\nNew changes are only on my own disk. I keep trying.");
            case REPLAY_TEST ->
                "The change log of " + cluster + " gets no replay test with a real etcd: " + why
                        + ".\nThis is about my own machine, and does not stop the change log. `quorate check` there"
                        + " says what the test needs, such as etcd's programs in `drill-with`.";
        };
    }

    String describeRecovery(ChangeLogState.Fault fault) {
        return switch (fault) {
            case BEHIND -> "The change log of " + cluster + " has caught up.";
            case COPY -> "The change log of " + cluster + " reaches its off-site storage again.";
            case REPLAY_TEST -> "Replay tests of the change log of " + cluster + " work again.";
        };
    }

    String describeInterruption(ChangeLogState.Interruption found) {
        var where = " after revision " + found.before().revision() + " ("
                + Utc.day(found.before().at()) + ")";
        var untilSnapshot = "\nI cannot restore the moments between then and the next snapshot.";
        return withQuestion(
                switch (found.cause()) {
                    case GAP ->
                        "The change log of " + cluster + " has a gap" + where
                                + ": etcd had compacted the next changes, or sending them would have slowed it down."
                                + untilSnapshot;
                    case DAMAGE ->
                        "A file of the change log of " + cluster + " is damaged or missing" + where + "."
                                + untilSnapshot;
                    case MISMATCH ->
                        "A replay of the change log of " + cluster + where + " gave other data than the cluster had."
                                + untilSnapshot;
                    case BREAK ->
                        "The change log of " + cluster + " ends" + where + ": the cluster no longer has that history."
                                + untilSnapshot;
                });
    }

    private String withQuestion(String text) {
        return text + "\nAsk `diagnose on " + cluster + "`.";
    }
}
