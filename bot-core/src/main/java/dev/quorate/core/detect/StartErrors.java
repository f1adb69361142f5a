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
    static final String PATH = "(/[\\w./@:+-]{0,200}[\\w/])";

    /// `why` gives a clause. Finds nothing if somebody has stopped the unit since, because the fault may be fixed.
    Optional<Finding> find(
            Pattern pattern,
            Code code,
            Function<LastStart.Match, String> why,
            Function<LastStart.Match, List<Cure>> cures) {
        return host.lastStart()
                .find(pattern)
                .filter(_ -> !host.isStopped())
                .map(line -> code.on(
                                host.address(),
                                "etcd does not start on " + host.address() + ": " + why.apply(line) + ".")
                        .shownBy(line.clue())
                        .meaning(HostCures.DATA_IS_FINE)
                        .curedBy(cures.apply(line)));
    }
}
