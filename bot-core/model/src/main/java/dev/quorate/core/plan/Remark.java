package dev.quorate.core.plan;

import java.util.Optional;

/// Something that the approver must know and the steps do not show. Cards and the gate go by its kind and its host, so
/// its words can be changed freely.
///
/// - `label`: what is printed before the words. It is stored, so that a plan keeps the text that was approved
/// - `host`: whose writes are meant, for the kinds that say so
public record Remark(Kind kind, String label, String words, Optional<String> host) {
    private static final String WARNING_LABEL = "WARNING: ";

    public enum Kind {
        NOTE(""),
        WARNING(WARNING_LABEL),
        /// The plan may damage data, as a known bug of this etcd release can. The card shows that first under Risk.
        DATA_RISK(WARNING_LABEL),
        /// The reason for the plan.
        CAUSE("Cause: "),
        /// What the bot would advise in place of the plan. It is shown at the top of the card.
        MILDER("Milder cure: "),
        /// Who has denied the same request. It quotes people, and is the first thing on the card.
        DENIED("Denied before: "),
        /// It is repeated when the run is done.
        AFTERWARDS("Afterwards: "),
        /// The preflight checks that have passed. The card leaves them out.
        READY("Ready: "),
        /// The last restore test. It is not on the card, because it says nothing of what runs.
        PROVEN(""),
        /// The units that depend on etcd. It is shown under Risk.
        DEPENDENTS("Dependent units: "),
        /// The cluster's version changes for good. The gate allows that only with this remark.
        FINAL_UPGRADE(WARNING_LABEL),
        /// Nobody knows whether a start ends an upgrade. The gate allows that only with this remark.
        UNKNOWN_VERSION(WARNING_LABEL),
        /// A compaction destroys deleted keys. The card shows that as data loss.
        DELETED_KEYS(WARNING_LABEL),
        /// The member on `host` leaves with writes of its own. The card shows that as data loss.
        LOSES_WRITES(WARNING_LABEL),
        /// A recovery discards nothing of the log on `host`. Without this remark, the card warns of that loss.
        KEEPS_ALL_WRITES(""),
        /// What is wrong with the member on `host`. The card leaves it out if the cause names that host.
        MEMBER_DOWN(""),
        /// It says how much a restore gives up, and is shown with the data loss.
        REVISIONS(""),
        /// The moment that a restore from the change log goes back to. The card's data loss begins with it.
        MOMENT(""),
        /// It is about a snapshot that the plan can do without. The card shows only the step.
        SAVES_FIRST(""),
        /// Writes from an aborted recovery lie set aside. It is repeated when the run ends.
        STRANDED_WRITES(""),
        /// The rebuilt cluster will still lack the data that was lost, so this run does not close the break.
        LOSS_STAYS_OPEN(WARNING_LABEL),
        /// `host` is the DNS name of a pod, and the plan calls such pods by their own names. The card leaves it out.
        POD_NAMES(""),
        /// The keys that a plan brings back, and those that it leaves out. The card shows that first.
        KEYS(""),
        /// What PostgreSQL does during the run, if Patroni uses the cluster.
        PATRONI("Patroni: "),
        /// What Kubernetes does during the run, if it uses the cluster.
        KUBERNETES("Kubernetes: "),
        /// Something that the plan relies on, and that was not tested.
        UNTESTED(""),
        /// It cannot change the decision, so it is in the full plan and not on the card.
        DETAIL(""),
        /// The finding for which the bot advises this plan. It stands for the reason that the asker has left out.
        ADVISED("Suggested by Quorate: "),
        /// The name of the member on `host`. The card shows it beside that address.
        MEMBER_NAME(""),
        /// Where the member `host` answers, if members share a host. The commands under the steps call that URL.
        ENDPOINT(""),
        /// Clients of etcd 3 have written v2 keys, which the run can compare only in part.
        V2_KEYS(""),
        /// A recovery starts from a backup of etcd 2, whose new cluster id takes over from the present one.
        FROM_BACKUP(WARNING_LABEL),
        /// The keys of the finished run can be reverted. Its result then has the command.
        REVERTIBLE(""),
        /// Like `AFTERWARDS`, but it cannot change the decision, so the card leaves it out.
        REMINDER("Afterwards: "),
        /// The approval also covers a stop of etcd on `host`, if that comes back. It is repeated when the run is done.
        STOPS_ON_RETURN("Afterwards: "),
        /// The plan passes over a better copy, so its approval gives up no write, and ends no loss.
        LESSER_COPY(WARNING_LABEL);

        private final String label;

        Kind(String label) {
            this.label = label;
        }
    }

    public static Remark of(Kind kind, String words) {
        return new Remark(kind, kind.label, words, Optional.empty());
    }

    public static Remark note(String words) {
        return of(Kind.NOTE, words);
    }

    public static Remark warning(String words) {
        return of(Kind.WARNING, words);
    }

    public static Remark aboutHost(String host, Kind kind, String words) {
        return new Remark(kind, kind.label, words, Optional.of(host));
    }

    public boolean isWarning() {
        return kind.label.equals(WARNING_LABEL) || kind == Kind.STRANDED_WRITES;
    }

    public String text() {
        return label + words;
    }
}
