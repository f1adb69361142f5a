package dev.quorate.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Container;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.Url;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Pins what a digest covers of every check, action and undo. If a line changes, stored plans no longer match their
/// digests. So `-Dgolden.write=true` only adds lines, for new kinds.
final class HashedTextTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/hashed.txt");

    @Test
    void the_hashed_text_of_every_check_action_and_undo_is_frozen() throws IOException {
        var now = new TreeSet<String>();
        for (var flag : List.of(true, false)) {
            samples(Check.class, flag).forEach(check -> now.add(check + " | " + HashedCheckText.of(check)));
            samples(Action.class, flag).forEach(action -> now.add(action.toString()));
            samples(Undo.class, flag).forEach(undo -> now.add(undo.toString()));
            samples(PodAction.StartInPod.class, flag)
                    .forEach(start -> now.add(withoutCommand(start).toString()));
        }
        var pinned = Files.readAllLines(GOLDEN);
        assertThat(now).as("lines that stored plans depend on").containsAll(pinned);
        if (Boolean.getBoolean("golden.write")) {
            Files.write(GOLDEN, now);
        } else {
            assertThat(pinned).as("pin new kinds with -Dgolden.write=true").containsAll(now);
        }
    }

    /// The printed commands are what the action does, so a new kind cannot start etcd and forget to say so.
    @Test
    void every_action_that_starts_a_unit_declares_it_for_the_gate() {
        var starting = samples(Action.class, true)
                .filter(action -> Commands.of(
                                new Step(
                                        "",
                                        Risk.CHANGING,
                                        "",
                                        new Check.Anything(),
                                        action,
                                        new Check.Anything(),
                                        new Undo.NotNeeded(),
                                        1),
                                Scene.client(1),
                                Generation.V3)
                        .stream()
                        .anyMatch(line -> line.matches(".*systemctl [^;]*start [^;]*unit-.*")))
                .toList();

        assertThat(starting).hasSize(3).allMatch(action -> action.effects().mayStartEtcd());
        assertThat(new Action.Enable(Scene.address(1), Container.KUBELET)
                        .effects()
                        .mayStartEtcd())
                .isTrue();
    }

    /// As 0.5.0 has stored it.
    private static Action withoutCommand(PodAction.StartInPod start) {
        return new PodAction.StartInPod(
                start.pod(),
                start.container(),
                start.image(),
                start.peerUrl(),
                start.variables(),
                start.flags(),
                start.rewritesState());
    }

    private static <T> Stream<T> samples(Class<T> type, boolean flag) {
        return kinds(type).map(kind -> type.cast(sample(kind, "", flag)));
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(HashedTextTest::kinds)
                : Stream.of(type);
    }

    /// Texts carry the name of their component, so that two swapped ones are noticed.
    private static Object sample(Type type, String name, boolean flag) {
        return switch (type) {
            case ParameterizedType generic -> container(generic, name, flag);
            case Class<?> c when c == String.class -> name + "-0123456789abcdef";
            case Class<?> c when c == boolean.class -> flag;
            case Class<?> c when c == int.class -> 3;
            case Class<?> c when c == long.class || c == Long.class -> 0xa000L + name.length();
            case Class<?> c when c == Instant.class -> Instant.parse("2026-11-22T02:11:40Z");
            case Class<?> c when c == Address.class -> new Address(name + ".example");
            case Class<?> c when c == Url.class -> new Url("https", name + ".example", 2380);
            case Class<?> c when c == Check.class -> new Check.Anything();
            case Class<?> c when c == Action.class -> new Action.Look();
            case Class<?> c when c.isEnum() -> c.getEnumConstants()[0];
            case Class<?> c when c.isRecord() -> record(c, flag);
            default -> throw new IllegalArgumentException("no sample of " + type);
        };
    }

    private static Object container(ParameterizedType type, String name, boolean flag) {
        var element = sample(List.of(type.getActualTypeArguments()).getLast(), name, flag);
        return switch (type.getRawType()) {
            case Class<?> c when c == List.class -> flag ? List.of(element) : List.of(element, element);
            case Class<?> c when c == Set.class -> Set.of(element);
            case Class<?> c when c == Optional.class -> Optional.of(element);
            case Class<?> c when c == SortedMap.class -> new TreeMap<>(Map.of("KEY", element));
            default -> throw new IllegalArgumentException("no sample of " + type);
        };
    }

    private static Object record(Class<?> type, boolean flag) {
        var components = List.of(type.getRecordComponents());
        try {
            return type.getDeclaredConstructor(
                            components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(components.stream()
                            .map(component -> sample(component.getGenericType(), component.getName(), flag))
                            .toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("no sample of " + type, e);
        }
    }
}
