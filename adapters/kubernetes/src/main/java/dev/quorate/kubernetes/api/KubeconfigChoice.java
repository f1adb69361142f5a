package dev.quorate.kubernetes.api;

import java.nio.file.Path;
import java.util.Optional;

/// What kubectl's `--kubeconfig` and `--context` say.
public record KubeconfigChoice(Optional<Path> file, Optional<String> context) {}
