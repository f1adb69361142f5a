package dev.quorate.core.question;

import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.detect.facts.ConfiguredSetting;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import dev.quorate.core.settings.FlagKind;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.SettingRequest;
import dev.quorate.core.settings.SettingUnits;
import dev.quorate.core.settings.SettingWriter;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// `setting NAME [VALUE]`: the value of one of etcd's settings, the line to write on each host, and the restart.
public record SettingQuestion(SettingRequest request) implements Question {
    /// Such a word needs no quotes in a unit, is no markup in a chat, and is no URL with a password.
    private static final Pattern PLAIN_WORD = Pattern.compile("[\\w.,:/=+\\[\\]-]{1,400}");

    private static final String EXAMPLE = "setting quota 8GiB";
    private static final String LOOK_UP = "That release may have this flag. Before you set it, look up its name and its"
            + " values in `etcd --help`, because etcd does not start with an unknown flag.";

    /// Creates the question that asks which setting is meant.
    public SettingQuestion() {
        this(new SettingRequest("", Optional.empty()));
    }

    public static SettingQuestion of(String name, Optional<String> value) {
        return new SettingQuestion(SettingRequest.of(name, value));
    }

    /// Finds a setting in a sentence, whether or not the sentence asks to change it.
    public static Optional<SettingQuestion> findIn(String freeText) {
        return SettingRequest.findIn(freeText).map(SettingQuestion::new);
    }

    /// Returns what follows `setting` in the command, without a value that may be a secret or markup.
    public String arguments() {
        var flag = request.flag();
        var mayBeSecret = FlagKind.of(flag).isEmpty() || flag.matches("discovery.*|initial-cluster-token");
        return Stream.of(flag, mayBeSecret ? "" : request.value().orElse(""))
                .filter(PLAIN_WORD.asMatchPredicate())
                .collect(Collectors.joining(" "));
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("setting NAME:NAME VALUE:VALUE?");
    }

    @Override
    public String summary() {
        return "how to change the quota or another flag";
    }

    @Override
    public Set<Detail> details() {
        return request.flag().isEmpty() ? Set.of() : Set.of(Detail.VITALS);
    }

