package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.versions.DroppedFlags;
import dev.quorate.core.settings.RenamedFlag;
import dev.quorate.core.settings.SettingTable;
import dev.quorate.core.settings.SettingTable.Spelling;
import dev.quorate.etcd.SettingReleases.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The table of settings gives each release the flags and keys that its real program reads, and no others.
@Tag("long")
@Tag("settings")
final class SettingTableTest {
    private static final Pattern FLAG_IN_HELP = Pattern.compile("(?m)^\\s+--([a-z0-9-]+)");
    private static final Pattern WANTED_TYPE =
            Pattern.compile("cannot unmarshal object .*? of type ([\\w.\\[\\]]*\\w)");

    @TempDir
    private Path directory;

    /// The help omits some flags, so each flag of any release is tried too.
    @ParameterizedTest
    @MethodSource("dev.quorate.etcd.SettingReleases#list")
    void it_has_the_flags_that_etcd_takes(Release release) throws IOException {
        var candidates = new TreeSet<String>();
        FLAG_IN_HELP.matcher(release.run("--help")).results().forEach(flag -> candidates.add(flag.group(1)));
        assertThat(candidates).contains("data-dir");
        SettingTable.listAll().forEach(one -> candidates.add(one.name()));

        var taken = new TreeSet<String>();
        for (var flag : candidates) {
            if (!release.run("--" + flag + "=1", "--version").contains("flag provided but not defined")) {
                taken.add(flag);
            }
        }

        assertThat(listRead(release, false)).map(Spelling::name).containsExactlyInAnyOrderElementsOf(taken);
    }

    /// etcd ignores an unknown key. For a known one with a mapping as its value, it names the type that it wants.
    @ParameterizedTest
    @MethodSource("dev.quorate.etcd.SettingReleases#list")
    void it_has_the_keys_that_etcd_reads_with_their_types(Release release) throws IOException {
        var read = new TreeMap<String, String>();
        for (var key :
                SettingTable.listAll().stream().map(Spelling::name).distinct().toList()) {
            var wanted = WANTED_TYPE.matcher(release.run("--config-file=" + writeMapping(key)));
            if (wanted.find()) {
                read.put(key, toKind(wanted.group(1)));
            }
        }

        var listed = new TreeMap<String, String>();
        listRead(release, true)
                .forEach(key -> listed.put(
                        key.name(), key.isList() ? "LIST" : key.kind().name()));
        assertThat(listed).containsExactlyInAnyOrderEntriesOf(read);
    }

    @ParameterizedTest
    @MethodSource("dev.quorate.etcd.SettingReleases#list")
    void etcd_takes_the_successor_of_each_flag_that_it_has_dropped(Release release) throws IOException {
        for (var flag : RenamedFlag.ALL) {
            if (DroppedFlags.of(flag.name(), release.version()).isPresent()) {
                var successor = flag.isGate()
                        ? "--feature-gates=" + flag.successor() + "=true"
                        : "--" + flag.successor() + "=0";
                assertThat(release.run(successor, "--version")).as(successor).contains("etcd Version");
            }
        }
    }

    /// With this data directory, etcd ends before it listens.
    private Path writeMapping(String key) throws IOException {
        var dataDir = key.equals("data-dir") ? "" : "data-dir: /dev/null/none\n";
        return Files.writeString(directory.resolve("etcd.yml"), dataDir + key.replace(".", ":\n  ") + ": {a: 1}\n");
    }

    private static String toKind(String goType) {
        return switch (goType) {
            case "bool" -> "SWITCH";
            case "uint", "uint32", "uint64" -> "COUNT";
            case "int", "int64" -> "INTEGER";
            case "time.Duration" -> "DURATION";
            case "[]string" -> "LIST";
            default -> "TEXT";
        };
    }

    private static List<Spelling> listRead(Release release, boolean isKey) {
        return SettingTable.listAll().stream()
                .filter(one -> one.isKey() == isKey && one.isReadBy(release.toString()))
                .toList();
    }
}
