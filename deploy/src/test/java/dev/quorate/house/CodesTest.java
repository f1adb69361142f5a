package dev.quorate.house;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.run.HaltCode;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Scripts go by the codes of refusals and halts.
@Tag("house")
final class CodesTest {
    @Test
    void every_refusal_names_a_code() {
        noClasses()
                .should()
                .callConstructor(Refusal.class, String.class, String.class, String.class)
                .orShould()
                .callConstructor(Refusal.class, String.class, String.class, Remedy.class)
                .check(CompiledClasses.everyone());
    }

    /// A constant that is renamed changes its id, and fails here.
    @Test
    void the_manual_has_exactly_the_codes_that_exist() {
        var page = Tree.text(Tree.root().resolve("docs/reference/json.md"));
        var section = page.split("### Codes of refusals and halts\n", 2)[1].split("\n### ", 2)[0];
        var documented = section.lines()
                .filter(line -> line.startsWith("|") && !line.contains("`code`"))
                .flatMap(line -> Pattern.compile("`([a-z-]+)`").matcher(line).results())
                .map(found -> found.group(1));
        var refusals = Stream.of(RefusalCode.values())
                .filter(code -> code != RefusalCode.UNSPECIFIED)
                .map(RefusalCode::id);

        assertThat(documented)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(refusals, Stream.of(HaltCode.values()).map(HaltCode::id))
                                .toList());
    }
}
