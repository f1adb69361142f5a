package dev.quorate.core.detect;

import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import java.util.List;
import java.util.Optional;
/// Recognizes on one host why its etcd is down. [FirstCause] asks them in order.

interface HostCause {

    List<Code> codes();

    Optional<Finding> on(ExaminedHost host);
}
