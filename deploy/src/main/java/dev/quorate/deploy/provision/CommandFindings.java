package dev.quorate.deploy.provision;

import dev.quorate.deploy.check.CheckLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which commands the unit runs: etcd once, with arguments that count and data that stays, and nothing that deletes.
record CommandFindings(HostUnit unit, Computed computed, Settings settings) {
    private static final Set<String> DELETING = Set.of("rm", "rmdir", "unlink", "shred", "wipefs", "truncate");
    private static final Set<String> SHELLS = Set.of("sh", "bash", "dash", "env", "sudo");
    private static final Pattern DELETES =
            Pattern.compile("(?<!docker |podman |container |-)\\b(rm|rmdir|unlink|shred|wipefs)\\s|\\s-delete\\b");
    /// What an earlier start has left, as in the units of `podman generate systemd`.
    private static final Pattern OF_RUNTIME = Pattern.compile("\\S+[.-](ctr-id|cid|pid|sock|uuid)");

    List<CheckLine> list() {
        var findings = new ArrayList<CheckLine>();
        if (!unit.isWhole()) {
            findings.addAll(withoutReset());
        }
        if (computed.starts().size() > 1) {
            findings.add(CheckLine.fail(
                    unit.label() + ": ExecStart= appears " + computed.starts().size()
                            + " times, and systemd refuses such a unit",
                    "keep one, and write an empty ExecStart= before it"));
        }
        unit.read()
                .forEach(part -> part.text().entries().stream()
                        .filter(entry -> entry.section().equals("Service")
                                && entry.key().startsWith("Exec")
                                && deletes(entry.value()))
                        .forEach(entry -> findings.add(deletion(part, entry))));
        settings.flags().values().keySet().stream()
                .filter(flag -> flag.contains(" "))
                .forEach(flag -> findings.add(CheckLine.fail(
                        unit.label() + ": `--" + flag + "` is a single argument, and etcd refuses to start with it",
                        "write --" + flag.replaceFirst(" +", "="))));
        Stream.of("data-dir", "wal-dir")
                .flatMap(setting -> unmounted(setting).stream())
                .forEach(findings::add);
        computed.starts().stream()
                .filter(words -> words.stream().limit(2).anyMatch(word -> word.matches("[^-]\\S* .*--\\w.*")))
                .forEach(_ -> findings.add(CheckLine.fail(
                        unit.label() + ": the whole command is in quotes, so systemd reads it as one word",
                        "remove the quotes")));
        ignored().ifPresent(findings::add);
        return findings;
    }

    private Optional<CheckLine> unmounted(String setting) {
        return computed.container()
                .flatMap(container -> settings.value(setting)
                        .filter(path -> path.startsWith("/") && settings.isKnown(setting))
                        .filter(path -> container.onHost(path).isEmpty()))
                .map(path -> CheckLine.fail(
                        unit.label() + ": " + path
                                + " is not on a volume, so the data is lost when the container is removed",
                        "mount a volume there; in a running cluster, say `save snapshot` first and replace one"
                                + " member at a time"));
    }

    private Optional<CheckLine> ignored() {
        var others = Stream.of("name", "data-dir", "initial-cluster", "initial-cluster-state")
                .filter(settings::has)
                .map(settings::written)
                .collect(Collectors.joining(", "));
        return settings.value("config-file")
                .filter(_ -> !others.isEmpty())
                .map(path -> CheckLine.warn(
                        unit.label() + ": etcd reads " + path + " alone, and ignores " + others, "write them there"));
    }

    private List<CheckLine> withoutReset() {
        return unit.read().stream()
                .filter(part -> !part.text().all("ExecStart").isEmpty())
                .findFirst()
                .filter(part -> !part.text().all("ExecStart").getFirst().value().isEmpty())
                .map(part -> CheckLine.fail(
                        part.at(part.text().all("ExecStart").getFirst())
                                + ": the unit's own ExecStart= stays beside this one, and systemd refuses a unit with"
                                + " two",
                        "write an empty ExecStart= in the line above"))
                .stream()
                .toList();
    }

    private static boolean deletes(String command) {
        var words = Words.ofCommand(command).words();
        if (words.isEmpty()) {
            return false;
        }
        if (words.stream()
                .skip(1)
                .allMatch(
                        word -> word.startsWith("-") || OF_RUNTIME.matcher(word).matches())) {
            return false;
        }
        var program = Computed.program(words.getFirst());
        var name = program.substring(program.lastIndexOf('/') + 1);
        return DELETING.contains(name)
                || (SHELLS.contains(name)
                        && DELETES.matcher(String.join(" ", words)).find())
                || (name.equals("find") && words.contains("-delete"));
    }

    /// Deleting a proxy's directory is only a warning, because it holds no data. All other etcd directories do.
    private static CheckLine deletion(Part part, UnitText.Entry entry) {
        var what = part.at(entry) + ": " + entry.key() + " deletes files at every start";
        var words = Words.ofCommand(entry.value()).words();
        return words.getLast().endsWith("/proxy") && words.stream().noneMatch(word -> word.contains("/member"))
                ? CheckLine.warn(what, "remove the line once the member has started")
                : CheckLine.fail(
                        what + ". A member that votes after losing its log can make the cluster lose writes",
                        "remove the line; a plan sets data aside once, and can put it back");
    }
}
