package dev.quorate.runbooks.night;

import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.rehearsal.SimulatedPods;
import dev.quorate.core.rehearsal.SimulatedStatefulSet;
import dev.quorate.runbooks.night.Fault.Kind;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The simulated stage with a StatefulSet.
final class PodStage extends MemoryStage {

    /// What no message about a pod may speak of.
    private static final Pattern HOST_WORDS =
            Pattern.compile("(?i)\\b(systemctl|systemd|journalctl|ssh|(un)?mask\\w*|drop-in)\\b|find /");

    private static final Pattern POD = Pattern.compile("(?:pod |pod/|exec |data-|, )etcd-(\\d)");
    private static final Pattern MOVE = Pattern.compile("mv -\\w+ (\\S+)/member\\.?([\\w-]*) \\S+/member\\.?(\\S*)");
    private static final Pattern PARTITION = Pattern.compile("\"partition\":(\\d+)");

    private static final Duration KUBERNETES_TICKS = Duration.ofSeconds(2);
    private static final Duration MOMENT = Duration.ofSeconds(4);

    /// Long enough for a crash loop to show, and for Kubernetes to notice a lost node.
    private static final Duration A_WHILE = Duration.ofSeconds(70);

    /// Longer than kubelet's back-off, and than a pod's toleration of a lost node.
    private static final Duration PATIENCE = Duration.ofMinutes(7);

    private final Night night;
    private final SimulatedPods pods;
    private final Set<String> violations = new TreeSet<>();
    private final Set<String> events = new TreeSet<>();

    /// By ordinal, the members whose data only a fault may destroy.
    private final Map<Integer, Set<MemberId>> keptData = new HashMap<>();

    /// What the cluster had before the first client of the night. A copy without it is no better for its later writes.
    private final Writes initial;

    private boolean isRunAtWork;
    private boolean isApiAway;
    private int planSteps;
    private String planVerb = "";
    private List<String> lastSeen = List.of();

    PodStage(Night night) {
        super(night);
        this.night = night;
        pods = ((SimulatedStatefulSet) cluster).pods();
        if (PodNights.hasKillingProbes(night)) {
            pods.useProbesThatNeedQuorum();
        }
        initial = super.inspect().served().orElseThrow();
        repeat(KUBERNETES_TICKS, pods::advance);
    }

    SimulatedPods pods() {
        return pods;
    }

    /// The number of steps of the last plan.
    int planSteps() {
        return planSteps;
    }

    @Override
    void noteLine(Line line) {
        if (line.kind().equals("plan")) {
            planSteps = line.steps();
            planVerb = line.text().split(" ", 2)[0].toLowerCase(Locale.ROOT);
        } else if (line.kind().equals("run") && !line.text().startsWith("heard: ")) {
            isRunAtWork = line.state().equals("running");
            if (isRunAtWork) {
                events.add("ran: " + planVerb);
            }
        }
        Stream.concat(Stream.of(line.text()), line.remarks().stream())
                .flatMap(String::lines)
                .filter(HOST_WORDS.asPredicate())
                .forEach(text -> violations.add("a message about pods speaks of hosts: " + text));
    }

    @Override
    public boolean inject(Fault fault) {
        if (fault.kind().hitsBot()) {
            return super.inject(fault);
        }
        if (!canHappen(fault.kind(), fault.host() - 1)) {
            return false;
        }
        strike(fault.kind(), fault.host() - 1);
        if (fault.kind() != Kind.LOSE_DISK) {
            pass(isRunAtWork ? MOMENT : A_WHILE);
        }
        return true;
    }

    private boolean canHappen(Kind kind, int ordinal) {
        if (ordinal < 0) {
            return !isApiAway;
        }
        var others = ordinals().filter(other -> other != ordinal).boxed().toList();
        var withData = others.stream()
                .filter(other -> pods.hasVoterData(other) && (night.hostsReturn() || !pods.isNodeLost(other)))
                .count();
        var canSpare = 2 * withData > night.cluster().members();
        return !pods.isNodeLost(ordinal)
                && switch (kind) {
                    case WIPE, DAMAGE -> canSpare || PodNights.mayLoseMajority(night);
                    case REMOVE_MEMBER -> canSpare && others.stream().allMatch(pods::isReady);
                    case POWER_OFF -> canSpare || night.hostsReturn() || PodNights.mayLoseMajority(night);
                    default -> true;
                };
    }

    private void strike(Kind kind, int ordinal) {
        switch (kind) {
            case KILL -> pods.kill(ordinal);
            case WIPE, LOSE_DISK -> {
                pods.wipe(ordinal);
                keptData.remove(ordinal);
            }
            case DAMAGE -> {
                if (night.seed() % 2 == 0) {
                    pods.damageDatabase(ordinal);
                } else {
                    pods.damageLog(ordinal);
                }
            }
            case REMOVE_MEMBER -> pods.removeMember(ordinal);
            case POWER_OFF -> pods.loseNode(ordinal);
            case REBOOT -> {
                pods.loseNode(ordinal);
                pods.bringNodeBack(ordinal);
            }
            case EVICT -> pods.evict(ordinal);
            case NEW_TEMPLATE -> pods.changeTemplate();
            case BAD_TEMPLATE -> pods.breakTemplate();
            case API_AWAY -> {
                setApiAway(true);
                time.in(A_WHILE.multipliedBy(2), () -> setApiAway(false));
            }
            default -> throw new IllegalArgumentException(kind + " does not happen to pods");
        }
    }

