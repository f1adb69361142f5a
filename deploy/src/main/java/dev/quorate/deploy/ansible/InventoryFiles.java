package dev.quorate.deploy.ansible;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.network.WholeFile;
import dev.quorate.deploy.yaml.PasteDamageCheck;
import dev.quorate.deploy.yaml.ThirdPartyYamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The files of one inventory: a file or a folder, and the `group_vars` and `host_vars` beside it.
final class InventoryFiles {
    private static final int MAX_FILE_BYTES = 8 << 20;
    private static final int MAX_FILES = 5000;
    private static final String VAULT_HEADER = "$ANSIBLE_VAULT;";
    private static final List<String> EXTENSIONS = List.of("", ".yml", ".yaml", ".json");
    private static final Pattern IGNORED_FILES = Pattern.compile(
            "\\..*|(host|group)_vars|vars_plugins|.*(~|\\.(pyc|pyo|swp|bak|rpm|md|txt|rst|orig|cfg|retry))");
    private static final Pattern YAML_OR_JSON = Pattern.compile("(?m)^ *+(?:\\{|[\\w\"'.-]++:(?:\\s|$))");
    private static final Pattern VARIABLE_FILES = Pattern.compile("[^.]*[^.~]|[^.].*\\.(yml|yaml|json)");

    private final Path source;
    private final InventoryGroups groups = new InventoryGroups();
    private final Set<String> skipReasons = new LinkedHashSet<>();
    private final Map<Path, Map<String, JsonNode>> variables = new HashMap<>();
    private int fileCount;

    InventoryFiles(Path source) throws InventoryException {
        this.source = source;
        if (!Files.isDirectory(source)) {
            readInventoryFile(source);
            return;
        }
        var files = listFilesBelow(source, IGNORED_FILES.asMatchPredicate().negate());
        Predicate<Path> isIni = file -> fileName(file).endsWith(".ini");
        readAll(files.stream().filter(isIni.negate()).toList());
        // Ansible before 2.19 passes over *.ini in a folder. Where there is nothing else, they must be meant.
        if (!groups.hasHosts()) {
            readAll(files.stream().filter(isIni).toList());
        }
    }

    InventoryGroups groups() {
        return groups;
    }

    /// Why files were left out, a sentence for each.
    List<String> skippedFileReasons() {
        return List.copyOf(skipReasons);
    }

    /// All variables of a host, by Ansible's precedence.
    Map<String, JsonNode> variablesOf(String host) throws InventoryException {
        var all = new HashMap<String, JsonNode>();
        var names = groups.groupsOf(host);
        names.forEach(group -> all.putAll(groups.groupVariables(group)));
        for (var group : names) {
            all.putAll(readVariableFiles("group_vars", group));
        }
        all.putAll(groups.hostVariables(host));
        all.putAll(readVariableFiles("host_vars", host));
        return all;
    }

    /// Ansible also goes on after a file of a folder that is no inventory.
    private void readAll(List<Path> files) {
        for (var file : files) {
            try {
                readInventoryFile(file);
            } catch (InventoryException e) {
                skipReasons.add(e.line());
            }
        }
    }

    private void readInventoryFile(Path file) throws InventoryException {
        var text = readText(file);
        if (text.startsWith("#!") && Files.isExecutable(file)) {
            throw needsAnsibleError(file, "is a program");
        }
        if (text.startsWith(VAULT_HEADER) || fileName(file).endsWith(".toml")) {
            throw needsAnsibleError(file, text.startsWith(VAULT_HEADER) ? "is encrypted" : "is TOML");
        }
        var pasted = PasteDamageCheck.findPasteFlaw(text);
        if (pasted.isPresent()) {
            throw errorForFlaw(file, pasted.get());
        }
        var yaml = fileName(file).matches(".*\\.(ya?ml|json)");
        if (YAML_OR_JSON.matcher(text).find() || (yaml && !IniInventoryReader.hasSection(text))) {
            new YamlInventoryReader(file, groups).read(parseTree(file, text));
        } else {
            IniInventoryReader.read(file, text, groups);
        }
    }

