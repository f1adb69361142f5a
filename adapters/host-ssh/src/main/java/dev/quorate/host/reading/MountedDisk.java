package dev.quorate.host.reading;

import dev.quorate.core.cluster.hosts.MountAtBoot.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// What is mounted at a mount point now. It tells whether an entry names the same, and how an entry would name it.
///
/// - `root`: the directory of the file system that is mounted. It is not `/` for a bind mount or a btrfs subvolume
/// - `facts`: the mount's section in the report of examine.sh
record MountedDisk(String source, String type, String root, List<String> options, ScriptOutput facts) {
    /// In the order of lsblk's last columns.
    private static final List<String> TAGS = List.of("UUID", "LABEL", "PARTUUID", "PARTLABEL");

    private static final Pattern TAG = Pattern.compile("(?:/dev/disk/by-)?((?i:(?:part)?(?:uuid|label)))[=/](.+)");

    /// The options that fit every file system.
    private static final Pattern COMMON_OPTION =
            Pattern.compile("nofail|_netdev|no(atime|diratime|dev|suid|exec)|x-systemd\\..*");

    /// The options that choose what is mounted, and whether.
    private static final Pattern CHOOSING_OPTION = Pattern.compile("noauto|r?bind|loop|subvol(id)?=.*");

    /// A line of lsblk. `kind` is such as `part` or `crypt`, and `type` that of the file system.
    private record Device(String name, String kind, String type, List<String> tags) {
        String uuid() {
            return tags.getFirst();
        }

        /// A btrfs file system can span several devices.
        String fileSystem() {
            return type.equals("btrfs") ? uuid() : name;
        }
    }

    /// What to write into an entry.
    record Settings(String source, String type, String options) {}

    static Optional<MountedDisk> parse(ScriptOutput facts) {
        var words = List.of(facts.text("mounted").split(" ", -1));
        return words.size() == 4
                ? Optional.of(new MountedDisk(
                        words.get(0),
                        words.get(1),
                        words.get(2),
                        List.of(words.get(3).split(",", -1)),
                        facts))
                : Optional.empty();
    }

    /// Returns MOUNTED, OTHER_DISK, AMBIGUOUS or UNCONFIRMED.
    Outcome compareWith(MountEntry entry) {
        // The script does not decode an escape such as \040.
        if (entry.source().contains("\\0")) {
            return Outcome.UNCONFIRMED;
        }
        if (entry.isBind()) {
            return compare(facts.text("source-inode"), facts.text("inode"));
        }
        var outcome = compareSource(entry);
        if (outcome != Outcome.MOUNTED) {
            return outcome;
        }
        if (!entry.type().equals("auto") && source.startsWith("/dev/") && !isMountableAs(entry.type())) {
            return Outcome.OTHER_DISK;
        }
        return type.equals("btrfs") ? compareSubvolume(entry) : compare("/", root);
    }

    private boolean isMountableAs(String types) {
        return List.of(types.split(",", -1)).contains(type) || (types.startsWith("ext") && type.startsWith("ext"));
    }

    private Outcome compareSource(MountEntry entry) {
        var tag = TAG.matcher(entry.source());
        if (!source.startsWith("/dev/")) {
            if (tag.matches() || entry.source().startsWith("/dev/")) {
                return Outcome.OTHER_DISK;
            }
            // A server can have several names.
            return trimSlashes(entry.source()).equals(trimSlashes(source)) ? Outcome.MOUNTED : Outcome.UNCONFIRMED;
        }
        if (facts.has("backing-file") && !tag.matches() && !entry.source().startsWith("/dev/")) {
            return compare(facts.text("resolved"), facts.text("backing-file"));
        }
        var own = findOwnDevice();
        var outcome = tag.matches()
                ? own.map(device -> compareTag(device, tag.group(1), tag.group(2)))
                        .orElse(Outcome.UNCONFIRMED)
                : comparePath(own);
        return outcome == Outcome.MOUNTED && isSetUpByHand() ? Outcome.UNCONFIRMED : outcome;
    }

    private Outcome compareTag(Device own, String tag, String value) {
        var column = TAGS.indexOf(tag.toUpperCase(Locale.ROOT));
        var named = listDevices().stream()
                // The disks of a RAID and the paths of a multipath device have other types.
                .filter(device -> device.tags().get(column).equals(value)
                        && !device.type().endsWith("_member"))
                .map(Device::fileSystem)
                .distinct()
                .toList();
        if (!named.contains(own.fileSystem())) {
            return Outcome.OTHER_DISK;
        }
        return named.size() > 1 ? Outcome.AMBIGUOUS : Outcome.MOUNTED;
    }

