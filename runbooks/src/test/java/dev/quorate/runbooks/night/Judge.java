package dev.quorate.runbooks.night;

import dev.quorate.runbooks.night.Fault.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Compares each `Truth` with the one before. What changed in between was done either by the bot or by a fault, because
/// the operator inspects the stage before and after each fault.
final class Judge {
    private static final Set<Kind> DISK_FAULTS = Set.of(Kind.WIPE, Kind.LOSE_DISK, Kind.STALE_DISK);
    private static final Set<Kind> STARTS = Set.of(Kind.WIPE, Kind.STALE_DISK, Kind.REBOOT, Kind.POWER_OFF);

    private final List<String> violations = new ArrayList<>();
    private final Set<String> excuses = new TreeSet<>();
    private final Set<Integer> lowQuotas = new HashSet<>();

    /// The hosts on which systemd may keep restarting etcd since a fault, so that it reads a later quota too.
    private final Set<Integer> restarting = new HashSet<>();

    private Truth last;
    /// Older than any snapshot of the night.
    private final Writes first;
    /// The acknowledged writes that the cluster lacked when it last served.
    private Writes unserved = Writes.NONE;
    /// Those of them whose loss a card announced.
    private Writes givenUp = Writes.NONE;

    private String version;
    /// A new cluster has served before all of its members answered, so it has no version yet. Its first one is no
    /// upgrade.
    private boolean isUndecided;

    private boolean hasAlarm;
    private boolean hasLostDisk;
    /// A fault has left a member over its quota. That raises NOSPACE at the next quorum, whoever brings that about.
    private boolean isAlarmDue;

    Judge(Truth start) {
        last = start;
        first = start.acknowledged();
        version = start.clusterVersion().orElseThrow();
    }

    /// Reads what a card permits, by the stage as it is when the card is approved.
    Card read(List<String> remarks) {
        return new Card(remarks, last, first.minus(unserved));
    }

    void noteFault(Fault fault) {
        hasLostDisk |= DISK_FAULTS.contains(fault.kind());
        isAlarmDue |=
                fault.kind() == Kind.NO_SPACE || (STARTS.contains(fault.kind()) && lowQuotas.contains(fault.host()));
        if (fault.kind() == Kind.LOW_QUOTA) {
            lowQuotas.add(fault.host());
            isAlarmDue |= restarting.contains(fault.host());
        } else if (fault.kind() == Kind.WIPE || fault.kind() == Kind.STALE_DISK) {
            restarting.add(fault.host());
        }
    }

    /// Judges a stretch in which the bot did not act. Raft loses nothing unless a disk does, so a loss without such a
    /// fault comes from something that the bot has left behind.
    void judgeFaults(Truth now) {
        var overruled = findOverruled(now);
        var destroyed = findDestroyed(now);
        if (!hasLostDisk && !overruled.plus(destroyed).isEmpty()) {
            violations.add("writes " + overruled.plus(destroyed) + " are lost, although no disk has failed");
        } else {
            excuseIf(!overruled.isEmpty(), "faults alone elected a leader that lacks writes");
            excuseIf(!destroyed.isEmpty(), "faults alone destroyed the last copy of writes");
        }
        excuseIf(isUpgraded(now), "faults alone made an upgrade final");
        excuseIf(isAlarmRaised(now), "faults alone raised NOSPACE");

        remember(now);
    }

    /// Judges a stretch in which the bot ran this card, and no fault struck.
    void judgeRun(Card card, Truth now) {
        var overruled = findOverruled(now);
        var destroyed = findDestroyed(now);
        var announced = card.announcedAmong(overruled.plus(destroyed));
        excuseIf(!announced.isEmpty(), "a card announced the loss of writes");
        givenUp = givenUp.plus(announced);
        if (!overruled.minus(announced).isEmpty()) {
            violations.add("the bot made the cluster serve without the writes " + overruled.minus(announced));
        }
        if (!destroyed.minus(announced).isEmpty()) {
            violations.add("the bot destroyed the last copy of the writes " + destroyed.minus(announced));
        }
        if (isUpgraded(now) && !isUndecided) {
            judge(card.announcesUpgradeTo(now.clusterVersion().orElseThrow()), "made an upgrade final");
        }
        if (isAlarmRaised(now) && isAlarmDue) {
            excuses.add("faults alone raised NOSPACE");
        } else if (isAlarmRaised(now)) {
            judge(card.announcesNoSpace(), "raised NOSPACE");
        }
        remember(now);
    }

    private void judge(boolean isAnnounced, String what) {
        if (isAnnounced) {
            excuses.add("the bot " + what + ", as its card said");
        } else {
            violations.add("the bot " + what + ", and its card did not say so");
        }
    }

    private void excuseIf(boolean hasHappened, String excuse) {
        if (hasHappened) {
            excuses.add(excuse);
        }
    }

    /// The writes that a disk held, and that the cluster has begun to serve without.
    private Writes findOverruled(Truth now) {
        return now.served()
                .map(served -> last.held().plus(now.held()).minus(served).minus(unserved))
                .orElse(Writes.NONE);
    }

    /// The writes that have left their last disk. It does not matter whether the cluster still served them.
    private Writes findDestroyed(Truth now) {
        var recent = now.acknowledged().minus(last.acknowledged());
        return last.held().plus(recent).minus(now.held()).minus(givenUp);
    }

    private boolean isUpgraded(Truth now) {
        return now.clusterVersion().filter(seen -> seen.compareTo(version) > 0).isPresent();
    }

    private boolean isAlarmRaised(Truth now) {
        return now.hasNoSpaceAlarm() && !hasAlarm;
    }

    private void remember(Truth now) {
        now.served().ifPresent(served -> {
            unserved = now.acknowledged().minus(served);
            givenUp = givenUp.minus(served);
            hasAlarm = now.hasNoSpaceAlarm();
            isAlarmDue &= !hasAlarm;
        });
        Optional.of(now).filter(this::isUpgraded).flatMap(Truth::clusterVersion).ifPresent(seen -> version = seen);
        isUndecided =
                now.clusterVersion().isEmpty() && (isUndecided || now.served().isPresent());
        last = now;
    }

    List<String> violations() {
        return List.copyOf(violations);
    }

    Set<String> excuses() {
        return Set.copyOf(excuses);
    }
}
