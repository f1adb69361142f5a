package dev.quorate.deploy.config;

import dev.quorate.core.network.WholeFile;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.deploy.yaml.ConfigErrors;
import dev.quorate.deploy.yaml.ConfigException;
import dev.quorate.deploy.yaml.YamlDefaults;
import dev.quorate.deploy.yaml.YamlField;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads the operator's file. Bounded before anything is parsed: 256 KiB, and the levels that ConfigYamlParser allows.
/// A file with mistakes ends in one `ConfigException` that has all of them.
public final class ConfigurationFile {
    private static final int MAX_ERRORS = 50;
    public static final int MAX_FILE_BYTES = 256 * 1024;
    private static final List<String> KEYS = List.of(
            "store",
            "store-password-file",
            "store-key-file",
            "store-folder",
            "store-lease",
            "defaults",
            "clusters",
            "people",
            "policy",
            "chats",
            "witness",
            "http",
            "alertmanager",
            "heartbeat");

    private static final String CHATS_EXAMPLE = "{console: {socket: /run/quorate/chat.sock}}";

    private ConfigurationFile() {}

    public static Configuration read(Path file) {
        return readPart(file, ConfigurationFile::readAll);
    }

    /// Reads `text` as if the file had it.
    public static Configuration parse(Path file, String text) {
        return readPart(file, () -> text, ConfigurationFile::readAll);
    }

    /// Reads only the store, so that commands that read the audit record work even if other sections are unfinished.
    public static StoreSettings readStore(Path file) {
        return readPart(file, root -> StoreSection.read(root.asSection(KEYS)));
    }

    /// Reads only the console's settings, for people who may talk to the bot but must not see its secrets.
    public static ChatSettings.Console readConsole(Path file) {
        return readPart(
                file, root -> ChatsSection.readConsole(root.asSection(KEYS).require("chats", CHATS_EXAMPLE)));
    }

    /// Reads only `chats`. The other sections may be missing, and no file that they name is opened.
    public static ChatSettings readChats(Path file) {
        return parseChats(file, readText(file));
    }

    /// Reads `chats` from `text`, as if the file had it.
    public static ChatSettings parseChats(Path file, String text) {
        return readPart(
                file,
                () -> text,
                root -> root.asSection(KEYS)
                        .find("chats")
                        .map(ChatsSection::read)
                        .orElse(new ChatSettings(List.of(), Optional.empty())));
    }

    /// Returns the keys of one chat, with full paths, and with commas between the items of a list. They are empty if
    /// the file lacks that chat.
    public static Map<String, String> readChatKeys(Path file, String chat) {
        return readPart(file, root -> {
            var keys = new LinkedHashMap<String, String>();
            root.find("chats")
                    .flatMap(chats -> chats.find(chat))
                    .ifPresent(section -> section.asSection("its keys")
                            .values()
                            .forEach((key, value) ->
                                    keys.put(key.toLowerCase(Locale.ROOT), formatChatValue(key, value))));
            return keys;
        });
    }

    private static String formatChatValue(String key, YamlField value) {
        return key.toLowerCase(Locale.ROOT).endsWith("-file")
                ? value.asPath("a file").toString()
                : value.asOneOrMore("a value").stream()
                        .map(item -> item.asText("a value"))
                        .collect(Collectors.joining(","));
    }

    /// Whether the cluster lists its rooms itself, instead of taking them from `defaults`.
    public static boolean hasOwnRooms(Path file, String cluster) {
        return readPart(
                file,
                root -> root.find("clusters")
                        .flatMap(clusters -> clusters.find(cluster))
                        .flatMap(section -> section.find("rooms"))
                        .isPresent());
    }

    /// Reads only the rooms of the clusters, as they are written.
    public static List<String> readRooms(Path file) {
        return readPart(file, root -> {
            if (root.find("clusters").isEmpty()) {
                return List.of();
            }
            var clusters =
                    DefaultsSection.mergeIntoClusters(root.asSection(KEYS)).asSection("one key for each cluster");
            return clusters.values().values().stream()
                    .flatMap(cluster -> cluster.find("rooms").stream())
                    .flatMap(rooms -> rooms.asTexts("[\"console:ops\"]").stream())
                    .distinct()
                    .toList();
        });
    }