    private Outcome comparePath(Optional<Device> own) {
        var named = findDevice(facts.text("resolved"));
        return own.isPresent() && named.isPresent()
                ? compare(named.get().fileSystem(), own.get().fileSystem())
                : compare(facts.text("resolved"), facts.text("device"));
    }

    private Outcome compareSubvolume(MountEntry entry) {
        var subvolume = entry.option("subvol");
        if (subvolume.isPresent()) {
            return compare("/" + trimSlashes(subvolume.get()), root);
        }
        var id = entry.option("subvolid").orElse(facts.text("default-subvolume"));
        return isBind()
                ? Outcome.OTHER_DISK
                : compare(id, MountEntry.findOption(options, "subvolid").orElse(""));
    }

    private static Outcome compare(String configured, String present) {
        if (configured.isEmpty() || present.isEmpty()) {
            return Outcome.UNCONFIRMED;
        }
        return configured.equals(present) ? Outcome.MOUNTED : Outcome.OTHER_DISK;
    }

    /// Whether the device itself may be missing after a boot.
    private boolean isSetUpByHand() {
        return facts.has("backing-file")
                || (findOwnDevice().filter(own -> own.kind().equals("crypt")).isPresent() && !facts.has("crypttab"));
    }

    private boolean isBind() {
        return !root.equals(MountEntry.findOption(options, "subvol").orElse("/"));
    }

    String describe() {
        if (isBind() && !facts.text("origin").isEmpty()) {
            return facts.text("origin");
        }
        return source
                + (root.equals("/") ? "" : "[" + root + "]")
                + (source.startsWith("/dev/") ? " (" + type + ")" : "");
    }

    /// Keeps the options of the `old` entry that still fit. Empty for a network file system, whose options may be
    /// secret.
    Optional<Settings> toSettings(Optional<MountEntry> old) {
        var isSameType = old.filter(entry -> entry.type().equals(type)).isPresent() && !isBind();
        var kept = new ArrayList<>(old.map(MountEntry::options).orElse(List.of()));
        kept.removeIf(option -> isSameType
                ? CHOOSING_OPTION.matcher(option).matches()
                : !COMMON_OPTION.matcher(option).matches());
        if (isBind()) {
            kept.addFirst("bind");
            return facts.value("origin")
                    .filter(origin -> !origin.isEmpty())
                    .map(origin -> new Settings(origin, "none", String.join(",", kept)));
        }
        if (type.equals("btrfs")) {
            kept.add("subvol=" + root);
        }
        if (facts.has("backing-file")) {
            kept.add("loop");
        }
        return facts.value("backing-file")
                .or(this::findLastingName)
                .map(name -> new Settings(name, type, kept.isEmpty() ? "defaults" : String.join(",", kept)));
    }

    /// A name such as /dev/sdb1 can change with a boot, and a disk that was cloned shares its UUID.
    private Optional<String> findLastingName() {
        if (source.startsWith("/dev/mapper/")) {
            return Optional.of(source);
        }
        return findOwnDevice()
                .filter(own -> !own.uuid().isEmpty() && compareTag(own, "UUID", own.uuid()) == Outcome.MOUNTED)
                .map(own -> "UUID=" + own.uuid())
                .or(() -> facts.value("id").filter(link -> !link.isEmpty()));
    }

    private Optional<Device> findOwnDevice() {
        return findDevice(facts.text("device"));
    }

    /// Without udev or access to the device, lsblk has no type and no tags.
    private Optional<Device> findDevice(String path) {
        return listDevices().stream()
                .filter(device ->
                        path.equals("/dev/" + device.name()) && !device.type().isEmpty())
                .findFirst();
    }

    private List<Device> listDevices() {
        return facts.text("devices")
                .lines()
                .map(line -> List.of(line.split(" ", -1)))
                .filter(words -> words.size() == 3 + TAGS.size())
                .map(words -> new Device(words.get(0), words.get(1), words.get(2), words.subList(3, words.size())))
                .toList();
    }

    private static String trimSlashes(String path) {
        return path.replaceAll("^/+|/+$", "");
    }
}
