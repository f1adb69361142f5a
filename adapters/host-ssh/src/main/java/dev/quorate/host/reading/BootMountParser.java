package dev.quorate.host.reading;

import dev.quorate.core.cluster.hosts.BootFacts;
import dev.quorate.core.cluster.hosts.MountAtBoot;
import dev.quorate.core.cluster.hosts.MountAtBoot.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Decides from one mount's section in the report of examine.sh what the next boot would mount there.
///
/// The files on the disk count, and not what systemd has loaded. That a unit requires a mount can start an entry, but
/// is none itself: systemd lists such a dependency for a mount by hand too.
record BootMountParser(String mountPoint, ScriptOutput facts) {
    /// What can stand in a sentence of ours, or in a line that people copy.
    private static final String PLAIN_CHARACTERS = "\\w ./:=,@+()\\[\\]\\\\-";

    private static final Pattern PLAIN = Pattern.compile("[" + PLAIN_CHARACTERS + "]{1,400}");

    BootFacts.Mount parse() {
        // The time is printed last, so a section that has it is complete.
        var since = facts.text("mounted-since");
        var disk = MountedDisk.parse(facts);
        if (!since.matches("\\d{1,11}") || disk.isEmpty()) {
            return new BootFacts.Mount(mountPoint, Instant.EPOCH, MountAtBoot.of(Outcome.NOT_READ));
        }
        return new BootFacts.Mount(mountPoint, Instant.ofEpochSecond(Long.parseLong(since)), judge(disk.get()));
    }

    private MountAtBoot judge(MountedDisk disk) {
        if (facts.has("masked")) {
            return new MountAtBoot(Outcome.MASKED, clean(facts.text("masked")), 0, "", "", List.of());
        }
        var entry = findEntry(facts.has("unit") ? "unit" : "fstab");
        if (entry.isPresent()) {
            var outcome = disk.compareWith(entry.get());
            return describe(outcome == Outcome.MOUNTED ? judgeStart() : outcome, entry, disk);
        }
        if (facts.has("unit")) {
            return MountAtBoot.of(Outcome.NOT_READ);
        }
        if (isMountedWithoutEntry()) {
            return describe(Outcome.MOUNTED, entry, disk);
        }
        var commented = findEntry("commented");
        if (commented.isPresent() || property("SourcePath").equals(MountAtBoot.FSTAB)) {
            return describe(Outcome.REMOVED, commented, disk);
        }
        return describe(
                property("FragmentPath").startsWith("/run/") ? Outcome.RUNTIME_UNIT : Outcome.NO_ENTRY, entry, disk);
    }

    /// Whether a boot starts the entry. An empty state is that of a unit about which systemd has not answered.
    private Outcome judgeStart() {
        var dependents = facts.values("needed-by");
        if (findEntry("fstab").filter(MountEntry::isAutomatic).isPresent()
                || facts.has("linked")
                || dependents.contains("enabled")
                || dependents.contains("generated")) {
            return Outcome.MOUNTED;
        }
        return dependents.contains("") || dependents.contains("static") ? Outcome.UNCONFIRMED : Outcome.NOT_WANTED;
    }

    /// ZFS has its own list. A generator makes its units again at every boot, as for a partition that GPT marks.
    private boolean isMountedWithoutEntry() {
        var isGenerated = property("FragmentPath").startsWith("/run/systemd/generator")
                && !property("SourcePath").equals(MountAtBoot.FSTAB)
                && !(property("WantedBy") + property("RequiredBy") + property("TriggeredBy")).isEmpty();
        return isGenerated || facts.text("zfs").lines().toList().equals(List.of("on", mountPoint, "enabled"));
    }

    private MountAtBoot describe(Outcome outcome, Optional<MountEntry> entry, MountedDisk disk) {
        var file = entry.map(MountEntry::file).orElse(MountAtBoot.FSTAB);
        var correction = disk.toSettings(entry)
                .filter(_ -> outcome != Outcome.UNCONFIRMED)
                .map(settings -> toLines(settings, file))
                .filter(lines ->
                        lines.stream().allMatch(PLAIN.asMatchPredicate().and(line -> !line.contains("\\"))));
        return new MountAtBoot(
                outcome,
                clean(file),
                entry.map(MountEntry::line).orElse(0),
                clean(entry.map(named -> describeSource(named, disk)).orElse("")),
                clean(disk.describe()),
                correction.orElse(List.of()));
    }

    /// The device alone may be the right one.
    private static String describeSource(MountEntry entry, MountedDisk disk) {
        var subvolume = entry.option("subvol").or(() -> entry.option("subvolid"));
        var hasOtherType = !entry.isBind() && !List.of("auto", disk.type()).contains(entry.type());
        return entry.source()
                + subvolume.map(name -> "[" + name + "]").orElse("")
                + (hasOtherType ? " (" + entry.type() + ")" : "");
    }

    private List<String> toLines(MountedDisk.Settings settings, String file) {
        if (!file.equals(MountAtBoot.FSTAB)) {
            var what = settings.source().replaceFirst("^UUID=", "/dev/disk/by-uuid/");
            return List.of("What=" + what, "Type=" + settings.type(), "Options=" + settings.options());
        }
        var fsckPass = settings.type().startsWith("ext") ? "2" : "0";
        return List.of(
                String.join(" ", settings.source(), mountPoint, settings.type(), settings.options(), "0", fsckPass));
    }

    private Optional<MountEntry> findEntry(String key) {
        return MountEntry.parse(facts.text(key), MountAtBoot.FSTAB);
    }

    private String property(String name) {
        return ScriptOutput.findAfterPrefix(facts.text("shown").lines(), name + "=");
    }

    /// The source of a network file system can have a login before the server's name.
    private static String clean(String text) {
        var plain = text.replaceFirst("[^/:]*:[^/@]*@", "").replaceAll("[^" + PLAIN_CHARACTERS + "]", "?");
        return plain.substring(0, Math.min(plain.length(), 400));
    }
}
