package dev.quorate.core.api;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What other code can rely on, as lines for each public type. It uses only the JDK, because
/// `deploy/tools/record-api` runs it against the classes of a release.
record PublicApi(Map<String, Set<String>> byType) {
    private static final String CORE = "dev.quorate.core.";
    private static final List<String> PACKAGES = List.of("cluster", "finding", "plan");
    private static final Set<String> OF_EVERY_OBJECT = Set.of("equals", "hashCode", "toString");
    private static final String OPEN = "open to subtypes";
    private static final String ABSTRACT = "abstract ";
    private static final String COMPONENTS = "components ";
    private static final String CASES = "cases ";

    /// A helper class in an interface is public, even if it offers nothing.
    private static final Set<String> UNUSABLE = Set.of("class");

    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        read(Path.of(arguments[0])).byType().forEach((type, lines) -> {
            System.out.println(type);
            lines.forEach(line -> System.out.println("  " + line));
        });
    }

    /// Reads what `main` has printed.
    static PublicApi parse(List<String> text) {
        var byType = new TreeMap<String, Set<String>>();
        var lines = new TreeSet<String>();
        for (var line : text) {
            if (line.startsWith(" ")) {
                lines.add(line.strip());
            } else {
                lines = new TreeSet<>();
                byType.put(line, lines);
            }
        }
        return new PublicApi(byType);
    }

    /// `classes` is a directory on the class path.
    static PublicApi read(Path classes) throws IOException, ClassNotFoundException {
        var byType = new TreeMap<String, Set<String>>();
        for (var name : PACKAGES) {
            var folder = classes.resolve((CORE + name).replace('.', '/'));
            try (var files = Files.exists(folder) ? Files.list(folder) : Stream.<Path>empty()) {
                for (var file :
                        files.filter(one -> one.toString().endsWith(".class")).toList()) {
                    var type = Class.forName(
                            CORE + name + "." + file.getFileName().toString().replace(".class", ""));
                    if (isPublic(type) && !describe(type).equals(UNUSABLE)) {
                        byType.put(nameOf(type), describe(type));
                    }
                }
            }
        }
        return new PublicApi(byType);
    }

    /// Lists what breaks code that was written for this release. `isAnnounced` excuses a type's other components or
    /// cases, and nothing else.
    List<String> breaksIn(PublicApi today, Predicate<String> isAnnounced) {
        var breaks = new ArrayList<String>();
        byType.forEach((type, released) -> {
            var now = today.byType().get(type);
            if (now == null) {
                breaks.add(type + " is gone");
                return;
            }
            released.stream()
                    .filter(line -> !now.contains(line) && !line.startsWith(ABSTRACT))
                    .filter(line -> !(isForPatterns(line) && isAnnounced.test(type)))
                    .forEach(line -> breaks.add(type + " no longer has: " + line));
            now.stream()
                    .filter(line -> released.contains(OPEN) && line.startsWith(ABSTRACT) && !released.contains(line))
                    .forEach(line -> breaks.add(type + " newly requires: " + line));
        });
        return breaks;
    }

    private static boolean isForPatterns(String line) {
        return line.startsWith(COMPONENTS) || line.startsWith(CASES);
    }

    static Set<String> describe(Class<?> type) {
        var lines = new TreeSet<String>();
        lines.add((type.isInterface() ? "interface" : "class") + variables(type.getTypeParameters()));
        supertypes(type).forEach(parent -> lines.add("extends " + nameOf(parent)));
        Arrays.stream(type.getConstructors()).forEach(constructor -> lines.add("new" + parameters(constructor)));
        Arrays.stream(type.getFields()).forEach(field -> lines.add(describeField(field)));
        methods(type).forEach(method -> lines.add(describeMethod(method)));
        if (type.isRecord()) {
            lines.add(
                    COMPONENTS + list(Arrays.stream(type.getRecordComponents()).map(RecordComponent::getName)));
        } else if (type.isEnum()) {
            lines.add(CASES
                    + list(Arrays.stream(type.getFields())
                            .filter(Field::isEnumConstant)
                            .map(Field::getName)
                            .sorted()));
        } else if (type.isSealed()) {
            lines.add(CASES
                    + list(Arrays.stream(type.getPermittedSubclasses())
                            .map(Class::getSimpleName)
                            .sorted()));
        } else if (!Modifier.isFinal(type.getModifiers())) {
            lines.add(OPEN);
            methods(type)
                    .filter(method -> Modifier.isAbstract(method.getModifiers()))
                    .forEach(method -> lines.add(ABSTRACT + describeMethod(method)));
        }
        return lines;
    }

    private static boolean isPublic(Class<?> type) {
        var outer = type.getEnclosingClass();
        return Modifier.isPublic(type.getModifiers()) && (outer == null || isPublic(outer));
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        return Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
                .filter(parent ->
                        !List.of(Object.class, Record.class, Enum.class).contains(parent))
                .flatMap(parent -> Stream.concat(Stream.of(parent), supertypes(parent)))
                .filter(PublicApi::isPublic);
    }

    /// Inherited methods count, so that one may move to a supertype.
    private static Stream<Method> methods(Class<?> type) {
        return Arrays.stream(type.getMethods())
                .filter(method -> !method.isSynthetic() && !OF_EVERY_OBJECT.contains(method.getName()))
                .filter(method -> method.getDeclaringClass().getName().startsWith(CORE)
                        || Modifier.isAbstract(method.getModifiers()));
    }

    private static String describeMethod(Method method) {
        return (Modifier.isStatic(method.getModifiers()) ? "static " : "") + method.getName() + parameters(method)
                + ": " + nameOf(method.getGenericReturnType());
    }

    /// The compiler copies a constant number or string into the code that uses it, so its value counts too.
    private static String describeField(Field field) {
        var isStatic = Modifier.isStatic(field.getModifiers());
        var isConstant = isStatic && (field.getType().isPrimitive() || field.getType() == String.class);
        try {
            return (isStatic ? "static " : "") + field.getName() + ": " + nameOf(field.getGenericType())
                    + (isConstant ? " = \"" + String.valueOf(field.get(null)).replace("\n", "\\n") + "\"" : "");
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String parameters(Executable code) {
        return variables(code.getTypeParameters())
                + names(code.getGenericParameterTypes())
                + (code.isVarArgs() ? " varargs" : "")
                + (code.getExceptionTypes().length == 0 ? "" : " throws " + names(code.getGenericExceptionTypes()));
    }

    private static String variables(TypeVariable<?>[] variables) {
        return Arrays.stream(variables)
                .map(variable -> "<" + variable.getName() + " extends " + names(variable.getBounds()) + ">")
                .collect(Collectors.joining());
    }

    private static String names(Type[] types) {
        return list(Arrays.stream(types).map(PublicApi::nameOf));
    }

    private static String list(Stream<String> words) {
        return words.collect(Collectors.joining(", ", "(", ")"));
    }

    private static String nameOf(Type type) {
        return type.getTypeName()
                .replace(CORE, "")
                .replaceAll("java\\.(lang|util|time)\\.", "")
                .replace('$', '.');
    }
}
