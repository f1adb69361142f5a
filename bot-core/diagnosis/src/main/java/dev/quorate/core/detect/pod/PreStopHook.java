package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.settings.ExecStartArguments;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the preStop hook of a pod does to its member. A script is judged by its text, and never by its name: Bitnami's
/// `prestop.sh` removes the member, and the file of that name in Milvus's image is empty.
public record PreStopHook(ObservedPod pod) {
    /// A command that waits, prints, or asks etcdctl for anything but a change of the members.
    private static final Pattern HARMLESS_COMMAND = Pattern.compile("|:|(?:\\S*/)?(?:true|sync|sleep [\\d.]+[sm]?)"
            + "|exit \\d+|set [-+][-+ a-z]+|echo(?: .*)?|(?:\\S*/)?etcdctl (?!.*member).*");

    private static final Pattern REMOVAL = Pattern.compile("member\\s+remove");

    /// Bitnami's script ends at once if this variable is on.
    private static final String SWITCH = "ETCD_DISABLE_PRESTOP";

    enum Effect {
        HARMLESS,
        REMOVES_MEMBER,
        UNKNOWN
    }

    Effect effect() {
        var words = pod.template().preStop();
        if (pod.template().findHookFile().isPresent()) {
            return findScript().map(this::judgeScript).orElse(Effect.UNKNOWN);
        }
        var text = ExecStartArguments.indexOfShellText(words);
        return judgeScript(text < 0 ? String.join(" ", words) : words.get(text));
    }

    /// Says in whole sentences why the hook may remove the member; empty if its effect is known.
    public Optional<String> findDoubt() {
        if (effect() != Effect.UNKNOWN) {
            return Optional.empty();
        }
        var hook = "etcd's preStop hook"
                + pod.template().findHookFile().map(file -> " " + file).orElse("");
        return Optional.of(
                isUnread()
                        ? "I have not read " + hook + ", so I cannot tell whether it removes a member that stops."
                        : "I cannot tell whether " + hook + " removes a member that stops.");
    }

    /// Whether it runs a file that the bot has not read, as without the Role for repairs.
    public boolean isUnread() {
        return pod.template().findHookFile().isPresent() && findScript().isEmpty();
    }

    /// Returns the command that shows what the hook runs.
    Cure show() {
        var words = "See whether the hook runs `etcdctl member remove`:";
        var running = pod.facts().isRunning() ? pod : pod.findHealthyPeer().orElse(pod);
        return pod.template()
                .findHookFile()
                .map(file -> pod.kubectl(
                        PodWork.LOOK,
                        words,
                        "exec " + running.name() + " -c " + pod.template().container() + " -- cat " + file))
                .orElseGet(() ->
                        pod.kubectl(PodWork.LOOK, words, "get pod " + pod.name() + " -o 'jsonpath={..lifecycle}'"));
    }

    /// A command that stops a running etcd also runs its hook, so the person reads an unknown one first.
    Remedy readBefore(Cure stop) {
        return findDoubt()
                .map(words -> Remedy.of(List.of(show(), stop.withPrefix("Go on only if it does not. ")))
                        .withCaution(words))
                .orElseGet(() -> Remedy.of(List.of(stop)));
    }

    /// For a bot that has the Role for repairs.
    Cure resolveDoubt() {
        return isUnread()
                ? show().withPrefix("Ask again, because the read may only have failed this time. I need `sh` in etcd's"
                        + " container for it. ")
                : turnOff();
    }

    /// The rollout that takes the hook out runs it once more in each pod. Only Bitnami's scripts are known to add
    /// their member again after that.
    Cure turnOff() {
        if (pod.template().isBitnami()) {
            return new StorageCures(pod).editChart("set removeMemberOnContainerTermination=false");
        }
        return effect() == Effect.REMOVES_MEMBER
                ? new NewStatefulSet(pod.seen()).advise().withPrefix("Taking the hook out would run it in each pod. ")
                : new StorageCures(pod)
                        .editChart("take that hook out of your chart")
                        .withPrefix("Read the hook, and go on only if it removes no member. ");
    }

    /// A container that does not run cannot be asked, but another pod of the same template has the same file.
    private Optional<String> findScript() {
        var revision = pod.facts().status().map(PodFacts.Status::revision);
        var siblings = ObservedPod.all(pod.seen())
                .filter(other ->
                        other.facts().status().map(PodFacts.Status::revision).equals(revision));
        return Stream.concat(Stream.of(pod), siblings)
                .flatMap(one -> one.facts().repair().hookScript().stream())
                .findFirst();
    }

    private Effect judgeScript(String script) {
        var lines = script.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .collect(Collectors.joining("\n"))
                .replace("\\\n", " ")
                .replaceAll("([|&])\n", "$1 ");
        var isSwitchedOff = lines.contains(SWITCH) && pod.template().isSwitchedOn(SWITCH);
        if (isSwitchedOff
                || lines.lines()
                        .takeWhile(line -> !line.matches("exit( \\d+)?"))
                        .allMatch(PreStopHook::isHarmless)) {
            return Effect.HARMLESS;
        }
        return REMOVAL.matcher(lines).find() ? Effect.REMOVES_MEMBER : Effect.UNKNOWN;
    }

    private static boolean isHarmless(String line) {
        return Stream.of("$(", "`", "<(", ">(").noneMatch(line::contains)
                && Stream.of(line.replace("2>&1", "").split("[;|&]+"))
                        .map(String::strip)
                        .allMatch(HARMLESS_COMMAND.asMatchPredicate());
    }
}
