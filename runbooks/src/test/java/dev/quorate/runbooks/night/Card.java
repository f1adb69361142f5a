package dev.quorate.runbooks.night;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// What the approvers of a plan were told. A card permits only the loss that it describes.
///
/// - `atApproval`: the stage when it was approved
/// - `inEverySnapshot`: writes that are older than any snapshot
/// - `alternatives`: if the bot has advised the plan, the copies that it could have used instead, by name
record Card(List<String> remarks, Truth atApproval, Writes inEverySnapshot, Map<String, Writes> alternatives) {
    private static final Pattern RESTORE = Pattern.compile("All writes since the snapshot will be lost");
    private static final Pattern LONE_START =
            Pattern.compile("Writes that never reached (etcd-\\d|\\S+)\\S* will be lost");
    private static final Pattern BACKUP = Pattern.compile("goes on from the backup \\S*/(\\S+) on (etcd-\\d|[\\d.]+)");
    private static final Pattern STALE_MAJORITY = Pattern.compile("will not be in the recovered cluster");
    private static final Pattern GIVEN_UP = Pattern.compile(
            "only cut off by the network.* discards|That data is neither used nor deleted|This plan gives up the data"
                    + " on");
    private static final Pattern UPGRADE = Pattern.compile("The upgrade becomes final with|This plan ends an upgrade");
    private static final Pattern NO_SPACE =
            Pattern.compile("raises? (the alarm )?NOSPACE|has a NOSPACE alarm.* the alarm stays");
    private static final Pattern ACCEPTANCE = Pattern.compile("It goes on from its present data");
    private static final Pattern JOINT_START =
            Pattern.compile("Recent writes may be missing|Those newer writes will be missing");
    private static final Pattern PODS = Pattern.compile("I change only pods");
    private static final String LIVE = " member";

    /// Returns those of the lost writes that the card announced.
    Writes announcedAmong(Writes lost) {
        if (says(RESTORE)) {
            return lost.minus(inEverySnapshot);
        }
        var backup = remarks.stream()
                .flatMap(remark -> BACKUP.matcher(remark).results())
                .findFirst();
        if (backup.isPresent()) {
            var host = backup.get().group(2);
            return lost.minus(keptByRecovery(host, host + " " + backup.get().group(1)));
        }
        return findSurvivor()
                .map(host -> lost.minus(keptByRecovery(host, host + LIVE)))
                .orElse(Writes.NONE);
    }

    /// Whether it is a restore or a recovery.
    boolean choosesData() {
        return says(RESTORE) || says(LONE_START) || says(BACKUP);
    }

    /// A run may read volumes, and halt, while the cluster that it was to replace goes on.
    boolean servesAsBefore(Writes served) {
        var then = atApproval.acknowledged();
        return atApproval.served().map(then::within).equals(Optional.of(then.within(served)));
    }

    boolean restoresPods() {
        return says(RESTORE) && says(PODS);
    }

    boolean acceptsLoss() {
        return says(ACCEPTANCE);
    }

    /// Whether the bot may take what was lost before as given up, once the plan is done.
    boolean endsLoss() {
        return choosesData() || acceptsLoss() || says(JOINT_START);
    }

    boolean announcesUpgradeTo(String version) {
        return says(UPGRADE) || says(Pattern.compile("will run etcd " + Pattern.quote(version) + ","));
    }

    boolean announcesNoSpace() {
        return says(NO_SPACE);
    }

    private Optional<String> findSurvivor() {
        return remarks.stream()
                .flatMap(remark -> LONE_START.matcher(remark).results())
                .map(found -> found.group(1))
                .findFirst();
    }

    /// Every recovery warns of writes that never reached its source. That does not cover what another member holds,
    /// unless the card also says that this member's data is given up.
    private Writes keptByRecovery(String survivor, String source) {
        return atApproval.disks().entrySet().stream()
                .filter(disk -> {
                    var host = disk.getKey().replace(LIVE, "");
                    return disk.getKey().equals(source)
                            || (disk.getKey().endsWith(LIVE) && !host.equals(survivor) && !givesUp(host));
                })
                .map(Map.Entry::getValue)
                .reduce(Writes.NONE, Writes::plus);
    }

    private boolean givesUp(String host) {
        return says(STALE_MAJORITY)
                || remarks.stream()
                        .anyMatch(remark -> remark.contains(host)
                                && GIVEN_UP.matcher(remark).find());
    }

    private boolean says(Pattern words) {
        return remarks.stream().anyMatch(remark -> words.matcher(remark).find());
    }
}
