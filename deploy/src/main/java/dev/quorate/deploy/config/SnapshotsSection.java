package dev.quorate.deploy.config;

import dev.quorate.core.command.DurationParser;
import dev.quorate.core.snapshot.ChangeLogSettings;
import dev.quorate.core.snapshot.RetentionPolicy;
import dev.quorate.core.snapshot.SnapshotSchedule;
import dev.quorate.core.text.Amounts;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.deploy.yaml.YamlField;
import dev.quorate.snapshot.AgeKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads a cluster's `snapshots`.
final class SnapshotsSection {
    private static final List<String> KEYS = List.of("every", "keep", "change-log", "drill-with", "copy-to");
    private static final List<String> COPY_TO_KEYS = List.of("folder", "s3", "key-file", "recipients");
    private static final List<String> RETENTION_TIERS =
            List.of("last", "hourly", "daily", "weekly", "monthly", "yearly");
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);
    private static final Duration MAX_INTERVAL = Duration.ofDays(7);
    private static final int DEFAULT_KEEP = 28;
    private static final int MAX_KEEP = 500;

    private static final Pattern SIZE = Pattern.compile("(?i)(\\d{1,6}(?:\\.\\d{1,3})?) *([KMGT])(iB?|B)");

    private SnapshotsSection() {}

    static SnapshotSettings read(YamlField field) {
        var section = field.asSection(KEYS);
        var keep = section.read("keep", SnapshotsSection::readKeepPolicy, RetentionPolicy.keepLast(DEFAULT_KEEP));
        var changeLog =
                section.read("change-log", SnapshotsSection::readChangeLog, Optional.<ChangeLogSettings>empty());
        var programs = section.read("drill-with", SnapshotsSection::readFolders, List.<Path>of());
        var copyTo = section.readOptional("copy-to", SnapshotsSection::readCopyTo);
        var everyField = section.require("every", "6h");
        var every = everyField.asDuration(MIN_INTERVAL, MAX_INTERVAL, "a time such as 30m, 6h or 1d, from 5s to 7d");
        return new SnapshotSettings(
                new SnapshotSchedule(every, keep, changeLog),
                programs,
                copyTo,
                DurationParser.findAmbiguity(everyField.asText("6h")));
    }

    private static RetentionPolicy readKeepPolicy(YamlField field) {
        if (!field.isSection()) {
            return RetentionPolicy.keepLast(field.asInt(1, MAX_KEEP));
        }
        var section = field.asSection(RETENTION_TIERS);
        var counts = RETENTION_TIERS.stream()
                .mapToInt(tier ->
                        section.find(tier).map(at -> at.asInt(0, MAX_KEEP)).orElse(0))
                .toArray();
        var keep = new RetentionPolicy(counts[0], counts[1], counts[2], counts[3], counts[4], counts[5]);
        if (keep.maxSnapshots() < 1 || keep.maxSnapshots() > MAX_KEEP) {
            throw section.missingKeyError("the tiers add up to " + keep.maxSnapshots() + "; keep 1 to " + MAX_KEEP
                    + " snapshots, as in {hourly: 24, daily: 7, weekly: 4}");
        }
        return keep;
    }

    private static Optional<ChangeLogSettings> readChangeLog(YamlField field) {
        if (field.isSection()) {
            var maxBytes = field.asSection(List.of("max-size"))
                    .read("max-size", SnapshotsSection::readMaxSize, ChangeLogSettings.DEFAULT.maxBytes());
            return Optional.of(new ChangeLogSettings(maxBytes));
        }
        var wanted = "true, false or {max-size: 10GiB}";
        var _ = field.asText(wanted);
        if (!field.isBoolean()) {
            throw field.error("not a boolean; write " + wanted);
        }
        return field.asBoolean() ? Optional.of(ChangeLogSettings.DEFAULT) : Optional.empty();
    }

    /// Reads `10GiB`, Kubernetes' `10Gi`, and `10GB` as a power of 1000. A bare number is refused: its unit is a
    /// guess.
    private static long readMaxSize(YamlField field) {
        var wanted = "a size such as 500MiB or 10GiB";
        var size = SIZE.matcher(field.asText(wanted));
        if (!size.matches()) {
            throw field.error("not a size with a unit; write " + wanted);
        }
        var power = "KMGT".indexOf(size.group(2).toUpperCase(Locale.ROOT)) + 1;
        var unit = Math.pow(size.group(3).equalsIgnoreCase("B") ? 1000 : 1024, power);
        var bytes = Math.round(Double.parseDouble(size.group(1)) * unit);
        if (bytes < ChangeLogSettings.MIN_BYTES) {
            throw field.error("less than " + Amounts.bytes(ChangeLogSettings.MIN_BYTES) + "; write " + wanted);
        }
        return bytes;
    }

    private static List<Path> readFolders(YamlField field) {
        var folders = new ArrayList<Path>();
        for (var item : field.asList("[/opt/etcd-3.5, /opt/etcd-3.6]")) {
            var folder = item.asPath("/opt/etcd-3.6");
            if (!Files.isDirectory(folder)) {
                throw item.error("there is no folder " + folder + "; name the folder that holds etcd and etcdctl");
            }
            folders.add(folder);
        }
        return folders;
    }

    private static SnapshotSettings.OffSiteCopy readCopyTo(YamlField field) {
        var section = field.asSection(COPY_TO_KEYS);
        if (section.find("folder").isPresent() == section.find("s3").isPresent()) {
            throw section.missingKeyError(
                    "write either folder: /mnt/backup or s3: {url: " + S3Section.EXAMPLE_URL + ", ...}");
        }
        if (section.find("key-file").isEmpty() && section.find("recipients").isEmpty()) {
            throw section.missingKeyError(
                    "copies are always encrypted; run age-keygen -o age.key, and write key-file: age.key");
        }
        return new SnapshotSettings.OffSiteCopy(
                section.find("folder")
                        .<SnapshotSettings.Target>map(
                                folder -> new SnapshotSettings.Folder(folder.asPath("/mnt/backup")))
                        .orElseGet(() -> S3Section.read(section.require("s3", "{url: " + S3Section.EXAMPLE_URL + "}"))),
                section.find("key-file").map(SnapshotsSection::readKeyFile),
                section.read("recipients", SnapshotsSection::readRecipients, List.of()));
    }

    private static SecretFile readKeyFile(YamlField field) {
        var file = SecretFile.of(field, "age.key");
        // A file that is missing or open to others is reported already.
        if (Files.isRegularFile(file.path())) {
            try {
                var _ = file.readAs(text -> AgeKeys.of(text, List.of()));
            } catch (IOException _) {
                throw field.error(file.path() + " does not contain an unencrypted age key; create one with age-keygen");
            }
        }
        return file;
    }

    private static List<String> readRecipients(YamlField field) {
        var keys = field.asTexts("[age1...]");
        try {
            var _ = AgeKeys.of("", keys);
            return keys;
        } catch (IllegalArgumentException _) {
            throw field.error("not age public keys; write what age-keygen -y prints");
        }
    }
}
