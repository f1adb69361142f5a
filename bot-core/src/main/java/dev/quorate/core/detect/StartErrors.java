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

    /// `why` gives a clause. [FaultCheck] decides whether the line still holds.
    Optional<Finding> find(
            Pattern pattern,
            Code code,
            Function<LastStart.Match, String> why,
            Function<LastStart.Match, List<Cure>> cures) {
        return host.lastStart()
                .find(pattern)
                .flatMap(line -> new FaultCheck(host)
                        .confirm(
                                line.line(),
                                code.on(
                                                host.address(),
                                                "etcd does not start on " + host.address() + ": " + why.apply(line)
                                                        + ".")
                                        .shownBy(line.clue())
                                        .meaning(HostCures.DATA_IS_FINE)
                                        .curedBy(cures.apply(line)),
                                "The last start of etcd on " + host.address() + " failed. The cause at that time was: "
                                        + why.apply(line) + "."));
    }
}
