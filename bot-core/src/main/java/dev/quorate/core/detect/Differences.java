package dev.quorate.core.detect;

import dev.quorate.core.cluster.Container;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.EtcdCommand;
import dev.quorate.core.cluster.HostExam.Role;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Version;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// How the setup of a member differs from that of the members that work. Only what all of those have in common counts.
record Differences(Patient member, List<Patient> models) {
    private static final int MOST_SETTINGS = 6;

    /// Without a quorum, the members that still answer are the best there are.
    static Differences of(Patient member) {
        // A masked unit shows no settings.
        var others = member.others().stream()
                .filter(other -> other.hasUnit(unit -> !unit.masked()) && member.hasUnit(unit -> !unit.masked()))
                .toList();
        var serving = others.stream().filter(Patient::serves).toList();
        return new Differences(
                member,
                serving.isEmpty() ? others.stream().filter(Patient::answers).toList() : serving);
    }

    String modelNames() {
        return Patient.listHosts(models);
    }

    /// Returns a clause for each difference in the program, its user, the certificates and the address.
    List<String> ofHost() {
        var program = differing("etcd's version", Differences::version)
                .or(() -> differing("the image", Differences::findImage))
                .or(() -> differing("the size of etcd's program", Differences::programSize));
        return Stream.of(
                        program,
                        differing("the unit's user", Differences::findUser),
                        differing("the issuer of the peer certificate", one -> findIssuer(one, Role.PEER)),
                        differing("the issuer of the server certificate", one -> findIssuer(one, Role.SERVER)),
                        unlike(one -> UsedCertificate.findChain(one, Role.PEER_CA)
                                        .map(ca -> Set.copyOf(ca.all())))
                                .map(_ -> "the CA file for peers has other certificates"),
                        unlike(one -> UsedCertificate.findChain(one, Role.CLIENT_CA)
                                        .map(ca -> Set.copyOf(ca.all())))
                                .map(_ -> "the CA file for clients has other certificates"),
                        unlike(LostAddress::hasOwn)
                                .filter(theirs -> theirs)
                                .map(_ -> "the host does not have the address of its peer URL"))
                .flatMap(Optional::stream)
                .toList();
    }

    /// Returns a clause for each setting that differs.
    List<String> ofSettings() {
        if (models.isEmpty()) {
            return List.of();
        }
        var own = settings(member);
        var theirs = models.stream().map(Differences::settings).toList();
        var model = theirs.getFirst();
        var all = Stream.concat(own.values().keySet().stream(), model.values().keySet().stream())
                .distinct()
                .sorted()
                .filter(name -> !own.comparable(name).equals(model.comparable(name)))
                .filter(name ->
                        theirs.stream().allMatch(other -> other.comparable(name).equals(model.comparable(name))))
                .map(name -> Figures.foreign(name)
                        + words(
                                own.shown(name),
                                model.shown(name),
                                model.values().containsKey(name)))
                .toList();
        return all.size() <= MOST_SETTINGS
                ? all
                : Stream.concat(
                                all.stream().limit(MOST_SETTINGS),
                                Stream.of(all.size() - MOST_SETTINGS + " more differ"))
                        .toList();
    }

    private static String words(Optional<String> own, Optional<String> theirs, boolean isSetThere) {
        if (own.isPresent() && theirs.isPresent()) {
            return " is " + own.get() + ", not " + theirs.get();
        }
        if (own.filter("unset"::equals).isPresent()) {
            return " is unset";
        }
        return isSetThere ? " has another value" : " is set only here";
    }

    private Optional<String> differing(String what, Function<Patient, Optional<String>> fact) {
        return unlike(fact).flatMap(theirs -> fact.apply(member).map(own -> what + " is " + own + ", not " + theirs));
    }

    /// Returns what the models have, if the member is known to have something else.
    private <T> Optional<T> unlike(Function<Patient, Optional<T>> fact) {
        var theirs = models.stream()
                .flatMap(model -> fact.apply(model).stream())
                .distinct()
                .toList();
        return fact.apply(member)
                .filter(own -> theirs.size() == 1 && !theirs.contains(own))
                .map(_ -> theirs.getFirst());
    }

    /// Of a member that answers, the running version counts.
    private static Optional<String> version(Patient member) {
        return member.status()
                .map(EndpointView.Status::version)
                .or(() -> member.seen().facts(member.host()).flatMap(HostView.Facts::etcdVersion))
                .map(Version::toString);
    }

    private static Optional<String> findImage(Patient member) {
        return member.unit()
                .flatMap(HostView.UnitFacts::container)
                .map(Container::image)
                .map(Figures::foreign);
    }

    private static Optional<String> findUser(Patient member) {
        return member.unit().map(unit -> unit.user().isEmpty() ? "root" : Figures.foreign(unit.user()));
    }

    private static Optional<String> findIssuer(Patient member, Role role) {
        return UsedCertificate.findChain(member, role).map(chain -> Figures.foreign(chain.issuer()));
    }

    private static Optional<String> programSize(Patient member) {
        return member.unit()
                .filter(unit -> unit.container().isEmpty())
                .flatMap(EtcdCommand::of)
                .flatMap(
                        command -> member.exam().flatMap(exam -> exam.timeline().of(command.program())))
                .map(file -> Figures.count(file.bytes()) + " bytes");
    }

    private static Settings settings(Patient member) {
        return Settings.of(
                member.unit().orElseThrow(), member.seen().facts(member.host()).orElseThrow(), member.host());
    }
}
