package dev.quorate.etcd;

import com.google.protobuf.UnknownFieldSet;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.StatusResponse;
import java.util.List;
import java.util.Optional;

/// Converts between etcd's messages and the core's types.
final class GrpcMessages {
    private static final int LINEARIZABLE_FIELD = 1;
    private static final int CORRUPT_ALARM = 2;

    private GrpcMessages() {}

    /// Field 1, `linearizable` (etcd 3.5), is newer than jetcd's messages. 3.4 ignores it and answers from what the
    /// member has applied, so a linearizable read is made first.
    static MemberListRequest memberListRequest() {
        var yes = UnknownFieldSet.Field.newBuilder().addVarint(1).build();
        var fields =
                UnknownFieldSet.newBuilder().addField(LINEARIZABLE_FIELD, yes).build();
        return MemberListRequest.newBuilder().setUnknownFields(fields).build();
    }

    static AlarmRequest listAlarmsRequest() {
        return AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.GET).build();
    }

    static AlarmRequest disarmRequest(AlarmMember raised) {
        return AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                .setMemberID(raised.getMemberID())
                .setAlarmValue(raised.getAlarmValue())
                .build();
    }

    static boolean isCorrupt(AlarmMember raised) {
        return raised.getAlarmValue() == CORRUPT_ALARM;
    }

    /// Converts the status. Empty if the version cannot be parsed, which means that this is not an etcd we know.
    static Optional<EndpointView.Status> toStatus(StatusResponse answer) {
        return Version.parse(answer.getVersion())
                .map(version -> new EndpointView.Status(
                        new ClusterId(answer.getHeader().getClusterId()),
                        new MemberId(answer.getHeader().getMemberId()),
                        version,
                        new MemberId(answer.getLeader()),
                        answer.getRaftTerm(),
                        answer.getRaftIndex(),
                        answer.getRaftAppliedIndex(),
                        answer.getDbSize(),
                        answer.getDbSizeInUse(),
                        answer.getIsLearner(),
                        answer.getHeader().getRevision(),
                        V2Store.OFF));
    }

    /// Converts the list. Empty if a member has no readable peer URL, because we cannot identify it without one.
    static Optional<List<Member>> toMembers(MemberListResponse answer) {
        var members =
                answer.getMembersList().stream().map(GrpcMessages::toMember).toList();
        return members.stream().allMatch(GrpcMessages::hasPeerUrl) ? Optional.of(members) : Optional.empty();
    }

    static List<Alarm> toAlarms(AlarmResponse answer) {
        return answer.getAlarmsList().stream().map(GrpcMessages::toAlarm).toList();
    }

    private static Member toMember(io.etcd.jetcd.api.Member member) {
        var peerUrls = parseUrls(member.getPeerURLsList());
        var clientUrls = parseUrls(member.getClientURLsList());
        return Member.of(new MemberId(member.getID()), member.getName(), peerUrls, clientUrls, member.getIsLearner());
    }

    private static boolean hasPeerUrl(Member member) {
        return !member.peerUrls().isEmpty();
    }

    /// Parses the URLs and skips those without a host. A member may also listen on `unix://`.
    private static List<Url> parseUrls(List<String> texts) {
        return texts.stream().map(Url::parse).flatMap(Optional::stream).toList();
    }

    /// Switches on the number, because jetcd's enum ends at NOSPACE.
    private static Alarm toAlarm(AlarmMember alarm) {
        var kind = switch (alarm.getAlarmValue()) {
            case io.etcd.jetcd.api.AlarmType.NOSPACE_VALUE -> Alarm.Kind.NOSPACE;
            case CORRUPT_ALARM -> Alarm.Kind.CORRUPT;
            default -> Alarm.Kind.UNKNOWN;
        };
        return new Alarm(new MemberId(alarm.getMemberID()), kind);
    }
}
