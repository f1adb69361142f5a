package dev.quorate.host.script;

import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.redaction.Redactor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// The result of one command on a host.
public sealed interface ScriptOutcome {
    /// An observation prints about 20 KiB, plus a few files. Parsing a hostile answer takes thirty times its
    /// length in memory.
    int MAX_STDOUT = 512 * 1024;

    /// The command finished and its exit status is known. `took` excludes the time to connect.
    record Exited(int status, String out, String err, Duration took) implements ScriptOutcome {
        /// Whether the end of `out` has been dropped.
        public boolean isCut() {
            return out.getBytes(StandardCharsets.UTF_8).length >= MAX_STDOUT;
        }

        /// Quotes stderr, or gives the exit status if the command printed nothing there.
        public String describeFailure(Redactor redaction) {
            var said = redaction.quoteStderr(err);
            return said.isEmpty() ? "exit status " + status : said;
        }
    }

    /// The command was never sent or never got our start signal, so nothing happened. `why` is one clause, `instead` a
    /// sentence.
    record NotSent(Obstacle obstacle, String why, String instead) implements ScriptOutcome {}

    /// The command was sent and its result is unknown. `obstacle` is TIMEOUT if time ran out.
    record Lost(Obstacle obstacle, String why) implements ScriptOutcome {}
}
