package dev.quorate.core.plan;

/// The result of a runbook: a Plan or a Refusal.
public sealed interface Planned permits Plan, Refusal {}
