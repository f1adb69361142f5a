package dev.quorate.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.shell.Commands;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ActionEffectsTest {
    /// The printed commands are what the action does, so a new kind cannot start etcd and forget to say so.
    @Test
    void every_action_that_starts_a_unit_declares_it_for_the_gate() {
        var starting = samples(Action.class)
                .filter(action -> Commands.of(
                                Plans.replace(),
                                new Step(
                                        "",
                                        Risk.CHANGING,
                                        "",
                                        new Check.Anything(),
                                        action,
                                        new Check.Anything(),
                                        new Undo.NotNeeded(),
                                        1),
                                Scene.client(1))
                        .stream()
                        .anyMatch(line -> line.matches(".*systemctl [^;]*start [^;]*unit-.*")))
                .toList();

        assertThat(starting).hasSize(3).allMatch(action -> action.effects().mayStartEtcd());
        assertThat(new Action.Enable(Scene.address(1), Container.KUBELET)
                        .effects()
                        .mayStartEtcd())
                .isTrue();
    }

    private static <T> Stream<T> samples(Class<T> type) {
        return kinds(type).map(kind -> type.cast(sample(kind, "")));
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(ActionEffectsTest::kinds)
                : Stream.of(type);
    }

    /// Texts carry the name of their component, so that a command shows which one it uses.
    private static Object sample(Type type, String name) {
        return switch (type) {
            case ParameterizedType generic -> container(generic, name);
            case Class<?> c when c == String.class -> name + "-0123456789abcdef";
            case Class<?> c when c == boolean.class -> true;
            case Class<?> c when c == int.class -> 3;
            case Class<?> c when c == long.class || c == Long.class -> 0xa000L + name.length();
            case Class<?> c when c == Instant.class -> Instant.parse("2026-11-22T02:11:40Z");
            case Class<?> c when c == Address.class -> new Address(name + ".example");
            case Class<?> c when c == Url.class -> new Url("https", name + ".example", 2380);
            case Class<?> c when c == Check.class -> new Check.Anything();
            case Class<?> c when c == Action.class -> new Action.Look();
            case Class<?> c when c.isEnum() -> c.getEnumConstants()[0];
            case Class<?> c when c.isRecord() -> record(c);
            default -> throw new IllegalArgumentException("no sample of " + type);
        };
    }

    private static Object container(ParameterizedType type, String name) {
        var element = sample(List.of(type.getActualTypeArguments()).getLast(), name);
        return switch (type.getRawType()) {
            case Class<?> c when c == List.class -> List.of(element);
            case Class<?> c when c == Set.class -> Set.of(element);
            case Class<?> c when c == Optional.class -> Optional.of(element);
            case Class<?> c when c == SortedMap.class -> new TreeMap<>(Map.of("KEY", element));
            default -> throw new IllegalArgumentException("no sample of " + type);
        };
    }

    private static Object record(Class<?> type) {
        var components = List.of(type.getRecordComponents());
        try {
            return type.getDeclaredConstructor(
                            components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(components.stream()
                            .map(component -> sample(component.getGenericType(), component.getName()))
                            .toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("no sample of " + type, e);
        }
    }
}
