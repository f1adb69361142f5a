package dev.quorate.core.notice;

import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.stream.Collectors;

/// Says why a run did not start etcd on a host, and what to do next.
public final class RefusedStartText {
    private RefusedStartText() {}

    /// For a run that halts at the start. It holds the cluster, so another plan needs `abort` first. The text has no
    /// final period.
    public static String describeHalt(Address host, StartVerdict verdict) {
        var text = "I did not start etcd on " + host + ". "
                + switch (verdict) {
                    case StartVerdict.Safe _ -> "Say `retry`.";
                    case StartVerdict.Final last ->
                        last.why() + " The approved plan did not mention that. " + last.instead()
                                + " Then say `retry`. To finish the upgrade instead, say `abort`, and ask `diagnose`."
                                + " The next plan will mention it.";
                    case StartVerdict.Unsafe(var reason, var why, var remedy) ->
                        switch (reason) {
                            case DATA ->
                                why + " End this run with `abort`. "
                                        + remedy.forHaltedRun().inOneLine();
                            case SETTINGS -> why + " " + remedy.forHaltedRun().inOneLine() + " Then say `retry`.";
                        };
                    case StartVerdict.Unknown(var why, _) ->
                        why + " Ask `diagnose` for the cause. Then say `retry`.";
                };
        return text.substring(0, text.length() - 1);
    }

    /// Whether the text of the halt tells people to end the run.
    public static boolean advisesAbort(StartVerdict verdict) {
        return verdict instanceof StartVerdict.Unsafe(var reason, _, _)
                && switch (reason) {
                    case DATA -> true;
                    case SETTINGS -> false;
                };
    }

    /// The result of an undo that has left etcd stopped, as a clause.
    public static String describeSkippedStart(Address host) {
        return "etcd stays stopped on " + host + ", because I cannot start it safely";
    }

    /// For the end of an aborted run, in whole sentences with a leading space.
    public static String describeAfterAbort(Address host, StartVerdict verdict) {
        var start = "ask " + BotCommand.start(host) + ".";
        return switch (verdict) {
            case StartVerdict.Safe _ -> " To start etcd on " + host + ", " + start;
            case StartVerdict.Final last -> " " + last.why() + " " + last.instead() + " To start it, " + start;
            case StartVerdict.Unsafe(var reason, var why, var remedy) ->
                " " + why + " " + remedy.inOneLine()
                        + switch (reason) {
                            case DATA -> "";
                            case SETTINGS -> " Then " + start;
                        };
            case StartVerdict.Unknown(var why, _) -> " " + why + " Ask " + BotCommand.diagnose(host) + ".";
        };
    }

    /// For the end of an aborted run, in sentences with a leading space each. `unlocked` are the hosts that need a
    /// lock, and have got none.
    public static String describeLocks(List<Address> locked, List<Address> unlocked) {
        var kept = " etcd stays locked on " + Amounts.list(locked) + ", so only a plan can start it.";
        return (locked.isEmpty() ? "" : kept)
                + unlocked.stream()
                        .map(host -> " A reboot or a playbook would start etcd on " + host
                                + ", which may not be safe. To prevent that, ask " + BotCommand.stop(host) + ".")
                        .collect(Collectors.joining());
    }
}
