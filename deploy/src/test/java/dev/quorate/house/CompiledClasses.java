package dev.quorate.house;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.List;

/// The compiled main classes of the modules, each read from its own `target/classes`, so that a class
/// belongs to a module by where it was compiled and not by what it calls itself.
final class CompiledClasses {
    /// Reading them takes many seconds, so all rules share them.
    private static final JavaClasses ALL = new ClassFileImporter()
            .importPaths(Tree.modulesWithMainCode().stream()
                    .map(module -> module.resolve("target/classes"))
                    .toList());

    private CompiledClasses() {}

    static JavaClasses core() {
        return classesOf(Tree.coreModules());
    }

    static JavaClasses runbooks() {
        return classesOf(Tree.root().resolve("runbooks"));
    }

    static JavaClasses everyone() {
        return classesOf(Tree.modulesWithMainCode());
    }

    static JavaClasses everyoneButDeploy() {
        return classesOf(Tree.modulesWithMainCode().stream()
                .filter(module -> !module.endsWith("deploy"))
                .toList());
    }

    static JavaClasses classesOf(Path module) {
        return classesOf(List.of(module));
    }

    /// Fails for a module without classes, because it would satisfy every rule.
    private static JavaClasses classesOf(List<Path> modules) {
        for (Path module : modules) {
            if (imported(List.of(module)).isEmpty()) {
                throw new IllegalStateException("no compiled classes in "
                        + Tree.root().relativize(module) + "/target/classes; a rule about nothing proves nothing");
            }
        }
        return imported(modules);
    }

    private static JavaClasses imported(List<Path> modules) {
        return ALL.that(DescribedPredicate.describe("are compiled in " + modules, type -> isCompiledIn(type, modules)));
    }

    private static boolean isCompiledIn(JavaClass type, List<Path> modules) {
        var file = Path.of(type.getSource().orElseThrow().getUri());
        return modules.stream().anyMatch(file::startsWith);
    }
}
