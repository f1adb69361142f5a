package dev.quorate.core.incident;

import java.time.Instant;

/// An event with its position: `sequence` counts from 1 without gaps within its incident.
public record IncidentEntry(IncidentId incident, long sequence, Instant at, IncidentEvent event) {}