    /// True if the bot's own folder is closed to this user. Its secrets are then closed too, which is no mistake.
    public static boolean belongsToAnotherUser(Path file) {
        try {
            var folder = readStore(file).folder();
            return Files.exists(folder) && !Files.isReadable(folder);
        } catch (ConfigException _) {
            return false;
        }
    }

    private static <T> T readPart(Path file, Function<YamlField, T> reader) {
        return readPart(file, () -> readText(file), reader);
    }

    private static <T> T readPart(Path file, Supplier<String> text, Function<YamlField, T> reader) {
        try {
            var configErrors = new ConfigErrors();
            var value = configErrors.tryRead(() -> reader.apply(YamlField.root(file, text.get(), configErrors)));
            configErrors.throwIfAny();
            return value.get();
        } catch (ConfigException complaint) {
            var said = new HashSet<String>();
            throw new ConfigException(complaint.lines().stream()
                    .filter(line -> said.add(YamlDefaults.stripInheritedPath(line)))
                    .sorted(Comparator.comparingInt(ConfigurationFile::lineNumberOf))
                    .limit(MAX_ERRORS)
                    .map(TextEscaper::escapeLine)
                    .toList());
        }
    }

    private static Configuration readAll(YamlField root) {
        var top = root.asSection(KEYS);
        var configErrors = new ConfigErrors();
        var store = configErrors.tryRead(() -> StoreSection.read(top));
        var people = configErrors.tryRead(
                () -> PeopleSection.read(top.require("people", "{alice: {unix: alice, groups: [etcd-oncall]}}")));
        var merged = configErrors.tryRead(() -> DefaultsSection.mergeIntoClusters(top));
        var policy = configErrors.tryRead(() -> new PolicySection(root, people).read(top.find("policy"), merged));
        var chats = configErrors.tryRead(() -> ChatsSection.read(top.require("chats", CHATS_EXAMPLE)));
        var clusters = configErrors.tryRead(() -> ClustersSection.read(merged.get(), chats));
        var witnesses = configErrors.tryRead(() -> WitnessSection.read(top.find("witness"), chats));
        var http = configErrors.tryRead(() -> top.find("http").map(at -> HttpSection.read(at, chats, people)));
        var listens = top.find("http").isPresent();
        var watch = configErrors.tryRead(
                () -> WatchSection.read(merged.get(), clusters.get(), policy.get(), people.get(), listens));
        var paging = configErrors.tryRead(() -> PagingSection.read(top));
        configErrors.throwIfAny();
        // Comes last, because more heap does not help a file that is over another limit.
        ClustersSection.checkHeap(merged.get(), clusters.get());
        var allowAs =
                chats.get().console().filter(ChatSettings.Console::allowAs).isPresent();
        return new Configuration(
                store.get(),
                clusters.get(),
                people.get().withAllowAs(allowAs),
                policy.get(),
                chats.get(),
                witnesses.get(),
                http.get(),
                watch.get(),
                paging.get());
    }

    public static String readText(Path file) {
        if (Files.notExists(file)) {
            throw new ConfigException(
                    file + ": there is no such file; name one with --config FILE, or run `quorate init`");
        }
        if (!Files.isReadable(file)) {
            throw new ConfigException(file + ": is not readable for " + System.getProperty("user.name")
                    + "; run this as the bot's user, or change the owner of the file or its folder");
        }
        if (!Files.isRegularFile(file)) {
            throw new ConfigException(file + ": is not a file; name one with --config FILE");
        }
        WritePermissionCheck.check(file);
        try {
            return WholeFile.readText(file, MAX_FILE_BYTES);
        } catch (WholeFile.NotTextException _) {
            throw new ConfigException(file + ": is not UTF-8 text; save it as UTF-8");
        } catch (WholeFile.TooLargeException _) {
            throw new ConfigException(file + ": is larger than 256 KiB; name the configuration of Quorate");
        } catch (IOException e) {
            throw new ConfigException(file + ": cannot be read; check the disk and the file's owner");
        }
    }

    private static int lineNumberOf(String mistake) {
        var number = Pattern.compile(":(\\d{1,7}):").matcher(mistake);
        return number.find() ? Integer.parseInt(number.group(1)) : 0;
    }
}
