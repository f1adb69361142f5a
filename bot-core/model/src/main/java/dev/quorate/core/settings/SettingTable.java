package dev.quorate.core.settings;

import dev.quorate.core.file.ResourceText;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The one answer to "which settings has this release, and under which names?". `deploy/tools/RecordSettings.java`
/// writes its rows from the source of each release. A release is written as `3.5.16`.
public final class SettingTable {
    private static final List<List<String>> LINES = readLines();
    private static final List<String> NEWEST_RELEASES =
            LINES.getFirst().stream().skip(1).toList();
    private static final List<Spelling> ALL = LINES.stream()
            .skip(1)
            .map(Spelling::parse)
            .sorted(Comparator.comparing(Spelling::isExperimental))
            .toList();

    private SettingTable() {}

    /// One way to write a setting.
    ///
    /// - `setting`: its flag without dashes and without `experimental-`
    /// - `name`: the flag without dashes, or with `isKey` the key of the configuration file, as in `block.key`
    /// - `ranges`: the releases that read it
    public record Spelling(
            String setting, String name, boolean isKey, FlagKind kind, boolean isList, List<Range> ranges) {
        public Spelling {
            ranges = List.copyOf(ranges);
        }

        private static Spelling parse(List<String> words) {
            var name = words.get(1);
            var isList = words.get(2).equals("LIST");
            return new Spelling(
                    words.getFirst(),
                    name.replaceFirst("^--", ""),
                    !name.startsWith("--"),
                    isList ? FlagKind.TEXT : FlagKind.valueOf(words.get(2)),
                    isList,
                    words.stream().skip(3).map(Range::parse).toList());
        }

        public boolean isReadBy(String release) {
            return ranges.stream()
                    .anyMatch(range -> !isBefore(release, range.first())
                            && range.end().stream().allMatch(end -> isBefore(release, end)));
        }

        boolean isExperimental() {
            return name.startsWith("experimental-");
        }

        /// Returns the release from which on etcd lacks it for good.
        Optional<String> findRemoval() {
            return ranges.getLast().end();
        }
    }

    /// `end` is the first release that does not belong to it.
    public record Range(String first, Optional<String> end) {
        private static Range parse(String text) {
            var ends = text.split("\\.\\.", -1);
            return new Range(ends[0], Optional.of(ends[1]).filter(end -> !end.isEmpty()));
        }
    }

    /// Those with `experimental-` come last.
    public static List<Spelling> listAll() {
        return ALL;
    }

    /// Returns the flags or the keys of a setting in all releases.
    static List<Spelling> listSpellings(String setting, boolean isKey) {
        return ALL.stream()
                .filter(one -> one.setting().equals(setting) && one.isKey() == isKey)
                .toList();
    }

    /// Returns the setting that a key of the configuration file stands for.
    public static Optional<String> findSettingOfKey(String key) {
        return ALL.stream()
                .filter(one -> one.isKey() && one.name().equals(key))
                .map(Spelling::setting)
                .findFirst();
    }

    /// Whether the table has seen this release. A later one may have more settings.
    static boolean covers(String release) {
        var minor = release.replaceFirst("\\d+$", "");
        return NEWEST_RELEASES.stream().anyMatch(newest -> newest.startsWith(minor) && !isBefore(newest, release));
    }

    static boolean isBefore(String release, String other) {
        return toNumber(release) < toNumber(other);
    }

    private static long toNumber(String release) {
        return Stream.of(release.split("\\.", -1))
                .mapToLong(Long::parseLong)
                .reduce(0, (number, part) -> number * 1_000_000 + part);
    }

    private static List<List<String>> readLines() {
        return ResourceText.read(SettingTable.class, "table.txt")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> List.of(line.split(" ", -1)))
                .toList();
    }
}