    /// The first of NAME, NAME.yml, NAME.yaml and NAME.json counts. It may be a folder.
    private Map<String, JsonNode> readVariableFiles(String folder, String name) throws InventoryException {
        if (!name.matches("[^/\\x00.][^/\\x00]*")) {
            return Map.of();
        }
        var place = Files.isDirectory(source) ? source.resolve(folder) : source.resolveSibling(folder);
        var found = EXTENSIONS.stream()
                .map(ending -> place.resolve(name + ending))
                .filter(Files::exists)
                .findFirst();
        if (found.isEmpty()) {
            return Map.of();
        }
        var known = variables.get(found.get());
        if (known != null) {
            return known;
        }
        var all = new HashMap<String, JsonNode>();
        var path = found.get();
        var files = Files.isDirectory(path) ? listFilesBelow(path, VARIABLE_FILES.asMatchPredicate()) : List.of(path);
        for (var file : files) {
            all.putAll(readVariables(file));
        }
        variables.put(path, all);
        return all;
    }

    private Map<String, JsonNode> readVariables(Path file) throws InventoryException {
        var text = readText(file);
        if (text.startsWith(VAULT_HEADER)) {
            skipReasons.add(file + " is encrypted, so I did not read it.");
            return Map.of();
        }
        var root = parseTree(file, text);
        if (!root.isObject() && !root.isMissingNode() && !root.isNull()) {
            throw new InventoryException(file + " is not a mapping of variables. Write NAME: VALUE, not NAME=VALUE.");
        }
        return YamlInventoryReader.toMap(root);
    }

    private List<Path> listFilesBelow(Path folder, Predicate<String> wanted) throws InventoryException {
        var files = new ArrayList<Path>();
        try (var entries = Files.list(folder)) {
            var chosen = entries.filter(one -> wanted.test(fileName(one))).limit(MAX_FILES + 1);
            for (var entry : chosen.sorted().toList()) {
                if (++fileCount > MAX_FILES) {
                    throw new InventoryException(
                            source + " has more than " + MAX_FILES + " files. Name the file that lists the hosts.");
                }
                files.addAll(Files.isDirectory(entry) ? listFilesBelow(entry, wanted) : List.of(entry));
            }
        } catch (IOException _) {
            throw new InventoryException(folder + " cannot be read. Check its owner and mode, or use sudo.");
        }
        return files;
    }

    private static String readText(Path file) throws InventoryException {
        try {
            if (!Files.isRegularFile(file) || Files.size(file) > MAX_FILE_BYTES) {
                throw new InventoryException(file
                        + " is not a file, or is larger than 8 MiB. Name the inventory file that lists the hosts.");
            }
            return WholeFile.readText(file, MAX_FILE_BYTES);
        } catch (WholeFile.NotTextException e) {
            throw new InventoryException(e.getMessage() + ". Save it as UTF-8.");
        } catch (IOException _) {
            throw new InventoryException(file + " cannot be read. Check its owner and mode, or use sudo.");
        }
    }

    /// JSON comes first, as in Ansible: it may be indented with tabs, and YAML may not.
    private static JsonNode parseTree(Path file, String text) throws InventoryException {
        if (text.stripLeading().startsWith("{")) {
            try {
                return new ObjectMapper().readTree(text);
            } catch (JacksonException _) {
                // YAML may begin with a brace too.
            }
        }
        try {
            return ThirdPartyYamlReader.read(text, ThirdPartyYamlReader.DuplicateKeys.LAST_WINS);
        } catch (ThirdPartyYamlReader.MalformedException e) {
            throw PasteDamageCheck.findIndentingTab(text)
                    .map(tab -> errorForFlaw(file, tab))
                    .orElseGet(() -> new InventoryException(
                            file + (e.line().isPresent() ? ":" + e.line().getAsInt() : "")
                                    + ": not valid YAML or JSON. Check quotes, brackets and indentation."));
        }
    }

    private static InventoryException errorForFlaw(Path file, PasteDamageCheck.Flaw flaw) {
        return new InventoryException(file + ":" + flaw.line() + ": " + flaw.what() + "; " + flaw.instead());
    }

    static InventoryException needsAnsibleError(Path file, String what) {
        return new InventoryException(file + " " + what + ", which only Ansible can read. Save the output of"
                + " `ansible-inventory -i " + file + " --list`, and name that file.");
    }

    private static String fileName(Path file) {
        return String.valueOf(file.getFileName());
    }
}
