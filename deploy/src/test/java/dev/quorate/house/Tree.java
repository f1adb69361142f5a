package dev.quorate.house;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Our own checkout, as files. Uses nothing outside the JDK, because [FormatFiles] runs from source.
final class Tree {
    private Tree() {}

    /// Returns the repository's root: the enclosing folder that holds both `bot-core` and `deploy`. Maven names the
    /// module's folder in `basedir`; an IDE or a shell starts somewhere inside.
    static Path root() {
        Path start = Path.of(System.getProperty("basedir", "")).toAbsolutePath().normalize();
        for (Path folder = start; folder != null; folder = folder.getParent()) {
            if (Files.exists(folder.resolve("bot-core/pom.xml")) && Files.exists(folder.resolve("deploy/pom.xml"))) {
                return folder;
            }
        }
        throw new IllegalStateException("no repository of Quorate at or above " + start);
    }

    /// Returns the modules with code. Any folder in `adapters` with a POM is an adapter, so a new one is found too.
    static List<Path> modules() {
        List<Path> modules = new ArrayList<>(adapters());
        modules.addAll(coreModules());
        for (String name : List.of("runbooks", "deploy")) {
            modules.add(root().resolve(name));
        }
        return modules;
    }

    /// Leaves out `contract`, which has only tests.
    static List<Path> modulesWithMainCode() {
        return modules().stream()
                .filter(module -> Files.exists(module.resolve("src/main")))
                .toList();
    }

    static List<Path> adapters() {
        return modulesIn("adapters");
    }

    static List<Path> coreModules() {
        return modulesIn("bot-core");
    }

    private static List<Path> modulesIn(String parent) {
        try (Stream<Path> folders = Files.list(root().resolve(parent))) {
            return folders.filter(folder -> Files.exists(folder.resolve("pom.xml")))
                    .sorted()
                    .toList();
        } catch (IOException lost) {
            throw new UncheckedIOException(lost);
        }
    }

    /// Every Java source of every module, main and test.
    static List<Path> sources() {
        return modules().stream()
                .map(module -> module.resolve("src"))
                .flatMap(src -> javaFiles(src).stream())
                .toList();
    }

    static List<Path> mainSources() {
        return modules().stream()
                .flatMap(module -> javaFiles(module.resolve("src/main")).stream())
                .toList();
    }

    static List<Path> javaFiles(Path at) {
        if (!Files.exists(at)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(at)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList();
        } catch (IOException lost) {
            throw new UncheckedIOException(lost);
        }
    }

    static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException lost) {
            throw new UncheckedIOException(lost);
        }
    }
}
