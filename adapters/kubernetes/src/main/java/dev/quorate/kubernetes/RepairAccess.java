package dev.quorate.kubernetes;

import dev.quorate.core.port.VolumeScripts;
import dev.quorate.kubernetes.api.KubernetesWriter;

/// What it takes to change pods, and to look into their volumes. `helperImage` has a shell. Code that only reads
/// gets a [PodInspector] instead.
public record RepairAccess(KubernetesWriter writer, VolumeScripts scripts, String helperImage) {
    VolumeScripts scriptsFor(PodObject pod) {
        return scripts.withWalDirectory(pod.facts().template().walDirectory());
    }
}
