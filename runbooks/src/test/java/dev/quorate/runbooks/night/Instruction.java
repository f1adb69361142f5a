package dev.quorate.runbooks.night;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// One thing that an answer tells a person to do. It is read from the answer's text, as somebody would who knows
/// nothing about etcd.
sealed interface Instruction {
    record Type(String command) implements Instruction {}

    record Shell(int host, String line) implements Instruction {}

    /// Copy one's own snapshot to the bot.
    record HandOver() implements Instruction {}

    record BringBack(List<Integer> hosts) implements Instruction {}

    record RaiseQuota(int host, long bytes) implements Instruction {}

    /// `minor` is as in `3.5`.
    record Install(int host, String minor) implements Instruction {}

    String HAND_OVER = "Copy the snapshot's file into";

    String ONE_AT_A_TIME = "turn on one host at a time";

    Pattern ADDRESS = Pattern.compile("10\\.0\\.1\\.(\\d+)");
    Pattern FOR_GOOD = Pattern.compile("(?i)if (?:(?!\\. ).)*(?:for good|stays? off|are lost)[^`]*`[^`]*`");
    Pattern CHOICE = Pattern.compile("(?s)Can [^?]*? be brought back online\\?.*?If so: (.*)If not: (.*)");

    Pattern QUOTA_ON_SEVERAL =
            Pattern.compile("On ((?:10\\.0\\.1\\.\\d+(?:,| and) )+10\\.0\\.1\\.\\d+)(, raise quota-backend-bytes:"
                    + " .*?daemon-reload`\\.)");

    /// A command stands in backticks or on a line of its own. One with a placeholder has capitals.
    Pattern ANY = Pattern.compile(
            "(?m)(?:`|^  )(?<command>(?:(?:replace|add|promote|remove|move|restart|start|stop) members? |restart"
                    + " members|(?:recover|restore) cluster from |accept data loss|defragment cluster|free space|mount"
                    + " disk on |fix (?:owner|peer)|(?:abort|retry|resume) )(?:[^`A-Z\\n"
                    + "]|(?<=\\d)[TZ])*)(?:`|$)|(?:`|^  )(?<shell>(?:systemctl stop|chown -R|mount /|systemctl start"
                    + " /|systemctl daemon-reload|mv -nT|rm -f /run|mkdir -p /etc/systemd/system.c|printf .%s.n."
                    + " ..Unit)[^`\\n"
                    + "]*)|(?:power and the network of|Bring back|Bring) (?<away>10\\.0\\.1\\.\\d+(?:(?:,| and)"
                    + " 10\\.0\\.1\\.\\d+)*)|raise quota-backend-bytes:"
                    + " .*?ETCD_QUOTA_BACKEND_BYTES=(?<quota>\\d+)|(?<!first )[Ii]nstall (?:etcd"
                    + " )?(?<minor>3\\.\\d+)(?:\\.\\d+)?(?: on 10\\.0\\.1\\.(?<on>\\d+))?");

    /// Returns the work by hand up to the first command, and that command. It ends earlier where the answer says to
    /// ask again.
    static List<Instruction> in(String answer, boolean areHostsComingBack) {
        var choice = CHOICE.matcher(answer);
        var text =
                choice.find() ? answer.substring(0, choice.start()) + choice.group(areHostsComingBack ? 1 : 2) : answer;
        if (areHostsComingBack) {
            text = FOR_GOOD.matcher(text).replaceAll("");
        }
        text = QUOTA_ON_SEVERAL
                .matcher(text)
                .replaceAll(advice -> Matcher.quoteReplacement(hostsIn(advice.group(1)).stream()
                        .map(host -> "On 10.0.1." + host + advice.group(2))
                        .collect(Collectors.joining(" "))));
        var found = ANY.matcher(text);
        var all = new ArrayList<Instruction>();
        while ((all.isEmpty() || !isLast(all.getLast(), text)) && found.find()) {
            all.add(read(found, text));
        }
        return all;
    }

    private static boolean isLast(Instruction instruction, String text) {
        return instruction instanceof Type || (instruction instanceof BringBack && text.contains(ONE_AT_A_TIME));
    }

    private static Instruction read(Matcher found, String text) {
        if (found.group("command") != null) {
            return new Type(found.group("command"));
        }
        if (found.group("away") != null) {
            var away = hostsIn(found.group("away"));
            return new BringBack(text.contains(ONE_AT_A_TIME) ? away.subList(0, 1) : away);
        }
        var host = found.group("on") != null ? Integer.parseInt(found.group("on")) : hostOf(found, text);
        if (found.group("minor") != null) {
            return new Install(host, found.group("minor"));
        }
        return found.group("quota") != null
                ? new RaiseQuota(host, Long.parseLong(found.group("quota")))
                : new Shell(host, found.group("shell"));
    }

    /// The host that follows as "on HOST", or else the last one that was named so.
    private static int hostOf(Matcher found, String text) {
        var after = Pattern.compile("`? on " + ADDRESS).matcher(text).region(found.end(), text.length());
        return after.lookingAt()
                ? Integer.parseInt(after.group(1))
                : Pattern.compile("\\b[Oo]n " + ADDRESS)
                        .matcher(text.substring(0, found.start()))
                        .results()
                        .map(named -> Integer.parseInt(named.group(1)))
                        .reduce((_, last) -> last)
                        .orElseGet(() -> hostsIn(text).getFirst());
    }

    private static List<Integer> hostsIn(String text) {
        return ADDRESS.matcher(text)
                .results()
                .map(found -> Integer.parseInt(found.group(1)))
                .toList();
    }
}
