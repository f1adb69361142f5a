package dev.quorate.core.detect;

import dev.quorate.core.finding.Code;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/// Finds every code that a finding can have. Each is a constant of a class in this package or below it.
public final class DeclaredCodes {
    private static final String FOLDER = Findings.class.getPackageName().replace('.', '/');

    private DeclaredCodes() {}

    public static List<Code> list() {
        return listClasses().stream()
                .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
                .filter(field -> field.getType() == Code.class && Modifier.isStatic(field.getModifiers()))
                .map(DeclaredCodes::read)
                .toList();
    }

    /// The tests of another module may get the classes as a jar.
    static List<Class<?>> listClasses() {
        try {
            var root = Path.of(Findings.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            if (Files.isDirectory(root)) {
                return loadClasses(root);
            }
            try (var jar = FileSystems.newFileSystem(root)) {
                return loadClasses(jar.getPath("/"));
            }
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException("cannot list the classes in " + FOLDER, e);
        }
    }

    private static List<Class<?>> loadClasses(Path root) throws IOException {
        try (var files = Files.walk(root.resolve(FOLDER))) {
            return files.map(file -> root.relativize(file).toString())
                    .filter(file -> file.endsWith(".class"))
                    .sorted()
                    .map(file -> file.replace(".class", "").replace('/', '.'))
                    .<Class<?>>map(name -> Class.forName(Findings.class.getModule(), name))
                    .toList();
        }
    }

    private static Code read(Field constant) {
        try {
            constant.setAccessible(true);
            return (Code) constant.get(null);
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read " + constant, e);
        }
    }
}
