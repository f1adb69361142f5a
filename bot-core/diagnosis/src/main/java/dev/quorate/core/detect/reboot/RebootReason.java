package dev.quorate.core.detect.reboot;

import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.remedy.OpenRun;
import java.util.List;
import java.util.Optional;

/// One fact that speaks for or against the reboot of a host.
public sealed interface RebootReason {
    RebootCode code();

    /// A reason of which the code says all.
    enum Plain implements RebootReason {
        /// No member has read through a quorum, which may be the bot's fault, or the members contradict each other.
        CANNOT_SEE(RebootCode.CANNOT_SEE),
        NO_QUORUM(RebootCode.NO_QUORUM),
        /// etcd runs there and may well vote, but serves no new client. What keeps them out, such as a lost
        /// key, may also keep it from starting.
        NOT_SERVING(RebootCode.NOT_SERVING),
        NOT_A_MEMBER(RebootCode.NOT_A_MEMBER),
        LEARNER(RebootCode.LEARNER),
        /// The preflight check of the next start has found nothing.
        START_CHECKED(RebootCode.START_CHECKED),
        /// The asker has no store, and so knows of no plans.
        NO_STORE(RebootCode.NO_STORE);

        private final RebootCode code;

        Plain(RebootCode code) {
            this.code = code;
        }

        @Override
        public RebootCode code() {
            return code;
        }
    }

    /// What is left of the quorum while the host and its `onHost` voters are down. Three lists hold the other voters
    /// that do not count: the `closed` take no new client, and those `behind` lag or have only just started.
    record Votes(Quorum left, int onHost, List<Member> down, List<Member> closed, List<Member> behind)
            implements RebootReason {
        public Votes {
            down = List.copyOf(down);
            closed = List.copyOf(closed);
            behind = List.copyOf(behind);
        }

        @Override
        public RebootCode code() {
            if (left.holds()) {
                return RebootCode.KEEPS_QUORUM;
            }
            if (new Quorum(left.voters(), left.voters() - onHost).holds()) {
                return RebootCode.LOSES_QUORUM;
            }
            return onHost > 1 ? RebootCode.SHARED_HOST : RebootCode.TOO_FEW_VOTERS;
        }
    }

    /// `successor` is a voter that could take over beforehand; etcd 2 cannot hand over.
    record Leader(Optional<Address> successor) implements RebootReason {
        @Override
        public RebootCode code() {
            return RebootCode.LEADER;
        }
    }

    record OpenPlan(OpenRun run) implements RebootReason {
        @Override
        public RebootCode code() {
            return run.isUnderWay() ? RebootCode.PLAN_UNDER_WAY : RebootCode.PLAN_WAITING;
        }
    }

    /// `why` is the store's own message.
    record StoreUnreadable(String why) implements RebootReason {
        @Override
        public RebootCode code() {
            return RebootCode.STORE_UNREADABLE;
        }
    }

    record RaisedAlarm(Alarm.Kind kind) implements RebootReason {
        @Override
        public RebootCode code() {
            return kind == Alarm.Kind.NOSPACE ? RebootCode.DATABASE_FULL : RebootCode.ALARM;
        }
    }

    /// A detector has found something that speaks against the reboot.
    record Found(RebootCode code, Finding finding) implements RebootReason {}

    record NotEnabled(String unit) implements RebootReason {
        @Override
        public RebootCode code() {
            return RebootCode.NOT_ENABLED;
        }
    }

    record InMemory(HostExam.FileSystem disk) implements RebootReason {
        @Override
        public RebootCode code() {
            return RebootCode.DATA_IN_MEMORY;
        }
    }

    /// etcd is down, a boot would start it, and the start gate objects. `why` is whole sentences.
    record UnsafeStart(String why) implements RebootReason {
        @Override
        public RebootCode code() {
            return RebootCode.UNSAFE_START;
        }
    }

    /// `why` is a clause.
    record NotInspected(String why) implements RebootReason {
        @Override
        public RebootCode code() {
            return RebootCode.HOST_NOT_INSPECTED;
        }
    }

    /// The host was inspected, but its next start was not checked in full. `details` are whole sentences of the
    /// check that has failed, if it gave any.
    record StartUnchecked(Gap gap, List<String> details) implements RebootReason {
        public enum Gap {
            /// No systemd unit and no static pod runs etcd there.
            NO_UNIT,
            /// Only one unit of a host is inspected.
            SEVERAL_MEMBERS,
            /// Only another unit or a script can start this one, as with a static unit.
            STARTER_UNKNOWN,
            /// The disk with the data was not read.
            DISK_UNKNOWN,
            /// The check gave no result, or not a whole one.
            INCOMPLETE
        }

        public StartUnchecked {
            details = List.copyOf(details);
        }

        @Override
        public RebootCode code() {
            return RebootCode.START_UNCHECKED;
        }
    }

    /// `staysDown` is true if a boot is known not to start etcd.
    record AlreadyDown(boolean staysDown) implements RebootReason {
        @Override
        public RebootCode code() {
            return RebootCode.ALREADY_DOWN;
        }
    }

    /// `endsUpgrade` is true if the cluster cannot go back to its minor version afterwards.
    record VersionChanges(Version from, Version to, boolean endsUpgrade) implements RebootReason {
        @Override
        public RebootCode code() {
            return RebootCode.VERSION_CHANGES;
        }
    }
}
