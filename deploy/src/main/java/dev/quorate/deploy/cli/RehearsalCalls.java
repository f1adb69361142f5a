package dev.quorate.deploy.cli;

import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.text.Amounts;
import dev.quorate.deploy.check.CheckLine;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Counts how the calls between a rehearsal and its chat have ended.
final class RehearsalCalls {

    enum Call {
        CONNECT("listen for events"),
        MESSAGE("receive a typed message"),
        INTERACTION("receive a click, a form or a slash command"),
        LOOKUP("confirm the voter's account and the channel"),
        POST("post in the channel"),
        REPLY("post in a thread"),
        EDIT("edit a message"),
        UPLOAD("upload a file"),
        PRIVATE_REPLY("answer one person"),
        HISTORY("read the bot's own messages"),
        MESSAGE_LOOKUP("look up a message of the plan"),
        LINK("get the link to a message");

        private final String label;

        Call(String label) {
            this.label = label;
        }
    }

    private final Map<Call, Integer> successes = new EnumMap<>(Call.class);
    private final Map<Call, CheckLine> refusals = new EnumMap<>(Call.class);

    /// The errors after which a call is tried again.
    private final Map<Call, String> transientErrors = new EnumMap<>(Call.class);

    private final Set<Call> stillFailing = new HashSet<>();

    synchronized void addResult(Call call, Result<?> result) {
        switch (result) {
            case Result.Done<?> _ -> addSuccess(call);
            case Result.Refused<?> refused -> addRefusal(call, refused.error(), refused.whatToDo());
            case Result.Later<?> _ -> addTransientError(call, "rate limited");
            case Result.Unreached<?>(var why) -> addTransientError(call, why);
            case Result.Unknown<?>(var why) -> addTransientError(call, why);
        }
    }

    /// A vote is recorded only after the chat has confirmed the account and the channel.
    void addLookup(RunEvent event) {
        if (event instanceof RunEvent.Voted(var vote, _)
                && !vote.account().equals(SimulatedColleague.ACCOUNT.toString())) {
            addSuccess(Call.LOOKUP);
        } else if (event instanceof RunEvent.VoteRefused(_, var account, var refusal)
                && (refusal.code() == RefusalCode.ACCOUNT_NOT_TRUSTED
                        || refusal.code() == RefusalCode.WRONG_ROOM
                        || refusal.code() == RefusalCode.CHAT_UNAVAILABLE)) {
            addRefusal(Call.LOOKUP, account + ": " + refusal.why(), refusal.instead());
        }
    }

    synchronized void addSuccess(Call call) {
        successes.merge(call, 1, Integer::sum);
        stillFailing.remove(call);
    }

    synchronized void addRefusal(Call call, String error, String whatToDo) {
        refusals.putIfAbsent(call, CheckLine.fail(call.label + ": " + error, whatToDo));
    }

    synchronized void addTransientError(Call call, String error) {
        transientErrors.put(call, error);
        stillFailing.add(call);
    }

    synchronized boolean hasFailure() {
        return !refusals.isEmpty() || !stillFailing.isEmpty();
    }

    synchronized List<String> formatLines(boolean hasButtons) {
        return Stream.of(Call.values())
                .filter(call -> hasButtons || call != Call.INTERACTION)
                .map(this::formatLine)
                .toList();
    }

    private String formatLine(Call call) {
        var count = successes.getOrDefault(call, 0);
        var worked = count == 0 ? "" : " (worked " + Amounts.count(count, "time") + ")";
        var refusal = refusals.get(call);
        if (refusal != null) {
            return CheckLine.fail(refusal.what() + worked, refusal.instead()).format();
        }
        var error = transientErrors.get(call);
        if (error != null) {
            var level = stillFailing.contains(call) ? CheckLine.Level.FAIL : CheckLine.Level.WARN;
            return CheckLine.of(level, call.label + ": " + error + worked, "").format();
        }
        if (count > 0) {
            return CheckLine.ok(call.label).format();
        }
        var isEvent = call == Call.MESSAGE || call == Call.INTERACTION;
        return "-     " + call.label + (isEvent ? ": none arrived" : ": not tried");
    }
}
