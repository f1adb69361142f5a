package dev.quorate.store.json;

import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.InjectableValues;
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
import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Configures Jackson for the core's types, so that the core needs no annotations. A value of a sealed interface has a
/// `kind`, and names of kinds and constants are written in kebab-case.
public final class CoreTypeIntrospector extends NopAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    static final String KIND_PROPERTY = "kind";

    private static final Set<Class<?>> TYPES_WITH_ACCOUNT = Set.of(
            RunEvent.StopAsked.class, RunEvent.Resumed.class, RunEvent.RetryAsked.class, RunEvent.AbortAsked.class);

    private record FieldDefault(String name, Object value, Predicate<AnnotatedMember> appliesTo) {}

    private static final List<FieldDefault> DEFAULTS = List.of(
            new FieldDefault("places", List.of(), CoreTypeIntrospector::isPlaceList),
            new FieldDefault("findings", List.of(), part -> isComponent(part, Notice.Refused.class, 2)),
            new FieldDefault("origin", Origin.UNKNOWN, part -> part.getRawType() == Origin.class),
            new FieldDefault("state", Card.Now.UNKNOWN, part -> part.getRawType() == Card.Now.class),
            new FieldDefault(
                    "turn",
                    Cure.Turn.NEXT,
                    part -> part instanceof AnnotatedParameter && part.getRawType() == Cure.Turn.class),
            new FieldDefault("pod effect", Optional.empty(), part -> isComponent(part, Cure.ByHand.class, 2)),
            new FieldDefault("WAL directory", "", part -> isComponent(part, HostFocus.class, 3)),
            new FieldDefault("command", List.of(), part -> isComponent(part, PodAction.StartInPod.class, 7)),
            new FieldDefault(
                    "account", "", part -> TYPES_WITH_ACCOUNT.stream().anyMatch(type -> isComponent(part, type, 1))),
            new FieldDefault(
                    "refusal code",
                    RefusalCode.UNSPECIFIED,
                    part -> part instanceof AnnotatedParameter && part.getRawType() == RefusalCode.class),
            new FieldDefault("plan proof", Optional.empty(), part -> isComponent(part, RunEvent.Voted.class, 1)),
            new FieldDefault("checks", Optional.empty(), part -> isComponent(part, RunEvent.Verified.class, 6)),
            new FieldDefault("measured loss", Optional.empty(), part -> isComponent(part, RunEvent.Checks.class, 2)),
            new FieldDefault("stated loss", "", part -> isComponent(part, Card.Now.class, 3)),
            new FieldDefault("since", Optional.empty(), part -> isComponent(part, IncidentEvent.Assessed.class, 3)),
            new FieldDefault("halt code", Optional.empty(), part -> isComponent(part, Notice.RunChanged.class, 4)),
            new FieldDefault(
                    "hosts to keep stopped",
                    Set.of(),
                    part -> isComponent(part, Finding.class, 7)
                            || isComponent(part, AdviceCodecs.StoredRemedy.class, 3)),
            new FieldDefault("terminal approval", false, part -> isComponent(part, Rule.class, 5)),
            new FieldDefault("fits team", false, part -> isComponent(part, Rule.class, 6)),
            new FieldDefault("incident turn", Optional.empty(), part -> isComponent(part, Notice.Incident.class, 5)),
            new FieldDefault("script", "", part -> isComponent(part, Notice.PlanPreviewed.class, 1)),
            new FieldDefault("run", "", part -> isComponent(part, Notice.Broken.class, 0)));

    /// Turns RemoveDropIn into `remove-drop-in`.
    public static String kebabCaseName(Class<?> shape) {
        return shape.getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    /// Returns all records that implement a sealed interface, including those of its sealed subinterfaces.
    static Stream<Class<?>> listRecordTypes(Class<?> family) {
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
                        JsonTypeInfo.Id.NAME, JsonTypeInfo.As.PROPERTY, KIND_PROPERTY, null, false, true, null))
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

    /// Supplies defaults for fields that older versions did not write, since a past run's record is never rewritten.
    /// Single-chat proposals lack `mirrors`: a missing list of places is empty, and an empty one is omitted. Older
    /// outbox entries may still be waiting during an upgrade: a fault lacks its run there, and a refusal its
    /// findings. Older requests hold only the person's name, and older cures have no turn.
    @Override
    public JacksonInject.@Nullable Value findInjectableValue(AnnotatedMember part) {
        return DEFAULTS.stream()
                .filter(fallback -> fallback.appliesTo().test(part))
                .findFirst()
                .map(fallback -> JacksonInject.Value.construct(fallback.name(), true, false))
                .orElse(null);
    }

    /// Returns the values that `findInjectableValue` refers to.
    static InjectableValues defaultValues() {
        var values = new InjectableValues.Std();
        DEFAULTS.forEach(fallback -> values.addValue(fallback.name(), fallback.value()));
        return values;
    }

    /// The codes of refusals and halts, and the effects of work by hand, are never written; see [StoredForm].
    @Override
    public JsonProperty.@Nullable Access findPropertyAccess(Annotated part) {
        var isCode = part.getRawType() == RefusalCode.class
                || (part instanceof AnnotatedMember member
                        && (member.getDeclaringClass() == Notice.RunChanged.class
                                || member.getDeclaringClass() == Cure.ByHand.class)
                        && part.getRawType() == Optional.class);
        return isCode ? JsonProperty.Access.WRITE_ONLY : null;
    }

    @Override
    public JsonInclude.Value findPropertyInclusion(Annotated part) {
        if (part.getName().equals("terminalApproval") || part.getName().equals("fitsTeam")) {
            return JsonInclude.Value.construct(JsonInclude.Include.NON_DEFAULT, JsonInclude.Include.ALWAYS);
        }
        return isPlaceList(part)
                        || part.getName().equals("walDirectory")
                        || isPodCommand(part)
                        || part.getName().equals("keepStopped")
                        || part.getName().equals("planProof")
                        || part.getName().equals("checks")
                        || part.getName().equals("loss")
                        || isIncidentTurn(part)
                        || isAssessmentStart(part)
                ? JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, JsonInclude.Include.ALWAYS)
                : JsonInclude.Value.empty();
    }

    private static boolean isComponent(AnnotatedMember part, Class<?> record, int index) {
        return part.getDeclaringClass() == record
                && part instanceof AnnotatedParameter parameter
                && parameter.getIndex() == index;
    }

    private static boolean isPodCommand(Annotated part) {
        return part instanceof AnnotatedMember member
                && member.getDeclaringClass() == PodAction.StartInPod.class
                && part.getName().equals("command");
    }

    private static boolean isAssessmentStart(Annotated part) {
        return part instanceof AnnotatedMember member
                && member.getDeclaringClass() == IncidentEvent.Assessed.class
                && part.getName().equals("since");
    }

    private static boolean isIncidentTurn(Annotated part) {
        return part instanceof AnnotatedMember member
                && member.getDeclaringClass() == Notice.Incident.class
                && part.getName().equals("turn");
    }

    private static boolean isPlaceList(Annotated part) {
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
