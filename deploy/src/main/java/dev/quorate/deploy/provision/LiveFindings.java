package dev.quorate.deploy.provision;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Url;
import dev.quorate.deploy.check.CheckLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks whether a host with these settings could join the running cluster, based on its member list.
record LiveFindings(HostUnit unit, Settings settings, LiveCluster cluster) {
    List<CheckLine> list() {
        return switch (cluster.health()) {
            case ClusterHealth.Clear clear -> compared(clear);
            case ClusterHealth.NoQuorum _, ClusterHealth.Blind _ ->
                List.of(CheckLine.warn(
                        unit.label() + ": not compared with " + cluster.name()
                                + ", whose member list could not be read",
                        "run `quorate diagnose`, fix the cause, then check again"));
        };
    }

    private List<CheckLine> compared(ClusterHealth.Clear clear) {
        var findings = new ArrayList<CheckLine>();
        var own = own(clear);
        findings.addAll(place(clear, own));
        findings.addAll(name(clear, own));
        if (own.filter(Member::started).isEmpty()) {
            findings.addAll(firstStart(clear));
        }
        findings.addAll(version(clear));
        return findings;
    }

    /// Checks the first-start settings, which a member with existing data ignores.
    private List<CheckLine> firstStart(ClusterHealth.Clear clear) {
        var findings = new ArrayList<>(discovery());
        if (settings.isKnown("initial-cluster")) {
            findings.addAll(members(clear));
            findings.addAll(state());
        }
        return findings;
    }

    /// The member at this host's own addresses.
    private Optional<Member> own(ClusterHealth.Clear clear) {
        var hosts = addresses(ownUrls());
        return clear.members().stream()
                .filter(member -> hosts.stream().anyMatch(member::isAt))
                .findFirst();
    }

    private Set<Url> ownUrls() {
        return settings.items("initial-advertise-peer-urls").stream()
                .map(Url::parse)
                .flatMap(Optional::stream)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<Address> addresses(Set<Url> urls) {
        return urls.stream().map(Url::address).collect(Collectors.toCollection(TreeSet::new));
    }

    /// Returns the addresses that the files give for this host or for members.
    static Set<Address> addresses(Settings settings) {
        var own = settings.items("initial-advertise-peer-urls").stream()
                .map(Url::parse)
                .flatMap(Optional::stream);
        return Stream.concat(own, InitialCluster.of(settings).urls().stream())
                .map(Url::address)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<CheckLine> discovery() {
        return settings.has("discovery")
                ? List.of(CheckLine.fail(
                        unit.label() + ": " + settings.written("discovery") + " is set, and " + cluster.name()
                                + " is already running: its token is used up",
                        "set initial-cluster and initial-cluster-state=existing instead; `quorate render "
                                + cluster.name() + " NAME ADDRESS` prints both"))
                : List.of();
    }

    private List<CheckLine> place(ClusterHealth.Clear clear, Optional<Member> own) {
        if (ownUrls().isEmpty()) {
            return List.of();
        }
        var at = String.join(", ", ownUrls().stream().map(Url::toString).toList());
        if (own.isEmpty()) {
            return List.of(CheckLine.warn(
                    unit.label() + ": " + at + " is not a member of " + cluster.name()
                            + " yet; etcd exits if it starts before it is added",
                    "say "
                            + BotCommand.add(
                                    settings.value("name").orElse("NAME"),
                                    ownUrls().iterator().next().address())
                            + ", which adds and starts it"));
        }
        return List.of(place(clear, own.get(), at));
    }

    private CheckLine place(ClusterHealth.Clear clear, Member own, String at) {
        var who = "member " + own.id() + " of " + cluster.name();
        if (!own.started()) {
            return ownUrls().equals(new TreeSet<>(own.peerUrls()))
                    ? CheckLine.ok(unit.label() + ": " + at + " was added as " + who + " and waits for its first start")
                    : CheckLine.fail(
                            unit.label() + ": " + at + " differs from what was added as " + who + ": " + own.peerUrls(),
                            "write the URLs that were added");
        }
        var other = settings.value("name").filter(name -> settings.isKnown("name") && !name.equals(own.name()));
        return other.map(name -> CheckLine.fail(
                        unit.label() + ": the address of " + name + " is that of " + who + ", which is called "
                                + own.name(),
                        "give the new host an address of its own, or say " + BotCommand.replace(own.address())))
                .orElseGet(() -> CheckLine.ok(unit.label() + ": is " + who + " in a cluster of "
                        + clear.members().size() + "; a member with data ignores its initial-cluster settings"));
    }

    private List<CheckLine> name(ClusterHealth.Clear clear, Optional<Member> own) {
        return clear.members().stream()
                .filter(member -> own.filter(member::equals).isEmpty()
                        && member.started()
                        && settings.value("name").filter(member.name()::equals).isPresent())
                .map(member -> CheckLine.fail(
                        unit.label() + ": " + member.name() + " is the name of member " + member.id() + " at "
                                + member.where() + " already",
                        "choose another name"))
                .toList();
    }

    /// Joining compares sets of peer URLs: those of the members and this host's own.
    private List<CheckLine> members(ClusterHealth.Clear clear) {
        var wanted = new TreeSet<>(LiveCluster.peerUrls(clear));
        wanted.addAll(ownUrls());
        var listed = InitialCluster.of(settings).urls();
        var missing = new TreeSet<>(wanted);
        missing.removeAll(listed);
        var strange = new TreeSet<>(listed);
        strange.removeAll(wanted);
        return missing.isEmpty() && strange.isEmpty()
                ? List.of()
                : List.of(CheckLine.fail(
                        unit.label() + ": " + settings.written("initial-cluster") + " is not the list of "
                                + cluster.name() + (missing.isEmpty() ? "" : "; it lacks " + missing)
                                + (strange.isEmpty() ? "" : "; it has " + strange + " too"),
                        "render the files again with `quorate render " + cluster.name() + " NAME ADDRESS`"));
    }

    private List<CheckLine> state() {
        return settings.value("initial-cluster-state")
                        .filter("existing"::equals)
                        .isPresent()
                ? List.of()
                : List.of(CheckLine.fail(
                        unit.label() + ": " + cluster.name()
                                + " is already running, and initial-cluster-state is not existing: this host would"
                                + " start a second cluster",
                        "write initial-cluster-state=existing"));
    }

    private List<CheckLine> version(ClusterHealth.Clear clear) {
        var running = clear.health().values().stream()
                .filter(ClusterHealth.Healthy.class::isInstance)
                .map(health -> ((ClusterHealth.Healthy) health).version())
                .toList();
        return settings
                .version()
                .filter(version -> !running.isEmpty() && running.stream().noneMatch(version::sameMinor))
                .map(version -> CheckLine.warn(
                        unit.label() + ": ETCD_IMAGE_TAG is v" + version + ", and " + cluster.name() + " runs "
                                + running.stream()
                                        .map(Object::toString)
                                        .distinct()
                                        .collect(Collectors.joining(", ")),
                        "write the version that the members run"))
                .stream()
                .toList();
    }
}
