package dev.quorate.core.detect;

import dev.quorate.core.assessment.hosts.EtcdCommand;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.certificates.MemberCertificate;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.host.LostAddressCause;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// How the setup of a member differs from that of the members that work. Only what all of those have in common counts.
record SetupDifferences(ObservedMember member, List<ObservedMember> models) {
    private static final int MAX_SETTINGS = 6;

    /// Without a quorum, the members that still answer are the best there are.
    static SetupDifferences of(ObservedMember member) {
        // A masked unit shows no settings.
        var others = member.others().stream()
                .filter(other -> other.hasUnit(unit -> !unit.masked()) && member.hasUnit(unit -> !unit.masked()))
                .toList();
        var serving = others.stream().filter(ObservedMember::isServing).toList();
        return new SetupDifferences(
                member,
                serving.isEmpty()
                        ? others.stream().filter(ObservedMember::isAnswering).toList()
                        : serving);
    }

    String listReferenceHosts() {
        return ObservedMember.listHosts(models);
    }

    /// Returns a clause for each difference in the program, its user, the certificates and the address.
    List<String> compareHosts() {
        var program = describeDifference("etcd's version", SetupDifferences::findVersion)
                .or(() -> describeDifference("the image", SetupDifferences::findImage))
                .or(() -> describeDifference("the size of the etcd binary", SetupDifferences::findProgramSize));
        return Stream.of(
                        program,
                        describeDifference("the unit's user", SetupDifferences::findUser),
                        describeDifference("the issuer of the peer certificate", one -> findIssuer(one, Role.PEER)),
                        describeDifference("the issuer of the server certificate", one -> findIssuer(one, Role.SERVER)),
                        compareCaFile(Role.PEER_CA, "peers"),
                        compareCaFile(Role.CLIENT_CA, "clients"),
                        findDifferingValue(LostAddressCause::hasPeerAddress)
                                .filter(theirs -> theirs)
                                .map(_ -> "the host does not have the address of its peer URL"
                                        + noteUnread(LostAddressCause::hasPeerAddress)))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> compareCaFile(Role role, String users) {
        Function<ObservedMember, Optional<Set<?>>> fact =
                one -> MemberCertificate.findChain(one, role).map(ca -> Set.copyOf(ca.all()));
        return findDifferingValue(fact)
                .map(_ -> "the CA file for " + users + " has different certificates" + noteUnread(fact));
    }

    /// Returns a clause for each setting that differs.
    List<String> compareSettings() {
        if (models.isEmpty()) {
            return List.of();
        }
        var own = readSettings(member);
        var theirs = models.stream().map(SetupDifferences::readSettings).toList();
        var model = theirs.getFirst();
        var all = Stream.concat(own.values().keySet().stream(), model.values().keySet().stream())
                .distinct()
                .sorted()
                .filter(name -> !own.comparableValue(name).equals(model.comparableValue(name)))
                .filter(name -> theirs.stream()
                        .allMatch(other -> other.comparableValue(name).equals(model.comparableValue(name))))
                .map(name -> TextEscaper.sanitizeName(name) + describeValues(name, own, model))
                .toList();
        if (all.size() <= MAX_SETTINGS) {
            return all;
        }
        var rest = all.size() - MAX_SETTINGS + " more settings differ";
        return Stream.concat(all.stream().limit(MAX_SETTINGS), Stream.of(rest)).toList();
    }

    private static String describeValues(String name, ComparableSettings settings, ComparableSettings model) {
        var own = settings.displayValue(name);
        var theirs = model.displayValue(name);
        if (own.isPresent() && theirs.isPresent()) {
            return " is " + own.get() + ", not " + theirs.get();
        }
        if (own.filter("unset"::equals).isPresent()) {
            return " is unset";
        }
        return model.values().containsKey(name) ? " has a different value" : " is set only here";
    }

    private Optional<String> describeDifference(String what, Function<ObservedMember, Optional<String>> fact) {
        return findDifferingValue(fact)
                .flatMap(theirs ->
                        fact.apply(member).map(own -> what + " is " + own + ", not " + theirs + noteUnread(fact)));
    }

    private <T> String noteUnread(Function<ObservedMember, Optional<T>> fact) {
        var unread =
                models.stream().filter(model -> fact.apply(model).isEmpty()).toList();
        return unread.isEmpty() ? "" : " (not read on " + ObservedMember.listHosts(unread) + ")";
    }

    /// Returns what the models have, if the member is known to have something else.
    private <T> Optional<T> findDifferingValue(Function<ObservedMember, Optional<T>> fact) {
        var theirs = models.stream()
                .flatMap(model -> fact.apply(model).stream())
                .distinct()
                .toList();
        return fact.apply(member)
                .filter(own -> theirs.size() == 1 && !theirs.contains(own))
                .map(_ -> theirs.getFirst());
    }

    /// Of a member that answers, the running version counts.
    private static Optional<String> findVersion(ObservedMember member) {
        return member.status()
                .map(EndpointView.Status::version)
                .or(() -> member.seen().facts(member.host()).flatMap(HostView.Facts::etcdVersion))
                .map(Version::toString);
    }

    private static Optional<String> findImage(ObservedMember member) {
        return member.unit()
                .flatMap(HostView.UnitFacts::container)
                .map(Container::image)
                .map(TextEscaper::sanitizeName);
    }

    private static Optional<String> findUser(ObservedMember member) {
        return member.unit().map(unit -> unit.user().isEmpty() ? "root" : TextEscaper.sanitizeName(unit.user()));
    }

    private static Optional<String> findIssuer(ObservedMember member, Role role) {
        return MemberCertificate.findChain(member, role).map(chain -> TextEscaper.sanitizeName(chain.issuer()));
    }

    private static Optional<String> findProgramSize(ObservedMember member) {
        return member.unit()
                .filter(unit -> unit.container().isEmpty())
                .flatMap(EtcdCommand::of)
                .flatMap(command -> member.inspection()
                        .flatMap(inspection -> inspection.timeline().of(command.program())))
                .map(file -> Amounts.groupThousands(file.bytes()) + " bytes");
    }

    private static ComparableSettings readSettings(ObservedMember member) {
        return ComparableSettings.of(
                member.unit().orElseThrow(), member.seen().facts(member.host()).orElseThrow(), member.host());
    }
}
