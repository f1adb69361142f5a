package dev.quorate.core.detect.pod;

import dev.quorate.core.finding.Finding;
import java.util.Optional;

/// Recognizes why etcd is down in a pod. [DownPodDetector] asks them in order.
interface PodCause {

    Optional<Finding> detect(ObservedPod pod);
}
