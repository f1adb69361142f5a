package dev.quorate.deploy.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// Gives printed commands to a real shell.
final class Bash {
    private static final String USUAL_ALIASES = "alias k=used kc=used kctl=used ctl=used pod=used retry=used\n";

    private Bash() {}

    static void checkSyntax(String script) {
        run(new ProcessBuilder("bash", "-n", "-c", script));
    }

    /// bash expands aliases when it reads a function, and so shows them when it prints one.
    static void checkUsualAliasesChangeNothing(String script) {
        var print = "printed() {\n" + script + "\n}\ndeclare -f printed";
        assertThat(run(new ProcessBuilder("bash", "-O", "expand_aliases", "-c", USUAL_ALIASES + print)))
                .isEqualTo(run(new ProcessBuilder("bash", "-c", print)));
    }

    /// Runs the first block against a kubectl that knows other pods, and prints each call that is not a `get`.
    static void checkOtherClusterStaysUntouched(String script) {
        var kubectl = "kubectl() { case \"$*\" in *' get '*) echo other ;; *) echo \"CHANGED $*\" >&2 ;; esac; }\n";
        var block = script.substring(script.indexOf("( set -e"), script.indexOf("echo Done )"));
        assertThat(run(new ProcessBuilder("bash", "-c", kubectl + block + ")\necho status $?")))
                .contains("another pod or cluster", "status 1")
                .doesNotContain("CHANGED");
    }

    /// The same for the script of a plan, which must end before it keeps any progress.
    static void checkPlanLeavesOtherClusterUntouched(String script) {
        var kubectl = "kubectl() { case \"$*\" in *' get '*) echo other ;; *) echo \"CHANGED $*\" >&2 ;; esac; }\n";
        var block = script.substring(script.indexOf("bash /dev/fd/3"), script.indexOf("\nEND_OF_PLAN") + 21)
                .replaceFirst("(?m)^snapshot=.*", "snapshot=/dev/null");
        var bash = new ProcessBuilder("bash", "-c", kubectl + "export -f kubectl\n" + block + "\necho status $?");
        bash.environment().putAll(Map.of("HOME", "/nonexistent", "ETCDCTL_USER", "root:x"));
        assertThat(run(bash)).contains("another pod or cluster", "status 1").doesNotContain("CHANGED", "nonexistent");
    }

    /// Returns the output of a process that must succeed.
    static String run(ProcessBuilder command) {
        try {
            var process = command.redirectErrorStream(true).start();
            process.getOutputStream().close();
            var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(Await.exitCode("the end of bash", process))
                    .as("%s%n%s", command.command(), said)
                    .isZero();
            return said;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
