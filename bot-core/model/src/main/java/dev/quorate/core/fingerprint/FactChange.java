package dev.quorate.core.fingerprint;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import java.util.List;

/// Answers questions about one fact that differs between two observations.
public record FactChange(Fingerprint.Difference difference) {
    public FactKind kind() {
        return FactKind.of(difference.kind());
    }

    public boolean hasAppeared() {
        return difference.was().isEmpty();
    }

    public boolean isGone() {
        return difference.is().isEmpty();
    }

    public boolean isAbout(MemberId member) {
        return kind().isFromEtcd() && difference.subject().equals(member.hex());
    }

    public boolean isOn(Address host) {
        return !kind().isFromEtcd() && (difference.subject() + "/").startsWith(host + "/");
    }

    public boolean isAlarm(Alarm.Kind alarm) {
        return kind() == FactKind.ALARM && difference.key().endsWith("/" + alarm);
    }

    public boolean isQuorumBack() {
        return difference.was().equals(Fingerprint.NO_QUORUM)
                && ClusterId.parse(difference.is()).isPresent();
    }

    /// Whether a member that was down is healthy now.
    public boolean isRecovery() {
        return kind() == FactKind.HEALTH && !hasAppeared() && difference.is().equals(FingerprintReader.HEALTHY);
    }

    /// Whether a learner at this peer URL has become a voter, and is otherwise unchanged.
    public boolean isPromotionAt(Url peerUrl) {
        var was = MemberFact.parse(difference.was()).filter(member -> member.learner() && member.isAt(peerUrl));
        return was.isPresent() && MemberFact.parse(difference.is()).equals(was.map(MemberFact::promoted));
    }

    /// Whether the host could not be inspected in one of the two observations.
    public boolean isReachability() {
        return List.of(difference.was(), difference.is()).contains(Fingerprint.NOT_REACHED);
    }

    /// Whether etcd's unit has started, or a log has appeared in a data directory that had none.
    public boolean showsStart() {
        var withLog = difference.was().replace(" without a log", FingerprintReader.LOG_OF);
        return (kind() == FactKind.RUN && difference.is().equals(FingerprintReader.UP))
                || (kind() == FactKind.DATA && difference.is().startsWith(withLog));
    }
}
