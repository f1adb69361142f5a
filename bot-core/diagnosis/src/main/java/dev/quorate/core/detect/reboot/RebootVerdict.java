package dev.quorate.core.detect.reboot;

import dev.quorate.core.cluster.members.Address;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Whether a host may be rebooted now, and why. `reasons` are in the order of their codes, the weightiest first.
/// `allowsUnchecked` is whether the asker accepts what could not be checked.
public record RebootVerdict(Address host, List<RebootReason> reasons, boolean allowsUnchecked) {
    public RebootVerdict {
        reasons = reasons.stream()
                .sorted(Comparator.comparing(RebootReason::code))
                .toList();
    }

    public boolean isYes() {
        return reasons.stream().noneMatch(this::isBlockedBy);
    }

    public boolean isBlockedBy(RebootReason reason) {
        return switch (reason.code().weight()) {
            case OBJECTION -> true;
            case MISSING_FACT -> !allowsUnchecked;
            case NOTE -> false;
        };
    }

    public boolean has(RebootCode code) {
        return reasons.stream().anyMatch(reason -> reason.code() == code);
    }

    /// Adds what only the asker knows, such as that the store could not be read.
    public RebootVerdict withReason(RebootReason reason) {
        return new RebootVerdict(
                host, Stream.concat(reasons.stream(), Stream.of(reason)).toList(), allowsUnchecked);
    }

    public RebootVerdict allowingUnchecked() {
        return new RebootVerdict(host, reasons, true);
    }
}
