package dev.quorate.chat.console.client;

import dev.quorate.core.layout.CardSymbols;
import dev.quorate.core.text.TextEscaper;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Tracks the running step for the status line, which shows its seconds and its progress. Times come from
/// System.nanoTime.
final class StepStatusLine {
    private static final int MAX_RUNS = 100;
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final Map<String, ChatLine> plansByRun = new HashMap<>();
    private @Nullable StartedStep started;

    /// The card's text at the start of the step, and its latest text. A difference is progress of the step.
    private String textAtStepStart = "";

    private String latestText = "";

    private record StartedStep(String run, int step, long since) {}

    void accept(ChatLine line, long now) {
        switch (line.kind()) {
            case "plan" -> {
                if (!line.run().isEmpty() && plansByRun.size() < MAX_RUNS) {
                    plansByRun.put(line.run(), line);
                }
            }
            case "step" -> onStep(line, now);
            case "card" -> {
                latestText = line.text("text");
                textAtStepStart = textAtStepStart.isEmpty() ? latestText : textAtStepStart;
            }
            case "run" -> {
                if (!line.state().equals("running")) {
                    started = null;
                }
            }
            default -> {}
        }
    }

    private void onStep(ChatLine line, long now) {
        textAtStepStart = "";
        latestText = "";
        switch (line.state()) {
            case "verified", "failed" -> started = null;
            case "started" -> started = new StartedStep(line.run(), line.step(), now);
            default -> {
                if (started == null || started.step() != line.step()) {
                    started = new StartedStep(line.run(), line.step(), now);
                }
            }
        }
    }

    /// `[##--------] Take out 10.0.1.2, step 3 of 9: Remove the member, 12 s`; empty while nothing runs.
    Optional<String> statusText(long now) {
        var at = started;
        if (at == null) {
            return Optional.empty();
        }
        var seconds = (now - at.since()) / NANOS_PER_SECOND;
        var plan = plansByRun.get(at.run());
        if (plan == null) {
            return Optional.of("step " + at.step() + ", " + seconds + " s" + progressSuffix());
        }
        var steps = plan.json().path("steps");
        var title =
                TextEscaper.escapeText(steps.path(at.step() - 1).path("title").asText(""));
        var phase =
                TextEscaper.escapeText(steps.path(at.step() - 1).path("phase").asText(""));
        return Optional.of("[" + CardSymbols.toAscii(CardSymbols.progressBar(at.step() - 1, steps.size())) + "] "
                + phase + ", step " + at.step() + " of " + steps.size() + ": " + title + ", " + seconds + " s"
                + progressSuffix());
    }

    /// Returns the card's text if it changed, without the plan and state at its start.
    private String progressSuffix() {
        return latestText.equals(textAtStepStart)
                ? ""
                : "; " + TextEscaper.escapeText(latestText.substring(latestText.indexOf(": ") + 2));
    }
}
