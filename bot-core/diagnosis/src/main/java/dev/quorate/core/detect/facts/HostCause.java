package dev.quorate.core.detect.facts;

import dev.quorate.core.finding.Finding;
import java.util.Optional;

/// Recognizes on one host why its etcd is down. `DownMemberDetector` asks them in order.
public interface HostCause {

    Optional<Finding> detect(ObservedHost host);
}
