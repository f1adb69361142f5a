package dev.quorate.core.run;

import java.time.Instant;

/// An event with its position: `sequence` counts from 1 without gaps within its run.
public record RunEntry(RunId run, long sequence, Instant at, RunEvent event) {}
