package dev.quorate.store.json;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.run.RunEvent;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Records of past runs are read for years. Renaming a core record or component makes them unreadable. The compiler
/// misses that, but the file of shapes catches it. If the change is intended, copy the file from target/; existing
/// journals then need a migration.
final class StoredShapesTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/shapes.txt");

    @Test
    void what_is_stored_has_the_shape_that_it_had() throws Exception {
        var shapes = new TreeMap<String, String>();
        add(RunEvent.class, shapes);
        add(Notice.class, shapes);
        add(IncidentEvent.class, shapes);
        var now = shapes.entrySet().stream()
                .map(shape -> shape.getKey() + ": " + shape.getValue() + "\n")
                .collect(Collectors.joining());
        Files.writeString(Path.of("target/shapes.txt"), now);
        assertThat(now).isEqualTo(Files.readString(GOLDEN));
    }

    private static void add(Type type, Map<String, String> shapes) {
        if (type instanceof ParameterizedType generic) {
            Arrays.stream(generic.getActualTypeArguments()).forEach(part -> add(part, shapes));
        } else if (type instanceof Class<?> shape && !shapes.containsKey(shape.getTypeName())) {
            describe(shape, shapes);
        }
    }

    private static void describe(Class<?> shape, Map<String, String> shapes) {
        if (shape.isSealed()) {
            shapes.put(
                    shape.getTypeName(),
                    "one of "
                            + CoreTypeIntrospector.listRecordTypes(shape)
                                    .map(CoreTypeIntrospector::kebabCaseName)
                                    .toList());
            CoreTypeIntrospector.listRecordTypes(shape).forEach(part -> add(part, shapes));
        } else if (shape.isEnum()) {
            shapes.put(shape.getTypeName(), Arrays.toString(shape.getEnumConstants()));
        } else if (shape.isRecord()) {
            shapes.put(
                    shape.getTypeName(),
                    storedComponents(shape)
                            .map(part ->
                                    part.getName() + " " + part.getGenericType().getTypeName())
                            .toList()
                            .toString());
            storedComponents(shape).forEach(part -> add(part.getGenericType(), shapes));
        }
    }

    /// `StoredFormTest` shows that the codes are left out.
    private static Stream<RecordComponent> storedComponents(Class<?> shape) {
        return Arrays.stream(shape.getRecordComponents())
                .filter(part -> part.getType() != RefusalCode.class
                        && !part.getName().equals("podEffect")
                        && !(shape == Notice.RunChanged.class && part.getName().equals("halt")));
    }
}
