package dev.quorate.core.notice;

import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.fingerprint.Fingerprint.Difference;
import dev.quorate.core.fingerprint.FingerprintReader;
import dev.quorate.core.fingerprint.MemberFact;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.text.Amounts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// What has changed since a plan was made, in clauses that name hosts. A change that only follows from another one is
/// left out.
public final class DriftText {
    private static final Set<String> MEMBER_FACT_KINDS = Set.of("member", "health", "version");
    private static final Set<String> HOST_FACT_KINDS = Set.of("boot", "unit", "run", "data");

    private DriftText() {}

    public static String of(List<Difference> differences, Fingerprint before) {
        return of(differences, before, Map.of());
    }

    /// `whyUnreached` has the SSH error of each host, as far as it is known. Hosts with the same one share a clause.
    public static String of(List<Difference> differences, Fingerprint before, Map<String, String> whyUnreached) {
        var shown = differences.stream()
                .filter(one -> differences.stream().noneMatch(other -> !other.equals(one) && followsFrom(one, other)))
                .filter(one -> !isExplainedByHost(one, differences, before))
                .toList();
        var unreached = shown.stream()
                .filter(DriftText::isHostUnreached)
                .map(Difference::subject)
                .toList();
        var subjects = shown.stream().map(Difference::subject).toList();
        return shown.stream()
                .sorted(Comparator.comparingInt(one -> subjects.indexOf(one.subject())))
                .map(one -> isHostUnreached(one)
                        ? describeUnreached(one.subject(), unreached, whyUnreached)
                        : describe(one, before))
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private static boolean isHostUnreached(Difference one) {
        return one.kind().equals("machine") && (one.is().isEmpty() || one.is().equals(Fingerprint.NOT_REACHED));
    }

    private static String describeUnreached(String host, List<String> unreached, Map<String, String> whyUnreached) {
        var why = whyUnreached.getOrDefault(host, "");
        var alike = unreached.stream()
                .filter(other -> whyUnreached.getOrDefault(other, "").equals(why))
                .toList();
        return Amounts.list(alike) + " cannot be reached" + (why.isEmpty() ? "" : " (SSH: " + why + ")");
    }

    /// A member is down, of course, if etcd has stopped on its host.
    private static boolean isExplainedByHost(Difference effect, List<Difference> all, Fingerprint before) {
        return effect.kind().equals("health")
                && effect.is().equals("down")
                && all.stream()
                        .filter(cause ->
                                cause.kind().equals("run") && cause.was().equals("up"))
                        .anyMatch(cause -> cause.subject().equals(hostOfMember(before, effect.subject())));
    }

    private static boolean followsFrom(Difference effect, Difference cause) {
        var isSame = effect.subject().equals(cause.subject());
        var appearsOrGoes = effect.was().isEmpty() || effect.is().isEmpty();
        return switch (cause.kind()) {
            // Only a quorum tells the members and the alarms.
            case "cluster" ->
                appearsOrGoes
                        && (MEMBER_FACT_KINDS.contains(effect.kind())
                                || effect.kind().equals("alarm"));
            case "pod" -> isSame && Set.of("template", "configmap").contains(effect.kind()) && appearsOrGoes;
            case "member", "health" -> isSame && appearsOrGoes && isDetailOfCause(effect, cause);
            case "machine" ->
                isSame
                        && HOST_FACT_KINDS.contains(effect.kind())
                        && (appearsOrGoes || effect.kind().equals("boot"));
            // systemd tells neither the settings nor the data directory of a masked unit.
            case "run" ->
                isSame
                        && (cause.was().equals("masked") || cause.is().equals("masked"))
                        && Set.of("unit", "data").contains(effect.kind());
            default -> false;
        };
    }

    private static boolean isDetailOfCause(Difference effect, Difference cause) {
        return effect.kind().equals("version")
                || (effect.kind().equals("health") && cause.kind().equals("member"));
    }

    private static String describe(Difference one, Fingerprint before) {
        var at = one.subject();
        return switch (one.kind()) {
            case "cluster" -> describeClusterChange(one);
            case "member" -> describeMemberChange(one, nameOfMember(before, at));
            case "health" -> nameOfMember(before, at) + describeTransition(one.was(), one.is());
            case "version" -> "etcd on " + nameOfMember(before, at) + describeTransition(one.was(), one.is());
            case "alarm" ->
                "the " + at.substring(at.lastIndexOf('/') + 1) + " alarm was "
                        + (one.is().isEmpty() ? "disarmed" : "raised");
            case "machine" -> describeMachineChange(one);
            case "boot" -> at + " rebooted";
            case "run" -> "etcd on " + at + describeTransition(describeRunState(one.was()), describeRunState(one.is()));
            case "unit" -> describeUnitChange(one);
            case "data" -> describeDataChange(one);
            case "pod" ->
                one.is().isEmpty() ? "I cannot read the pod " + at : "the pod " + at + " was deleted or evicted";
            case "template" -> "the StatefulSet has another template or size";
            case "configmap" ->
                one.is().isEmpty()
                        ? "I cannot read the ConfigMap with etcd's settings"
                        : "etcd's settings in a ConfigMap have changed";
            case "manifest" -> describeManifestChange(one);
            default -> "the " + one.kind() + " changed";
        };
    }

    private static String describeTransition(String was, String is) {
        return " was " + (was.isEmpty() ? "unknown" : was) + " and is now " + (is.isEmpty() ? "unknown" : is);
    }

    private static String describeRunState(String run) {
        return switch (run) {
            case "up" -> "running";
            case "not up" -> "down";
            default -> run;
        };
    }

    private static String describeClusterChange(Difference one) {
        if (one.is().equals(Fingerprint.NO_QUORUM)) {
            return "the quorum is lost";
        }
        if (one.is().startsWith(Fingerprint.BLIND)) {
            var reasons = one.is().substring(Fingerprint.BLIND.length());
            return "I can no longer determine its health: " + reasons.replaceFirst("\\.$", "");
        }
        return one.was().equals(Fingerprint.NO_QUORUM) || one.was().startsWith(Fingerprint.BLIND)
                ? "the quorum is back"
                : "the cluster id" + describeTransition(one.was(), one.is());
    }

    private static String describeMemberChange(Difference one, String host) {
        var was = MemberFact.parse(one.was());
        return MemberFact.parse(one.is())
                .map(is -> {
                    if (was.isEmpty()) {
                        return is.host().orElse(host) + " was added as a " + is.role();
                    }
                    return was.get().peerUrls().equals(is.peerUrls())
                            ? host + describeTransition("a " + was.get().role(), "a " + is.role())
                            : "the peer URL of " + host + " is now " + String.join(", ", is.peerUrls());
                })
                .orElse("member " + host + " was removed");
    }

    private static String describeMachineChange(Difference one) {

        return one.was().isEmpty() || one.was().equals(Fingerprint.NOT_REACHED)
                ? one.subject() + " can be reached now"
                : one.subject() + " has a new machine id, so it was reinstalled or replaced";
    }

    private static String describeUnitChange(Difference one) {
        var name = firstWord(one.is());
        return name.endsWith(".service") && name.equals(firstWord(one.was()))
                ? "the settings of " + name + " on " + one.subject() + " changed"
                : "the unit that runs etcd on " + one.subject() + " changed";
    }

    private static String describeDataChange(Difference one) {
        var path = firstWord(one.is());
        if (!path.startsWith("/")) {
            return "I can no longer read the data directory on " + one.subject();
        }
        if (!path.equals(firstWord(one.was()))) {
            return "the data directory on " + one.subject() + " is now " + path;
        }
        var place = path + " on " + one.subject();
        if (!Fingerprint.holdsLog(one.is())) {
            return place + " no longer holds member data";
        }
        return place
                + (Fingerprint.holdsLog(one.was()) ? " now holds another member's data" : " now holds member data");
    }

    private static String describeManifestChange(Difference one) {
        var slash = one.subject().indexOf('/');
        var file = one.subject().substring(slash) + " on " + one.subject().substring(0, slash);
        return file + " is " + (one.is().isEmpty() ? "gone" : one.is());
    }

    private static String firstWord(String fact) {
        return fact.split(" ", 2)[0];
    }

    static String nameOfMember(Plan plan, Fingerprint seen, String id) {
        return plan.start().seats().stream()
                .filter(seat -> seat.id().hex().equals(id))
                .filter(seat -> seen.member(id)
                        .filter(member -> member.isAt(seat.peerUrl()))
                        .isPresent())
                .map(seat -> seat.address().value())
                .findFirst()
                .orElseGet(() -> nameOfMember(seen, id));
    }

    /// A fingerprint has no labels, so the id tells members on one host apart.
    private static String nameOfMember(Fingerprint seen, String id) {
        var host = hostOfMember(seen, id);
        var onHost = new FingerprintReader(seen)
                .members().keySet().stream()
                        .filter(other -> hostOfMember(seen, other.hex()).equals(host));
        return onHost.count() > 1 ? "member " + id + " on " + host : host;
    }

    private static String hostOfMember(Fingerprint seen, String id) {
        return seen.member(id).flatMap(MemberFact::host).orElse(id);
    }
}
