package dev.quorate.deploy.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.chat.console.FindingsJson;
import dev.quorate.core.detect.reboot.RebootCode;
import dev.quorate.core.detect.reboot.RebootReason;
import dev.quorate.core.detect.reboot.RebootVerdict;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.question.RebootText;
import java.time.Instant;
import java.util.List;

/// One answer of `quorate check reboot`, and its line of `--json`.
sealed interface RebootAnswer {
    Report report();

    /// No cluster has a host of this name, or one has several.
    record UnknownHost(Report report) implements RebootAnswer {}

    /// The answer for one cluster.
    record Judged(RebootText text, Report report, PodNames names) implements RebootAnswer {
        RebootVerdict verdict() {
            return text.verdict();
        }

        List<RebootCode> blockingCodes() {
            return verdict().reasons().stream()
                    .filter(verdict()::isBlockedBy)
                    .map(RebootReason::code)
                    .toList();
        }

        String firstReason() {
            return names.shorten(text.describe(verdict().reasons().getFirst()));
        }
    }

    default ObjectNode toJson(Instant now) {
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("at", now.toString())
                .put("kind", "reboot")
                .put("text", report().text());
        var reasons = json.putArray("reasons");
        switch (this) {
            case UnknownHost _ ->
                json.put("answer", "unknown-host").putNull("cluster").putNull("host");
            case Judged(var text, _, var names) -> {
                var verdict = text.verdict();
                json.put("answer", verdict.isYes() ? "yes" : "no")
                        .put("cluster", text.seen().name().value())
                        .put("host", verdict.host().value());
                verdict.reasons()
                        .forEach(reason -> reasons.addObject()
                                .put("code", reason.code().id())
                                .put("blocks", verdict.isBlockedBy(reason))
                                .put("text", names.shorten(text.describe(reason))));
            }
        }
        return FindingsJson.add(json, report().findings());
    }
}
