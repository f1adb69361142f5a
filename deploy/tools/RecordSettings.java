import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Prints the table of etcd's settings, from the tags of a clone of etcd's repository:
///
///     java deploy/tools/RecordSettings.java CLONE >bot-core/model/src/main/resources/dev/quorate/core/settings/table.txt
///
/// It reads the source, because `etcd --help` omits some flags and all keys, and because patch releases add both.
/// `SettingTableTest` compares the result with the real programs.
final class RecordSettings {
    private static final Pattern FLAG = Pattern.compile("(?s)fs\\.(\\w*)Var\\(.{1,250}?,\\s*\"([a-z0-9-]+)\",");
    private static final Pattern CALL_WITH_TEXT = Pattern.compile("\\(\\s*\"[^\"]*\"(, \"[^\"]*\")?\\)");
    private static final Pattern STRUCT = Pattern.compile("(?s)type (\\w+) struct \\{(.*?)\n}");
    private static final Pattern KEY = Pattern.compile("(\\S+) +`json:\"([a-z][\\w-]*)");

    private RecordSettings() {}

    public static void main(String[] arguments) throws IOException {
        var clone = arguments[0];
        var releases = git(clone, "tag", "--sort=version:refname")
                .lines()
                .filter(tag -> tag.matches("v(2\\.3|3\\.\\d+)\\.\\d+"))
                .map(tag -> tag.substring(1))
                .toList();
        var rows = new TreeMap<String, Set<String>>();
        var newest = new TreeMap<String, String>();
        for (var release : releases) {
            newest.put(release.replaceFirst("\\.\\d+$", ""), release);
            for (var row : listRows(readSource(clone, release))) {
                rows.computeIfAbsent(row, _ -> new HashSet<>()).add(release);
            }
        }
        System.out.println(
                "# Written by deploy/tools/RecordSettings.java. A row has a setting, one of its flags or keys,");
        System.out.println("# the kind of value, and the releases that read it. A range excludes its end.");
        System.out.println("newest " + String.join(" ", newest.values()));
        rows.forEach((row, having) -> {
            if (having.stream().anyMatch(release -> release.startsWith("3."))) {
                System.out.println(row + " " + formatRanges(releases, having));
            }
        });
    }

    private static String readSource(String clone, String release) throws IOException {
        var source = new StringBuilder();
        for (var file : List.of("etcdmain/config.go", "embed/config.go")) {
            source.append(git(clone, "show", "v" + release + ":" + file));
            source.append(git(clone, "show", "v" + release + ":server/" + file));
        }
        return source.toString();
    }

    private static List<String> listRows(String source) {
        var flags = new TreeMap<String, String>();
        FLAG.matcher(CALL_WITH_TEXT.matcher(source).replaceAll("()"))
                .results()
                .forEach(flag -> flags.put(flag.group(2), flag.group(1)));
        // These two are not declared like the others.
        flags.computeIfPresent("max-concurrent-streams", (_, _) -> "uint32");
        if (source.contains("AddFlag(fs, ServerFeatureGateFlagName)")) {
            flags.put("feature-gates", "string");
        }
        var rows = new ArrayList<String>();
        flags.forEach((flag, type) -> rows.add(toSetting(flag) + " --" + flag + " " + toKind(type)));
        var settings = flags.keySet().stream().map(RecordSettings::toSetting).toList();
        listKeys(source).forEach((key, type) -> {
            if (settings.contains(toSetting(key))) {
                rows.add(toSetting(key) + " " + key + " " + toKind(type));
            }
        });
        return rows;
    }

    /// Returns the Go type of each key. A key in a block is written as `block.key`.
    private static Map<String, String> listKeys(String source) {
        var keys = new TreeMap<String, String>();
        for (var struct : STRUCT.matcher(source).results().toList()) {
            var blocks = struct.group(1).equals("securityConfig")
                    ? List.of("client-transport-security.", "peer-transport-security.")
                    : List.of("");
            for (var key : KEY.matcher(struct.group(2)).results().toList()) {
                blocks.forEach(block -> keys.put(block + key.group(2), key.group(1)));
            }
        }
        if (keys.containsKey("socket-options")) {
            keys.putAll(Map.of("socket-options.reuse-port", "bool", "socket-options.reuse-address", "bool"));
        }
        return keys;
    }

    private static String toSetting(String name) {
        return name.replaceFirst("^experimental-", "")
                .replace("catch-up", "catchup")
                .replace("-transport-security.allowed-", "-cert-allowed-")
                .replace("client-transport-security.", "")
                .replace("peer-transport-security.", "peer-")
                .replace("socket-options.", "socket-");
    }

    private static String toKind(String goType) {
        return switch (goType) {
            case "Bool", "bool" -> "SWITCH";
            case "Uint", "Uint64", "uint", "uint32", "uint64" -> "COUNT";
            case "Int", "Int64", "int", "int64" -> "INTEGER";
            case "Duration", "time.Duration" -> "DURATION";
            case "[]string" -> "LIST";
            default -> "TEXT";
        };
    }

    private static String formatRanges(List<String> releases, Set<String> having) {
        var ranges = new StringBuilder();
        var isOpen = false;
        for (var release : releases) {
            if (having.contains(release) != isOpen) {
                ranges.append(isOpen ? release + " " : release + "..");
                isOpen = !isOpen;
            }
        }
        return ranges.toString().strip();
    }

    /// Returns an empty text for a file that the release lacks.
    private static String git(String clone, String... arguments) throws IOException {
        var command = Stream.concat(Stream.of("git", "-C", clone), Arrays.stream(arguments));
        var process = new ProcessBuilder(command.toList())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (var out = process.getInputStream()) {
            return new String(out.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