    @Override
    public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
        var flag = request.flag();
        if (flag.matches(SettingRisks.QUOTA + "|auto-compaction-.*") && seen.lacks(Capability.QUOTA)) {
            return Report.of(List.of(
                    Row.headline("etcd 2 has no setting " + flag + "."),
                    Row.text("It keeps its keys in memory, without a quota and without a history to compact.")));
        }
        var learners = TrustedMemberList.of(seen).members().stream()
                .filter(Member::learner)
                .map(Member::address);
        var hosts = Stream.concat(TrustedMemberList.voterHosts(seen).stream(), learners)
                .distinct()
                .sorted(Comparator.comparing(Address::value))
                .toList();
        var settings = hosts.stream()
                .map(host -> new ConfiguredSetting(flag, host, seen))
                .toList();
        var unknown = hosts.stream()
                .flatMap(host -> HostSettings.of(host, seen).writer().findUnknownRelease().stream())
                .findFirst()
                .map(release -> "I do not know the settings of etcd " + release + ".");
        if (FlagKind.of(flag).isEmpty() && (unknown.isEmpty() || arguments().isEmpty())) {
            return askForName();
        }
        var present = describePresent(settings, seen) + unknown.map(" "::concat).orElse("");
        if (FlagKind.of(flag).isEmpty()) {
            return suggestNearest(List.of(Row.headline(present), Row.text(LOOK_UP)));
        }
        var risks = new SettingRisks(flag, hosts, seen);
        var wanted = request.value().map(typed -> SettingUnits.convert(flag, typed));
        var ban = risks.findBan(wanted.orElse(""));
        if (ban.isPresent()) {
            return refuse("Do not change " + flag + " with an edit and a restart.", present, ban.get());
        }
        var lack = risks.findLack();
        if (lack.isPresent()) {
            return refuse("I cannot advise a change of " + flag + ".", present, lack.get());
        }
        var objection = wanted.flatMap(value -> PLAIN_WORD.matcher(value).matches()
                ? risks.findObjection(value)
                : Optional.of("I take only a value of letters, digits and `.,:/=+-_[]`."));
        if (objection.isPresent()) {
            return refuse("I cannot advise that value for " + flag + ".", present, objection.get());
        }
        var opening = new ArrayList<>(List.of(Row.headline(present)));
        risks.findWarning(wanted.orElse("")).map(Row::text).ifPresent(opening::add);
        return new SettingRollout(seen).toReport(opening, listEdits(settings, wanted), planner);
    }

    private Report askForName() {
        var headline = arguments().isEmpty()
                ? "Which setting of etcd do you mean?"
                : "I know no setting `" + arguments() + "` of etcd.";
        var rows = List.of(Row.headline(headline));
        return request.suggestFlag().isPresent()
                ? suggestNearest(rows)
                : Reports.endWithCommand(rows, "Name its flag or variable, and the new value:", EXAMPLE);
    }

    private Report suggestNearest(List<Row> rows) {
        return request.suggestFlag()
                .map(flag -> Reports.endWithCommand(
                        rows,
                        "The nearest is:",
                        "setting " + of(flag, request.value()).arguments()))
                .orElse(Report.of(rows));
    }

    private static Report refuse(String headline, String present, String why) {
        return Report.of(List.of(Row.headline(headline), Row.text(present), Row.text(why)));
    }

    private String describePresent(List<ConfiguredSetting> settings, ClusterState seen) {
        var byValue = groupHosts(settings, SettingQuestion::describeValue);
        var values = byValue.entrySet().stream()
                .map(one -> one.getKey() + (byValue.size() == 1 ? "" : " on " + Amounts.list(one.getValue())));
        return "In " + seen.name() + ", " + request.flag() + " is " + values.collect(Collectors.joining("; ")) + ".";
    }

    /// Only of the quota does a running member report its value.
    private static String describeValue(ConfiguredSetting setting) {
        var running = ObservedMember.at(setting.host(), setting.seen())
                .flatMap(member -> member.vitals().quota());
        if (setting.flag().equals(SettingRisks.QUOTA) && running.isPresent()) {
            return Amounts.bytes(running.get());
        }
        return setting.value()
                .flatMap(setting::format)
                .map(value -> "set to " + value)
                .orElse(setting.isKnown() ? setting.describe() : "unknown to me");
    }

    private List<Row> listEdits(List<ConfiguredSetting> settings, Optional<String> wanted) {
        var flag = request.flag();
        var rows = new ArrayList<Row>();
        var shown = settings.stream()
                .flatMap(one -> wanted.flatMap(one::format).stream())
                .findFirst();
        rows.add(Row.text(shown.map(value -> "To make it " + value + ":").orElse("To change it:")));
        groupHosts(settings, one -> describeEdit(one, wanted))
                .forEach((edit, hosts) -> rows.add(Row.text("On " + Amounts.list(hosts) + ", " + edit + ".")));
        if (wanted.isEmpty()) {
            rows.add(Row.text("I check VALUE and convert its unit if you name it: `setting " + flag + " "
                    + SettingUnits.suggestValue(flag) + "`."));
        }
        return rows;
    }

    private static String describeEdit(ConfiguredSetting setting, Optional<String> wanted) {
        var seen = setting.seen();
        var host = setting.host();
        var value = wanted.map(text -> withOwnAddress(text, setting)).orElse("VALUE");
        var settings = HostSettings.of(host, seen);
        if (seen.pod(host).isEmpty()
                && seen.unit(host).filter(unit -> !unit.masked()).isEmpty()) {
            return "I cannot read etcd's files. " + describeEditOfUnreadFiles(setting, value);
        }
        if (setting.value().equals(Optional.of(value))) {
            return settings.locate(settings.writer().findName(setting.flag())).describe() + " already has that value";
        }
        return settings.setNamed(setting.flag(), value).toClause();
    }

    private static String describeEditOfUnreadFiles(ConfiguredSetting setting, String value) {
        var settings = HostSettings.of(setting.host(), setting.seen());
        var line = settings.listLinesIf(false, setting.flag(), value).getFirst();
        var flag = "Set `--" + line.name() + "=" + line.value() + "` ";
        if (new SettingRollout(setting.seen()).isKubeadm()) {
            return flag + "in " + Container.MANIFEST;
        }
        var inFile = settings.listLinesIf(true, setting.flag(), value);
        return flag + "in the form of its other settings: as that flag, or as " + SettingNames.toVariable(line.name())
                + ". In a YAML file, "
                + (inFile.isEmpty() ? "this etcd ignores it" : "write " + SettingWriter.Line.describeKeys(inFile));
    }

    /// A URL with one member's address is wrong on the others.
    private static String withOwnAddress(String value, ConfiguredSetting setting) {
        return TrustedMemberList.voterHosts(setting.seen()).stream()
                .map(host -> "//" + host + ":")
                .reduce(value, (urls, other) -> urls.replace(other, "//" + setting.host() + ":"));
    }

    private static Map<String, List<Address>> groupHosts(
            List<ConfiguredSetting> settings, Function<ConfiguredSetting, String> describe) {
        return settings.stream()
                .collect(Collectors.groupingBy(
                        describe,
                        LinkedHashMap::new,
                        Collectors.mapping(ConfiguredSetting::host, Collectors.toList())));
    }
}
