package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.SettingEdit;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.remedy.Cure;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Makes findings of the lines with which a start failed.
record StartErrorMatcher(ObservedHost host) {

    /// For a cause that an edit of the settings cures. `why` is a clause.
    Optional<Finding> findBadSetting(
            LogPattern pattern, Code code, String why, Function<HostSettings, SettingEdit> edit) {
        return find(pattern, code, _ -> why, _ -> new HostCures(host).editSettings(edit));
    }

    /// For a cause that a repair by hand cures. Both texts are clauses.
    Optional<Finding> findHostFault(LogPattern pattern, Code code, String why, String repair, String... commands) {
        return find(pattern, code, _ -> why, _ -> new HostCures(host).repairByHand(repair, commands));
    }

    /// `why` gives a clause. [LoggedFaultCheck] decides whether the line still holds.
    Optional<Finding> find(
            LogPattern pattern,
            Code code,
            Function<StartLog.Match, String> why,
            Function<StartLog.Match, List<Cure>> cures) {
        return find(pattern, code, why, HostCures.DATA_IS_FINE, cures);
    }

    /// For a cause that has to do with the data, and so needs another `meaning`.
    Optional<Finding> find(
            LogPattern pattern,
            Code code,
            Function<StartLog.Match, String> why,
            String meaning,
            Function<StartLog.Match, List<Cure>> cures) {
        var at = host.address();
        return host.lastStart().find(pattern).flatMap(line -> {
            var cause = why.apply(line) + ".";
            var finding = code.on(at, "etcd does not start on " + at + ": " + cause)
                    .shownBy(line.toEvidence())
                    .meaning(meaning)
                    .curedBy(cures.apply(line));
            var past = "The last start of etcd on " + at + " failed. The cause at that time was: " + cause;
            return new LoggedFaultCheck(host).confirmFinding(line.line(), finding, past);
        });
    }
}
