package dev.quorate.runbooks.night;

import java.util.Locale;
import java.util.Set;

/// Something that happens to host 10.0.1.`host`, or to the bot, whose number is 0. In a StatefulSet, host 1 is
/// the pod `etcd-0` with its node.
public record Fault(Kind kind, int host) {
    public enum Kind {
        /// etcd dies, and its unit stays stopped.
        KILL,
        POWER_OFF,
        /// The power is cut for a moment.
        REBOOT,
        /// etcd dies, its data directory is emptied, and its unit is started.
        WIPE,
        /// Like `WIPE`, but the unit stays stopped. In a StatefulSet, the next fault follows at once.
        LOSE_DISK,
        /// etcd dies, its data is replaced by that of `Stage.copyDisks`, and its unit is started.
        STALE_DISK,
        /// The host is cut off from its peers, the clients and the bot.
        PARTITION,
        /// etcd dies, its data is given to root, and its unit is started.
        WRONG_OWNER,
        /// etcd dies, its data disk is unmounted, and its unit is started.
        UNMOUNT_DISK,
        /// The settings on disk get a quota below the size of the database. A running etcd does not notice.
        LOW_QUOTA,
        /// `Cluster.newerVersion` is installed. A running etcd does not notice.
        NEWER_ETCD,
        /// The member raises NOSPACE, and a compaction with a defragmentation would free enough.
        NO_SPACE,
        /// A playbook enables and starts etcd on every host that has or has had a member. The number of its host is
        /// 0.
        PLAYBOOK,
        /// This and the next five happen only in a StatefulSet. etcd dies, and cannot read its data any more.
        DAMAGE,
        /// Somebody removes the member, and its pod lives on.
        REMOVE_MEMBER,
        /// The pod is deleted, even if it is held.
        EVICT,
        /// A rollout begins. The number of its host is 0, as for the next two.
        NEW_TEMPLATE,
        /// A rollout begins, and etcd does not start with its template.
        BAD_TEMPLATE,
        /// The API server is away for a while.
        API_AWAY,
        /// The bot is killed and started again.
        BOT_RESTART,
        /// The bot's store takes no writes.
        BOT_DISK_FULL;

        public boolean hitsBot() {
            return this == BOT_RESTART || this == BOT_DISK_FULL;
        }

        /// Whether it lasts until `Stage.mend`.
        public boolean needsHands() {
            return this == POWER_OFF || this == PARTITION || this == BOT_DISK_FULL;
        }

        public Fault on(int host) {
            var hitsAll = Set.of(PLAYBOOK, NEW_TEMPLATE, BAD_TEMPLATE, API_AWAY).contains(this);
            return new Fault(this, hitsBot() || hitsAll ? 0 : host);
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @Override
    public String toString() {
        return host == 0 ? kind.toString() : kind + " " + Cluster.address(host);
    }
}
