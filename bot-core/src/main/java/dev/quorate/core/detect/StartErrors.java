package dev.quorate.core.detect;

import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Makes findings of the lines with which a start failed.
record StartErrors(ExaminedHost host) {

    /// `why` gives a clause. [FaultCheck] decides whether the line still holds.
    Optional<Finding> find(
            Pattern pattern,
            Code code,
            Function<LastStart.Match, String> why,
            Function<LastStart.Match, List<Cure>> cures) {
        var at = host.address();
        return host.lastStart().find(pattern).flatMap(line -> {
            var cause = why.apply(line) + ".";
            var finding = code.on(at, "etcd does not start on " + at + ": " + cause)
                    .shownBy(line.clue())
                    .meaning(HostCures.DATA_IS_FINE)
                    .curedBy(cures.apply(line));
            var past = "The last start of etcd on " + at + " failed. The cause at that time was: " + cause;
            return new FaultCheck(host).confirm(line.line(), finding, past);
        });
    }
}
