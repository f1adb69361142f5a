package dev.quorate.store.upgrade;

import static dev.quorate.core.json.CoreTypeIntrospector.kebabCaseName;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.JournalContract.EventSamples;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.RunEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Stores are read for years, and the compiler does not see that a renamed record, component or constant makes them
/// unreadable. So a file holds a stored sample of each, and its lines never change: a change needs a rule in
/// [JsonUpgrades]. `-Dgolden.write=true` adds samples of what is new.
final class StoredShapesTest {
    private static final Path SAMPLES = Path.of("src/test/resources/stored/samples.txt");

    /// The small ones come first, so that a new sample is short.
    private static final List<Class<?>> TYPES = List.of(
            RefusalCode.class,
            HaltCode.class,
            PodWork.class,
            BotCommand.class,
            Remark.class,
            Action.class,
            Check.class,
            IncidentEvent.class,
            RunEvent.class,
            Notice.class);

    private static final int DRAWS = 1500;

    private final TreeSet<String> names = new TreeSet<>();
    private final Map<String, Object> firstValues = new HashMap<>();

    @Test
    void all_that_can_be_stored_has_a_sample_that_is_still_read() throws Exception {
        for (var plan : PlanTextDigestTest.readPlans()) {
            addNames(JsonUpgrades.MAPPER.readValue(plan.body(), RunEvent.class));
        }
        for (var line : Files.readAllLines(SAMPLES)) {
            addNames(read(line));
        }
        var stored = List.copyOf(names);
        var more = drawSamplesWithNewNames();
        if (Boolean.getBoolean("golden.write")) {
            Files.write(SAMPLES, more, StandardOpenOption.APPEND);
        } else {
            names.removeAll(stored);
            assertThat(names).as("add samples with -Dgolden.write=true").isEmpty();
        }
    }

    private static Object read(String line) throws IOException {
        var parts = line.split(" ", 2);
        var type = TYPES.stream().filter(one -> kebabCaseName(one).equals(parts[0]));
        return JsonUpgrades.MAPPER.readValue(parts[1], type.findFirst().orElseThrow());
    }

    private List<String> drawSamplesWithNewNames() throws Exception {
        var samples = new EventSamples(1);
        var lines = new ArrayList<String>();
        for (var type : TYPES) {
            for (var draw = 0; draw < DRAWS; draw++) {
                var known = names.size();
                var value = samples.value(type);
                addNames(value);
                if (names.size() > known) {
                    lines.add(kebabCaseName(type) + " "
                            + JsonUpgrades.MAPPER.writerFor(type).writeValueAsString(value));
                }
            }
        }
        return lines;
    }

    /// A component counts once it has had two values, because a single one may be the default of an upgrade.
    private void addNames(Object value) throws ReflectiveOperationException {
        switch (value) {
            case Iterable<?> many -> {
                for (var one : many) {
                    addNames(one);
                }
            }
            case Map<?, ?> map -> addNames(map.values());
            case Optional<?> maybe -> addNames(maybe.stream().toList());
            case Enum<?> constant -> names.add(constant.getDeclaringClass().getName() + "." + constant.name());
            case Record whole -> {
                names.add(whole.getClass().getName());
                for (var component : whole.getClass().getRecordComponents()) {
                    var name = whole.getClass().getName() + "." + component.getName();
                    var part = component.getAccessor().invoke(whole);
                    if (!firstValues.computeIfAbsent(name, _ -> part).equals(part)) {
                        names.add(name);
                    }
                    addNames(part);
                }
            }
            default -> {}
        }
    }
}
