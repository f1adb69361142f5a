package dev.quorate.journal;

import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import dev.quorate.core.approval.Origin;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Configures Jackson for the core's types, so that the core needs no annotations. A value of a sealed interface has a
/// `kind`, and names of kinds and constants are written in kebab-case.
final class CoreShapes extends NopAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    static final String KIND = "kind";

    static final String NO_ITEMS = "no items";
    static final String NO_RUN = "no run";
    static final String NO_ORIGIN = "no origin";
    static final String NO_DIRECTORY = "no directory";
    static final String NO_STATE = "no state";
    static final String NO_ACCOUNT = "no account";
    static final String NO_TURN = "no turn";

    private static final Set<Class<?>> ORDERS = Set.of(
            RunEvent.StopAsked.class, RunEvent.Resumed.class, RunEvent.RetryAsked.class, RunEvent.AbortAsked.class);

    /// Turns RemoveDropIn into `remove-drop-in`.
    static String kind(Class<?> shape) {
        return shape.getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    /// Returns all records that implement a sealed interface, including those of its sealed subinterfaces.
    static Stream<Class<?>> records(Class<?> family) {
        return family.isSealed()
                ? Arrays.stream(family.getPermittedSubclasses())
                        .flatMap(CoreShapes::records)
                        .distinct()
                : Stream.of(family);
    }

    /// A component with a concrete record type, such as a check inside another check, needs no `kind`.
    @Override
    public @Nullable TypeResolverBuilder<?> findTypeResolver(
            MapperConfig<?> config, AnnotatedClass shape, JavaType declared) {
        return declared.getRawClass().isSealed()
                ? new StdTypeResolverBuilder(JsonTypeInfo.Value.construct(
                        JsonTypeInfo.Id.NAME, JsonTypeInfo.As.PROPERTY, KIND, null, false, true, null))
                : null;
    }

    @Override
    public @Nullable List<NamedType> findSubtypes(Annotated shape) {
        return shape.getRawType().isSealed()
                ? records(shape.getRawType())
                        .map(type -> new NamedType(type, kind(type)))
                        .toList()
                : null;
    }

    /// Supplies defaults for fields that older versions did not write, since a past run's record is never rewritten.
    /// Single-chat proposals lack `mirrors`: a missing list of places is empty, and an empty one is omitted. Older
    /// outbox entries may still be waiting during an upgrade: a fault lacks its run there, and a refusal its
    /// findings. Older asks and orders hold only the person's name, and older cures have no turn.
    @Override
    public JacksonInject.@Nullable Value findInjectableValue(AnnotatedMember part) {
        if (isPlaces(part) || isFindingsOfRefusal(part)) {
            return JacksonInject.Value.construct(NO_ITEMS, true, false);
        }
        if (part.getRawType() == Origin.class) {
            return JacksonInject.Value.construct(NO_ORIGIN, true, false);
        }
        if (part.getRawType() == Card.Now.class) {
            return JacksonInject.Value.construct(NO_STATE, true, false);
        }
        if (part instanceof AnnotatedParameter && part.getRawType() == Cure.Turn.class) {
            return JacksonInject.Value.construct(NO_TURN, true, false);
        }
        if (isWalDirectory(part)) {
            return JacksonInject.Value.construct(NO_DIRECTORY, true, false);
        }
        if (isAccountOfOrder(part)) {
            return JacksonInject.Value.construct(NO_ACCOUNT, true, false);
        }
        return isRunOfFault(part) ? JacksonInject.Value.construct(NO_RUN, true, false) : null;
    }

    @Override
    public JsonInclude.Value findPropertyInclusion(Annotated part) {
        return isPlaces(part) || part.getName().equals("walDirectory")
                ? JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, JsonInclude.Include.ALWAYS)
                : JsonInclude.Value.empty();
    }

    private static boolean isWalDirectory(AnnotatedMember part) {
        return part.getDeclaringClass() == HostFocus.class
                && part instanceof AnnotatedParameter parameter
                && parameter.getIndex() == 3;
    }

    private static boolean isFindingsOfRefusal(AnnotatedMember part) {
        return part.getDeclaringClass() == Notice.Refused.class
                && part instanceof AnnotatedParameter parameter
                && parameter.getIndex() == 2;
    }

    private static boolean isRunOfFault(AnnotatedMember part) {
        return part.getDeclaringClass() == Notice.Broken.class
                && part instanceof AnnotatedParameter parameter
                && parameter.getIndex() == 0;
    }

    private static boolean isAccountOfOrder(AnnotatedMember part) {
        return ORDERS.contains(part.getDeclaringClass())
                && part instanceof AnnotatedParameter parameter
                && parameter.getIndex() == 1;
    }

    private static boolean isPlaces(Annotated part) {
        var content = part.getType().getContentType();
        return content != null && content.hasRawClass(Place.class);
    }

    @Override
    public String[] findEnumValues(
            MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, @Nullable String[] names) {
        return Arrays.stream(constants)
                .map(constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .toArray(String[]::new);
    }
}
