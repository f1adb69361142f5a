package dev.quorate.core.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Configures Jackson for the core's types, so that they need no annotations. A value of a sealed interface has a
/// `kind`, and names of kinds and constants are written in kebab-case.
public final class CoreTypeIntrospector extends NopAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    /// Turns RemoveDropIn into `remove-drop-in`.
    public static String kebabCaseName(Class<?> shape) {
        return shape.getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    /// Returns all records that implement a sealed interface, including those of its sealed subinterfaces.
    public static Stream<Class<?>> listRecordTypes(Class<?> family) {
        return family.isSealed()
                ? Arrays.stream(family.getPermittedSubclasses())
                        .flatMap(CoreTypeIntrospector::listRecordTypes)
                        .distinct()
                : Stream.of(family);
    }

    /// A component with a concrete record type, such as a check inside another check, needs no `kind`.
    @Override
    public @Nullable TypeResolverBuilder<?> findTypeResolver(
            MapperConfig<?> config, AnnotatedClass shape, JavaType declared) {
        return declared.getRawClass().isSealed()
                ? new StdTypeResolverBuilder(JsonTypeInfo.Value.construct(
                        JsonTypeInfo.Id.NAME, JsonTypeInfo.As.PROPERTY, "kind", null, false, true, null))
                : null;
    }

    @Override
    public @Nullable List<NamedType> findSubtypes(Annotated shape) {
        return shape.getRawType().isSealed()
                ? listRecordTypes(shape.getRawType())
                        .map(type -> new NamedType(type, kebabCaseName(type)))
                        .toList()
                : null;
    }

    @Override
    public String[] findEnumValues(
            MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, @Nullable String[] names) {
        return Arrays.stream(constants)
                .map(constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .toArray(String[]::new);
    }
}