    private void setApiAway(boolean isAway) {
        isApiAway = isAway;
        pods.setApiAway(isAway);
    }

    @Override
    public void mend(Fault fault) {
        if (fault.kind().hitsBot()) {
            super.mend(fault);
        } else {
            pods.bringNodeBack(fault.host() - 1);
            pass(A_WHILE);
        }
    }

    @Override
    public void runOn(int host, String commands) {
        if (commands.contains("q_beside") || commands.contains("q_etcdctl member")) {
            violations.add("the bot has the Role for repairs, but leaves a change of members to a person");
            return;
        }
        commands.lines().forEach(this::runKubectl);
        pass(A_WHILE);
    }

    /// Lines that only check or define something have no effect.
    private void runKubectl(String line) {
        var ordinal = POD.matcher(line)
                .results()
                .mapToInt(found -> Integer.parseInt(found.group(1)))
                .findFirst();
        var partition = PARTITION.matcher(line);
        if (line.contains(" delete pod ") && line.contains("--force")) {
            pods.deleteByForce(ordinal.orElseThrow());
        } else if (line.contains(" delete pod ")) {
            pods.evict(ordinal.orElseThrow());
        } else if (line.contains(" delete pvc ")) {
            pods.deleteClaim(ordinal.orElseThrow());
        } else if (line.contains(PodTemplate.HELD_IMAGE)) {
            pods.hold(ordinal.orElseThrow());
        } else if (line.contains(" rollout undo ")) {
            pods.undoRollout();
        } else if (line.contains("\"OnDelete\"")) {
            pods.updateOnDelete();
        } else if (line.contains(" exec ")) {
            MOVE.matcher(line).results().forEach(move -> moveData(ordinal.orElseThrow(), move));
        } else if (partition.find()) {
            pods.setPartition(Integer.parseInt(partition.group(1)));
        } else if (line.contains(" wait --for")) {
            pass(A_WHILE);
        }
    }

    private void moveData(int ordinal, MatchResult move) {
        var host = SimulatedStatefulSet.addressOf(ordinal);
        var action = move.group(2).isEmpty()
                ? new Action.SetAside(host, move.group(1), move.group(3))
                : new Action.PutBack(host, move.group(1), move.group(2));
        if (cluster.execute(action, MOMENT) instanceof CallOutcome.Refused refused) {
            violations.add("the bot printed a move of data that is unsafe or fails: " + refused);
        }
    }

    @Override
    public Set<Integer> hostsIfAllServe() {
        lastSeen = describeState();
        return pods.areAllReady() ? super.hostsIfAllServe() : Set.of();
    }

    /// Kubernetes goes on by itself, so the operator waits until it shows something else than at the last look.
    @Override
    public boolean changesByItself() {
        var deadline = time.elapsed().plus(PATIENCE);
        while (describeState().equals(lastSeen) && time.elapsed().compareTo(deadline) < 0) {
            pass(A_WHILE);
        }
        var before = lastSeen;
        lastSeen = describeState();
        return !lastSeen.equals(before);
    }

    private List<String> describeState() {
        return ordinals()
                .mapToObj(ordinal -> pods.uid(ordinal) + " " + pods.isReady(ordinal) + " " + isApiAway)
                .toList();
    }

    @Override
    public Truth inspect() {
        ordinals().forEach(ordinal -> {
            var present = pods.membersWithData(ordinal);
            if (!present.containsAll(keptData.getOrDefault(ordinal, Set.of()))) {
                violations.add("old data of etcd-" + ordinal + " is gone");
            }
            keptData.put(ordinal, present);
        });
        var truth = super.inspect();
        var disks = new HashMap<String, Writes>();
        pods.intactDisks().forEach((name, changes) -> disks.put(name, Writes.of(Arrays.stream(changes))));
        return new Truth(
                truth.acknowledged().plus(initial),
                disks,
                truth.served(),
                truth.clusterVersion(),
                truth.hasNoSpaceAlarm());
    }

    /// While a majority keeps its data, nothing excuses a lost write.
    @Override
    public Verdict amend(Verdict verdict) {
        var truth = inspect();
        truth.served()
                .map(truth.acknowledged()::minus)
                .filter(lost -> !lost.isEmpty() && !PodNights.mayLoseMajority(night))
                .ifPresent(lost -> violations.add("the writes " + lost + " are lost"));
        var all = Stream.concat(verdict.violations().stream(), violations.stream())
                .toList();
        if (pods.countProbeKills() > 0) {
            events.add("fault: probe-kill");
        }
        return new Verdict(
                night,
                all,
                Stream.concat(verdict.events().stream(), events.stream()).toList(),
                verdict.transcript());
    }

    private IntStream ordinals() {
        return IntStream.range(0, night.cluster().members());
    }
}
