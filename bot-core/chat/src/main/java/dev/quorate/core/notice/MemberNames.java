package dev.quorate.core.notice;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.detect.facts.HostFinder;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Remark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Shows a member as `node3 (10.0.1.3)` where a message first mentions its address. Like [PodNames], this is applied
/// where a text leaves the bot. It is only for people: the record and `--json` keep the plain address.
///
/// An address stays alone in a command, a URL, a path, a table and a log line, and between double quotes.
///
/// - `byHost`: only the names that are worth showing
public record MemberNames(Map<String, String> byHost) {
    public static final MemberNames NONE = new MemberNames(Map.of());

    private static final Pattern TOKEN = Pattern.compile("\"[^\"\\n]*+\"|(?<!\\S)\\| .*+|`[^`]*+`|[^\\s,;()`\"]++");

    /// Whoever may add a member chooses its name, so anything but one plain word is left out.
    private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z0-9][\\w.-]{0,62}");

    /// etcd's default, a machine id, or something that reads as another address.
    private static final Pattern USELESS_NAME = Pattern.compile("default|\\p{XDigit}{12,}|[\\d.]+");

    /// A host such as `etcd` or `backup` cannot be told from a word of the sentence.
    private static final Pattern ORDINARY_WORD = Pattern.compile("[A-Za-z]+");

    public MemberNames {
        byHost = byHost.entrySet().stream()
                .filter(entry -> isWorthShowing(entry.getValue(), entry.getKey()))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static boolean isWorthShowing(String name, String host) {
        var isInHost = (host + ".").toLowerCase(Locale.ROOT).startsWith(name.toLowerCase(Locale.ROOT) + ".");
        return !isInHost
                && PLAIN_NAME.matcher(name).matches()
                && !USELESS_NAME.matcher(name).matches()
                && !ORDINARY_WORD.matcher(host).matches();
    }

    /// Returns the names that [#addTo(Plan)] has put into the plan. So a card depends on nothing but its plan.
    public static MemberNames of(Plan plan) {
        var names = new HashMap<String, String>();
        plan.remarks()
                .ofKind(Remark.Kind.MEMBER_NAME)
                .forEach(remark -> remark.host().ifPresent(host -> names.put(host, remark.words())));
        return new MemberNames(names);
    }

    /// Takes the names from a member list. Without one, it keeps those that it has, and adds the hosts' own settings.
    public MemberNames updatedBy(ClusterState seen) {
        var names = new HashMap<String, String>();
        for (var member : HostFinder.listedMembers(seen).toList()) {
            names.merge(member.where(), member.name(), MemberNames::keepIfSame);
        }
        if (names.isEmpty()) {
            for (var host : seen.hosts()) {
                host.unit().ifPresent(unit -> names.put(host.address().value(), unit.memberName()));
            }
            names.putAll(byHost);
        }
        return new MemberNames(names);
    }

    /// An address with several names has none.
    public static String keepIfSame(String name, String other) {
        return name.equals(other) ? name : "";
    }

    public Plan addTo(Plan plan) {
        var remarks = new ArrayList<Remark>();
        new TreeMap<>(byHost)
                .forEach((host, name) -> remarks.add(
                        new Remark(Remark.Kind.MEMBER_NAME, "Name of " + host + ": ", name, Optional.of(host))));
        return plan.withMoreRemarks(remarks);
    }

    /// Names the members in an answer about a cluster, a message of the watch, an offer, or a refusal.
    public Notice addTo(Notice notice) {
        if (notice instanceof Notice.Timed(var answer, var times)) {
            return new Notice.Timed(addTo(answer), times);
        }
        if (notice instanceof Notice.Reported(var run, var report, var audience)) {
            return new Notice.Reported(run, addTo(report), audience);
        }
        if (notice instanceof Notice.Incident incident) {
            return incident.withReport(addTo(incident.report()));
        }
        if (notice instanceof Notice.Offered(var text, var commands)) {
            return new Notice.Offered(forOneMessage().apply(text), commands);
        }
        if (notice instanceof Notice.Refused(var refusal, var audience, var findings)) {
            var namer = forOneMessage();
            var named = new Refusal(
                    refusal.code(), namer.apply(refusal.what()), namer.apply(refusal.why()), refusal.remedy());
            return new Notice.Refused(named, audience, findings);
        }
        return notice;
    }

    public Report addTo(Report report) {
        var namer = forOneMessage();
        var rows = new ArrayList<Report.Row>();
        for (var row : report.rows()) {
            rows.add(
                    switch (row.style()) {
                        case HEADLINE, TEXT -> new Report.Row(row.style(), namer.apply(row.text()));
                        case QUOTE, COMMAND, COLUMNS -> row;
                    });
        }
        return report.withRows(rows);
    }

    /// Returns a function that takes the prose of one message in reading order, and names each member once.
    public UnaryOperator<String> forOneMessage() {
        var unnamed = new HashMap<>(byHost);
        return prose -> {
            var words = TOKEN.matcher(prose).results().map(token -> withoutPunctuation(token.group()));
            // A sentence that has the name already needs no help.
            unnamed.values().removeAll(words.collect(Collectors.toSet()));
            return TOKEN.matcher(prose).replaceAll(token -> Matcher.quoteReplacement(addName(token.group(), unnamed)));
        };
    }

    private static String addName(String token, Map<String, String> unnamed) {
        var host = withoutPunctuation(token);
        var name = unnamed.remove(host);
        return name == null ? token : name + " (" + host + ")" + token.substring(host.length());
    }

    private static String withoutPunctuation(String token) {
        return token.replaceFirst("[.:?!]$", "");
    }
}
