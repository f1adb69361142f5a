package dev.quorate.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

public class PublicApiTest {
    public record Narrow(int size) {}

    public record Wide(int size, String name) {}

    public record WideWithOldConstructor(int size, String name) {
        public WideWithOldConstructor(int size) {
            this(size, "");
        }
    }

    public interface Port {
        int LIMIT = 1;

        List<String> read();
    }

    public interface ChangedPort {
        int LIMIT = 2;

        default List<Integer> read() {
            return List.of();
        }
    }

    public interface DemandingPort extends Port {
        void write();
    }

    public interface LenientPort extends Port {
        default void write() {}
    }

    public sealed interface OneCase {
        record First() implements OneCase {}
    }

    public sealed interface TwoCases {
        record First() implements TwoCases {}

        record Second() implements TwoCases {}
    }

    @Test
    void no_announcement_excuses_a_lost_type_constructor_method_or_constant() {
        assertThat(of(Port.class).breaksIn(new PublicApi(Map.of()), _ -> true)).containsExactly("T is gone");
        assertThat(breaks(Narrow.class, Wide.class, true)).containsExactly("T no longer has: new(int)");
        assertThat(breaks(Port.class, ChangedPort.class, true))
                .containsExactly("T no longer has: read(): List<String>", "T no longer has: static LIMIT: int = \"1\"");
    }

    @Test
    void a_new_method_of_an_open_interface_needs_a_default() {
        assertThat(breaks(Port.class, DemandingPort.class, true))
                .containsExactly("T newly requires: abstract write(): void");
        assertThat(breaks(Port.class, LenientPort.class, false)).isEmpty();
    }

    @Test
    void new_components_and_cases_need_an_announcement() {
        assertThat(breaks(Narrow.class, WideWithOldConstructor.class, false))
                .containsExactly("T no longer has: components (size)");
        assertThat(breaks(Narrow.class, WideWithOldConstructor.class, true)).isEmpty();
        assertThat(breaks(OneCase.class, TwoCases.class, false)).containsExactly("T no longer has: cases (First)");
        assertThat(breaks(OneCase.class, TwoCases.class, true)).isEmpty();
    }

    private static List<String> breaks(Class<?> released, Class<?> today, boolean isAnnounced) {
        return of(released).breaksIn(of(today), _ -> isAnnounced);
    }

    private static PublicApi of(Class<?> type) {
        return new PublicApi(Map.of("T", PublicApi.describe(type)));
    }
}
