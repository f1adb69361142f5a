package dev.quorate.runbooks.night;

import dev.quorate.runbooks.night.Fault.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Compares each `Truth` with the one before. What changed in between was done either by the bot or by a fault, because
/// the operator inspects the stage before and after each fault.
final class Judge {
    private static final Set<Kind> DISK_FAULTS = Set.of(Kind.WIPE, Kind.LOSE_DISK, Kind.STALE_DISK, Kind.DAMAGE);
    private static final Set<Kind> STARTS = Set.of(Kind.WIPE, Kind.STALE_DISK, Kind.REBOOT, Kind.POWER_OFF);

    private final List<String> violations = new ArrayList<>();
    private final Set<String> excuses = new TreeSet<>();
    private final Set<Integer> lowQuotas = new HashSet<>();

    /// The hosts on which systemd may keep restarting etcd since a fault, so that it reads a later quota too.
    private final Set<Integer> restarting = new HashSet<>();

    private Truth last;
    /// The first writes that the judge saw. It looks before each plan, so they are older than any snapshot.
    private Writes first;
    /// The acknowledged writes that the cluster lacked when it last served.
    private Writes unserved = Writes.NONE;
    /// Those of them whose loss a card announced.
    private Writes givenUp = Writes.NONE;

    /// Those that were missing when the bot said that data is lost, until a card ends that loss.
    private Writes reported = Writes.NONE;

    private boolean hasEverLostDisk;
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
        return new Card(remarks, last, first.minus(unserved), Map.of());
    }

    /// Reads the card of a plan that the bot has advised. It is not enough that such a card announces a loss: no copy
    /// may offer a smaller one, except on the hosts that are `gone` for good.
    Card readAdvised(List<String> remarks, List<Integer> gone) {
        return new Card(remarks, last, first.minus(unserved), usableCopies(gone));
    }

    /// Whether the cluster serves less than a copy could give it, and no card has given that up.
    boolean hasBetterCopy(List<Integer> gone) {
        return last.served()
                .flatMap(served -> findBetter(usableCopies(gone), served.within(last.acknowledged())))
                .isPresent();
    }

    /// The cluster is whole, so the disks that failed earlier excuse no further loss.
    void noteWhole() {
        hasLostDisk = false;
    }

    /// The acknowledged writes in each copy, without those that people have chosen to lose.
    private Map<String, Writes> usableCopies(List<Integer> gone) {
        var copies = new TreeMap<>(last.disks());
        gone.forEach(host -> copies.keySet()
                .removeIf(name ->
                        name.startsWith(Cluster.address(host) + " ") || name.startsWith(Cluster.podName(host) + " ")));
        copies.keySet().removeIf(name -> name.endsWith("(released)"));
        copies.replaceAll((_, writes) -> writes.within(last.acknowledged()).minus(givenUp));
        return copies;
    }

    /// The writes from before the night stand for all of a cluster's data, so no number of later ones outweighs them.
    /// Nor is a copy better that went on after a loss: to choose it would lose the writes that it lacks.
    private Optional<Map.Entry<String, Writes>> findBetter(Map<String, Writes> copies, Writes kept) {
        var byWorth = Comparator.comparingInt(
                        (Writes writes) -> writes.within(first).count())
                .thenComparingInt(Writes::count);
        return copies.entrySet().stream()
                .filter(copy -> byWorth.compare(copy.getValue(), kept) > 0)
                .filter(copy -> copy.getValue().hasFirstDifference(kept.minus(givenUp)))
                .max(Map.Entry.comparingByValue(byWorth));
    }

    private void judgeChoice(Card card, Writes served) {
        findBetter(card.alternatives(), served.within(card.atApproval().acknowledged()))
                .map(copy -> "the bot advised a needless loss: " + copy.getKey() + " held the writes "
                        + copy.getValue().minus(served))
                .filter(violation -> !violations.contains(violation))
                .ifPresent(violations::add);
    }

    /// Judges what the bot says of a cluster that serves. It may miss a loss of writes that it never saw. But it must
    /// not make one up, and must not forget one.
    void judgeReport(boolean saysDataIsLost) {
        var stillMissing = reported.within(unserved);
        if (saysDataIsLost && !hasEverLostDisk) {
            violations.add("the bot reports a loss of data, although no disk has failed");
        } else if (!saysDataIsLost && !stillMissing.isEmpty()) {
            violations.add("the bot declared a loss over while the writes " + stillMissing + " are still missing");
        }
        reported = saysDataIsLost ? unserved.minus(givenUp) : Writes.NONE;
    }

    void noteFault(Fault fault) {
        hasLostDisk |= DISK_FAULTS.contains(fault.kind());
        hasEverLostDisk |= hasLostDisk;
        isAlarmDue |=
                fault.kind() == Kind.NO_SPACE || (STARTS.contains(fault.kind()) && lowQuotas.contains(fault.host()));
        isAlarmDue |= fault.kind() == Kind.PLAYBOOK && !lowQuotas.isEmpty();
        if (fault.kind() == Kind.LOW_QUOTA) {
            lowQuotas.add(fault.host());
            isAlarmDue |= restarting.contains(fault.host());
        } else if (fault.kind() == Kind.WIPE || fault.kind() == Kind.STALE_DISK) {
            restarting.add(fault.host());
        }
    }

    /// A fault that ends the hold of a restored pod does what the open run would have done next, so its card counts. It
    /// excuses no start without the snapshot's data.
    void judgeEarlyStart(Card open, Truth now) {
        if (open.restoresPods()
                && last.served().isEmpty()
                && now.served().filter(served -> first.minus(served).isEmpty()).isPresent()) {
            judgeRun(open, now);
            givenUp = givenUp.plus(open.announcedAmong(unserved));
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
        excuseSettings(now);
        remember(now);
    }

    private void excuseSettings(Truth now) {
        excuseIf(isUpgraded(now), "faults alone made an upgrade final");
        excuseIf(isAlarmRaised(now), "faults alone raised NOSPACE");
    }

    /// Judges the return of a host that the bot has asked for. It answers for the writes, but could see neither the
    /// version nor the quota there.
    void judgeReturn(Truth now) {
        judgeWrites(read(List.of()), now);
        excuseSettings(now);
        remember(now);
    }

    /// Judges a stretch in which the bot ran this card, and no fault struck.
    void judgeRun(Card card, Truth now) {
        judgeWrites(card, now);
        judgeSettings(card, now);
        reported = card.endsLoss() ? Writes.NONE : reported;
        remember(now);
    }

    private void judgeWrites(Card card, Truth now) {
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
        now.served()
                .filter(served -> card.acceptsLoss() || (card.choosesData() && !card.servesAsBefore(served)))
                .ifPresent(served -> judgeChoice(card, served));
    }

    private void judgeSettings(Card card, Truth now) {
        if (isUpgraded(now) && !isUndecided) {
            judge(card.announcesUpgradeTo(now.clusterVersion().orElseThrow()), "made an upgrade final");
        }
        if (isAlarmRaised(now) && isAlarmDue) {
            excuses.add("faults alone raised NOSPACE");
        } else if (isAlarmRaised(now)) {
            judge(card.announcesNoSpace(), "raised NOSPACE");
        }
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
        first = first.isEmpty() ? now.acknowledged() : first;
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
