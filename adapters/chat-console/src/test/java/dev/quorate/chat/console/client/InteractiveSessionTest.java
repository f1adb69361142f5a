package dev.quorate.chat.console.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.console.ConsoleFixture;
import dev.quorate.chat.console.Samples;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.jline.terminal.Size;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A person at a terminal, played on JLine's own terminal without a device.
final class InteractiveSessionTest {
    @TempDir
    Path directory;

    private final Screen screen = new Screen();
    private LineDisciplineTerminal terminal;
    private ConsoleFixture fixture;

    @BeforeEach
    void open() throws Exception {
        fixture = ConsoleFixture.at(directory.resolve("chat.sock"));
        terminal = new LineDisciplineTerminal("spec", "xterm", screen, StandardCharsets.UTF_8);
        terminal.setSize(Size.of(160, 40));
    }

    @AfterEach
    void close() throws Exception {
        fixture.close();
        terminal.close();
    }

    @Test
    void what_is_typed_is_said_and_the_answer_printed() throws Exception {
        fixture.on("health", Samples.health(true));
        var client = start(Optional.empty(), true);
        screen.await("quorate> ");
        screen.await("You are ");
        type("health\r");
        screen.await("\u001b[32m02:11:40 UTC healthy: 3 of 3 voters");
        type("\u0004");
        assertThat(Await.result("the exit code", client)).isEqualTo(0);
    }

    @Test
    void a_notice_does_not_destroy_the_line_being_typed() throws Exception {
        var client = start(Optional.empty(), false);
        screen.await("quorate> ");
        screen.await("You are ");
        type("hea");
        screen.await("hea");
        fixture.tell("console:ops", new Notice.Answered("in between"));
        screen.await("in between");
        type("lth\r");
        assertThat(fixture.nextReceived().text()).isEqualTo("health");
        type("\u0004");
        assertThat(Await.result("the exit code", client)).isEqualTo(0);
    }

    @Test
    void control_c_clears_the_line_and_stays() throws Exception {
        var client = start(Optional.empty(), false);
        screen.await("quorate> ");
        screen.await("You are ");
        type("approve the wrong one");
        screen.await("the wrong one");
        type("\u0003");
        screen.awaitTwice("quorate> ");
        type("stop\r");
        assertThat(fixture.nextReceived().text()).isEqualTo("stop");
        type("\u0004");
        assertThat(Await.result("the exit code", client)).isEqualTo(0);
    }

    @Test
    void tab_completes_from_the_grammar_and_history_is_kept() throws Exception {
        var history = directory.resolve("state/quorate/history");
        var client = start(Optional.of(history), false);
        screen.await("quorate> ");
        screen.await("You are ");
        type("repl");
        type("\t");
        screen.await("ace member");
        type("\u0015why! not\r");
        assertThat(fixture.nextReceived().text()).isEqualTo("why! not");
        type("\u0004");
        assertThat(Await.result("the exit code", client)).isEqualTo(0);
        assertThat(Files.readString(history)).contains("why! not");
    }

    @Test
    void the_running_step_counts_its_seconds_below_the_prompt() throws Exception {
        var client = start(Optional.empty(), false);
        screen.await("quorate> ");
        screen.await("You are ");
        fixture.tell("console:ops", Samples.card(RunState.WAITING));
        fixture.tell("console:ops", Samples.step(2, Notice.StepState.STARTED));
        screen.await("step 2 of 3: Remove member 1609b5a3a078c227, ");
        type("\u0004");
        assertThat(Await.result("the exit code", client)).isEqualTo(0);
    }

    @Test
    void a_bot_that_stays_away_ends_it_with_exit_code_3() throws Exception {
        var client = start(Optional.empty(), false);
        screen.await("quorate> ");
        screen.await("You are ");
        fixture.close();
        assertThat(Await.result("the exit code", client)).isEqualTo(3);
        screen.await("The bot did not come back");
    }

    private void type(String keys) throws Exception {
        terminal.processInputBytes(keys.getBytes(StandardCharsets.UTF_8));
    }

    private FutureTask<Integer> start(Optional<Path> history, boolean color) {
        var options = new ClientOptions(
                directory.resolve("chat.sock"),
                Optional.of("ops"),
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                false,
                Optional.empty(),
                true,
                color,
                history,
                Duration.ofMillis(10));
        var task = new FutureTask<>(() -> new InteractiveSession(options, terminal, Await.DEADLINE).run());
        Thread.ofPlatform().daemon().start(task);
        return task;
    }

    /// What was written to the terminal so far.
    private static final class Screen extends ByteArrayOutputStream {
        void await(String text) {
            await(text, 1);
        }

        void awaitTwice(String text) {
            await(text, 2);
        }

        private void await(String text, int times) {
            try {
                Await.until(text, () -> toString(StandardCharsets.UTF_8).split(Pattern.quote(text), -1).length > times);
            } catch (AssertionError e) {
                throw new AssertionError("the screen shows: " + toString(StandardCharsets.UTF_8), e);
            }
        }
    }
}
