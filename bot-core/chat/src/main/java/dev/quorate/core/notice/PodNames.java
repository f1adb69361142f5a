package dev.quorate.core.notice;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.remedy.BotCommand;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Calls a pod by its own name in a text for people: `etcd-1` for `etcd-1.etcd.store.svc.cluster.local`. Everything
/// else knows a pod by its DNS name, so this is applied where a text leaves the bot.
///
/// A DNS name stays in a URL, a path, an option and a command for a shell, between double quotes, and after the gutter
/// of a log line. A sentence that is about the DNS name therefore quotes it.
///
/// - `examples`: the DNS name of one pod of each StatefulSet. It stands for those with any other ordinal too
public record PodNames(List<Address> examples) {
    public static final PodNames NONE = new PodNames(List.of());

    private static final String DNS_NAME =
            "(?<set>[a-z0-9][a-z0-9-]*)-(?<ordinal>\\d++)(?<domain>(?:\\.[a-z0-9][a-z0-9-]*+)++)";
    private static final Pattern POD = Pattern.compile(DNS_NAME + "\\.?");
    private static final Pattern TOKEN =
            Pattern.compile("\"[^\"\\n]*+\"|(?<!\\S)\\| .*+|`(?<code>[^`]*+)`|(?<![\\w./=@*-])" + DNS_NAME);
    private static final Pattern SERVICE_DOMAIN = Pattern.compile("(\\.[^.]++){2}\\.svc(\\..*)?");

    /// What can stand before a member in a command of the bot, besides a [BotCommand.Verb].
    private static final Pattern OTHER_COMMAND =
            Pattern.compile("(quorate )?(preview|quiet member|check reboot|lost|diagnose|health) .*|[\\w.:,-]+");

    public PodNames {
        examples = List.copyOf(examples);
    }

    /// `pods` are hosts that are known to be pods.
    public static PodNames of(Stream<Address> pods) {
        var examples = pods.map(pod -> POD.matcher(pod.value()))
                .filter(Matcher::matches)
                .map(pod -> new Address(pod.group("set") + "-0" + pod.group("domain")));
        return new PodNames(examples.distinct().toList());
    }

    /// Returns the names that [#addTo] has put into the plan. So a card depends on nothing but its plan.
    public static PodNames of(Plan plan) {
        return of(plan.remarks()
                .ofKind(Remark.Kind.POD_NAMES)
                .flatMap(remark -> remark.host().stream())
                .map(Address::new));
    }

    public PodNames and(PodNames more) {
        return of(Stream.concat(examples.stream(), more.examples.stream()));
    }

    /// Returns the plan with these names in its titles, and a remark on what they stand for. Its digest covers both.
    public Plan addTo(Plan plan) {
        return plan.withTitle(shorten(plan.title()))
                .withSteps(plan.steps().stream()
                        .map(step -> step.withTitle(shorten(step.title())))
                        .toList())
                .withMoreRemarks(examples.stream().map(PodNames::toRemark).toList());
    }

    private static Remark toRemark(Address example) {
        var domain = example.value().substring(example.value().indexOf('.') + 1);
        return Remark.aboutHost(example.value(), Remark.Kind.POD_NAMES, "The pods' DNS domain is " + domain + ".");
    }

    /// Shortens the names in prose, which may have commands between backticks.
    public String shorten(String text) {
        return examples.isEmpty()
                ? text
                : TOKEN.matcher(text).replaceAll(token -> Matcher.quoteReplacement(shortenToken(token)));
    }

    /// Shortens the names in a command of the bot. A command for a shell stays as it is.
    public String shortenCommand(String command) {
        var isOurs = BotCommand.parse(command).verb() != BotCommand.Verb.OTHER
                || OTHER_COMMAND.matcher(command).matches();
        return isOurs ? shorten(command) : command;
    }

    /// Returns the one pod among `hosts` that this word is the own name of.
    public Optional<Address> findPod(String word, Stream<Address> hosts) {
        var pods = hosts.filter(host -> !host.value().equalsIgnoreCase(word))
                .filter(host -> shorten(host.value()).equalsIgnoreCase(word))
                .distinct()
                .toList();
        return pods.size() == 1 ? Optional.of(pods.getFirst()) : Optional.empty();
    }

    private String shortenToken(MatchResult token) {
        if (token.group("code") != null) {
            return "`" + shortenCommand(token.group("code")) + "`";
        }
        var isPod = token.group("set") != null && isPod(token.group("set"), token.group("domain"));
        return isPod ? token.group("set") + "-" + token.group("ordinal") : token.group();
    }

    /// The configuration and the members may spell out more or less of a Service's domain.
    private boolean isPod(String set, String domain) {
        var first = set + "-0" + domain;
        return examples.stream().map(Address::value).anyMatch(example -> {
            var longer = example.length() > first.length() ? example : first;
            var shorter = example.length() > first.length() ? first : example;
            return first.equals(example)
                    || (longer.startsWith(shorter + ".")
                            && SERVICE_DOMAIN
                                    .matcher(longer.substring(longer.indexOf('.')))
                                    .matches());
        });
    }

    /// Returns how messages name the hosts of these clusters.
    public static PodNames ofClusters(Stream<Inventory> clusters) {
        return of(clusters.filter(Inventory::isStatefulSet).flatMap(cluster -> cluster.hosts().stream()));
    }

    public static PodNames of(Inventory cluster) {
        return ofClusters(Stream.of(cluster));
    }
}
